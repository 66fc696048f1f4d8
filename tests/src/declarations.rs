//! Generates the TypeScript declarations of the Rust types that are passed to a page.

use content::lessons;
use content::reference;
use ts_rs::{Config, TS};

use figure::{metric, report, wire};
use lab::{compare, sweep, why};

const HEADER: &str = "// Made from the Rust types by `cargo xtask regenerate records`.\n";

/// Returns a type's declaration with its documentation. Every integer becomes a `number`, because
/// `Spec` and links hold no integer above 2^53 - 1.
fn declared<T: TS>() -> String {
    let config = Config::new().with_large_int("number");
    let docs = T::docs().unwrap_or_default();
    let text = format!("\n{docs}export {}", T::decl(&config));
    text.lines().map(|line| line.trim_end().to_owned() + "\n").collect()
}

/// Returns the text of the declarations' file.
#[must_use]
pub fn declarations() -> String {
    [HEADER, &page_types(), &worker_types(), &challenge_types(), &database_types()].concat()
}

fn database_types() -> String {
    [
        declared::<database_answers::Report>(),
        declared::<database_answers::Answer>(),
        declared::<database_answers::Question>(),
        declared::<database_answers::Verdict>(),
        declared::<database_answers::Run>(),
        declared::<database_answers::Citation>(),
        declared::<database_answers::Source>(),
        declared::<database_answers::Remedy>(),
        declared::<database_answers::CutOff>(),
        declared::<database_answers::Region>(),
        declared::<database_answers::Availability>(),
        declared::<database_answers::Latency>(),
        declared::<database_answers::Measurement>(),
        declared::<database_answers::Placement>(),
        declared::<database_answers::Evidence>(),
        declared::<database_answers::EvidenceKind>(),
        declared::<database_answers::Reading>(),
        declared::<database_answers::Doubt>(),
        declared::<database_answers::Error>(),
        declared::<database_answers::ErrorKind>(),
    ]
    .concat()
}

fn challenge_types() -> String {
    [
        declared::<challenge_format::Challenge>(),
        declared::<challenge_format::StartingPoint>(),
        declared::<challenge_format::Goal>(),
        declared::<challenge_format::Workload>(),
        declared::<challenge_format::Faults>(),
        declared::<challenge_format::Partitions>(),
        declared::<challenge_format::Timing>(),
        declared::<script_adversary::Status>(),
        declared::<script_adversary::Report>(),
        declared::<script_adversary::GoalResult>(),
        declared::<script_adversary::RunReport>(),
        declared::<script_adversary::Moment>(),
        declared::<script_adversary::RunKind>(),
        declared::<script_adversary::Valency>(),
        declared::<script_adversary::Move>(),
        declared::<script_adversary::MoveKind>(),
        declared::<script_adversary::Handle>(),
        declared::<script_adversary::ScriptError>(),
        declared::<script_adversary::Costs>(),
        declared::<script_adversary::Network>(),
    ]
    .concat()
}

fn page_types() -> String {
    [
        declared::<wire::Catalogue>(),
        declared::<wire::DiagramSummary>(),
        declared::<wire::Schema>(),
        declared::<lessons::Erratum>(),
        declared::<reference::Term>(),
        declared::<wire::Parameter>(),
        declared::<wire::KindName>(),
        declared::<params::Scale>(),
        declared::<params::Opt>(),
        declared::<lessons::Texts>(),
        declared::<lessons::Invitation>(),
        declared::<lessons::Task>(),
        declared::<lessons::ExampleText>(),
        declared::<lessons::Step>(),
        declared::<lessons::Question>(),
        declared::<figure::Headline>(),
        declared::<figure::Tone>(),
        declared::<figure::Narration>(),
        declared::<figure::Cue>(),
        declared::<wire::Reason<'_>>(),
        declared::<figure::FaultReport>(),
        declared::<figure::Removal>(),
        declared::<figure::SufficientFault>(),
        declared::<figure::Explanation>(),
        declared::<figure::Cure>(),
        declared::<figure::Director>(),
        declared::<figure::PaneChoice>(),
        declared::<figure::PaneTab>(),
        declared::<figure::PlaybackState>(),
        declared::<figure::Reaction>(),
        declared::<figure::PlaybackCommand>(),
        declared::<figure::ScenarioStatus>(),
        declared::<figure::curves::ChartView>(),
        declared::<figure::curves::Label>(),
        declared::<figure::curves::Progress>(),
        declared::<figure::curves::Layer>(),
        declared::<figure::curves::SampledRun>(),
        declared::<figure::Gesture>(),
        declared::<figure::View>(),
        declared::<figure::Offer>(),
        declared::<wire::Value>(),
        declared::<params::Warning>(),
        declared::<figure::InterventionRecord>(),
        declared::<figure::ActionId>(),
        declared::<figure::MenuLevel>(),
        declared::<figure::MenuItem>(),
        declared::<figure::Action>(),
        declared::<figure::PasteBox>(),
        declared::<wire::Hit<'_>>(),
        declared::<report::Report>(),
        declared::<report::ColoredValue>(),
        declared::<report::ValueRole>(),
        declared::<report::Verdict>(),
        declared::<report::VerdictStatus>(),
        declared::<metric::MetricJson<'_>>(),
        declared::<report::LogLine>(),
        declared::<report::Mark>(),
        declared::<report::MarkKind>(),
        declared::<report::TextAlternative>(),
    ]
    .concat()
}

fn worker_types() -> String {
    [
        declared::<checked_models::ListedModel>(),
        declared::<checked_models::ListedKey>(),
        declared::<checked_models::WorkStatus>(),
        declared::<checked_models::ExplorationStats>(),
        declared::<checked_models::ReportJson<'_>>(),
        declared::<checked_models::Violation>(),
        declared::<model_checker::valency::Counts>(),
        declared::<model_checker::valency::Valency>(),
        declared::<sweep::SuggestedParam>(),
        declared::<sweep::PlanSummary<'_>>(),
        declared::<sweep::ChartSummary<'_>>(),
        declared::<sweep::Column>(),
        declared::<sweep::SweepResult<'_>>(),
        declared::<sweep::SweepRow<'_>>(),
        declared::<sweep::MetricSummary<'_>>(),
        declared::<sweep::VerdictCounts<'_>>(),
        declared::<sweep::WorstRun>(),
        declared::<history_report::CheckSummary>(),
        declared::<history_report::CheckedPart>(),
        declared::<history_report::KnownVerdict>(),
        declared::<history_report::TimelineOutline>(),
        declared::<history_report::TimelineFocus>(),
        declared::<history_report::TimelineWindow>(),
        declared::<history_report::TimelinePicture>(),
        declared::<history_report::TimelineItem>(),
        declared::<compare::Divergence>(),
        declared::<compare::Interpolation>(),
        declared::<why::CausalPast>(),
        declared::<why::Cause>(),
        declared::<scenario::Compiled>(),
        declared::<scenario::CompiledLine>(),
        declared::<scenario::ExpectationResult>(),
        declared::<scenario::ScenarioError>(),
        declared::<scenario::ScenarioWarning>(),
        declared::<scenario::Vocabulary>(),
        declared::<scenario::FormHelp>(),
    ]
    .concat()
}
