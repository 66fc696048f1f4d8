//! The values in `docs/limits.md`, taken from the constants that enforce them.

use crate::render::options;
use crate::text::{count, size};
use crate::{input_file, judge, quorum};
use consistency::history::{transactions, witness};
use machine::Time;
use protocols::store::{client, services};

/// Returns the formatted limit that the manual's marker `<!-- generated: NAME -->` asks for.
pub fn value(name: &str) -> Option<String> {
    let run_limits = sim::Limits::default();
    let (min_width, max_width) = options::WIDTH_LIMITS;
    let (min_height, max_height) = options::HEIGHT_LIMITS;
    let (min_scale, max_scale) = options::SCALE_LIMITS;
    Some(match name {
        // Links and runs
        "link-size" => size(params::LENGTH as u64),
        "label-length" => count(figure::names::LABEL_LENGTH_MAX),
        "link-parameters" => count(params::PAIRS),
        "parameter-value" => count(params::LARGEST),
        "interventions" => count(sim::INPUTS_MAX),
        "processes" => count(machine::NODES_MAX),
        "run-events" => count(run_limits.events),
        "sampled-run-events" => count(figure::curves::sampling::EVENTS_MAX),
        "run-history" => count(catalogue::kit::HISTORY_MAX),
        "messages-in-flight" => count(run_limits.in_flight),
        "paused-backlog" => count(run_limits.backlog),
        "message-delay" => seconds(sim::DELAY_MAX),
        "client-queue" => count(client::QUEUE_MAX),
        // Diagrams
        "bivalence-steps" => count(catalogue::bivalence::TURNS_MAX),
        "hol-length" => seconds(catalogue::hol::END),
        "guardian-events" => count(catalogue::guardian::EVENTS_MAX),
        "guardian-evidence" => count(catalogue::guardian::EVIDENCE_REPORTS_MAX),
        "quorums-replicas" => count(catalogue::quorums::REPLICAS_MAX),
        "services" => count(services::SERVICES_MAX),
        "stores" => count(services::STORES_MAX),
        "service-paths" => count(catalogue::guarantees::PATHS_MAX),
        "placed-regions" => count(catalogue::kit::SERVERS_MAX),
        "latency-samples" => count(input::samples::SAMPLES_MAX),
        "latency-sample" => seconds(Time::us(input::samples::LONGEST_US)),
        "table-regions" => count(geo::REGIONS_MAX),
        "table-header" => count(input::table::HEADER_LINES),
        "region-name" => count(geo::NAME_MAX),
        "round-trip" => seconds(Time::ms(geo::RTT_MAX_MS.into())),
        // Commands
        "file-size" => size(input_file::FILE_MAX),
        "scenario-size" => size(scenario::BYTES_MAX as u64),
        "scenario-statements" => count(scenario::STATEMENTS_MAX),
        "history-nesting" => count(consistency::import::DEPTH_MAX),
        "judge-time" => default_of("judge", "budget")?,
        "judge-memory" => size(judge::BYTES_MAX as u64),
        "counter-ranges" => count(consistency::history::workload::counter::RANGES_MAX),
        "other-level-steps" => count(transactions::OTHER_LEVEL_STEPS_MAX),
        "shortest-cycle-steps" => count(transactions::SHORTEST_STEPS_MAX),
        "witness-steps" => count(witness::TRIAL_STEPS_MAX),
        "witness-explained" => count(witness::EXPLAINED_MAX),
        "witness-printed" => count(judge::SHOWN_MAX),
        "sweep-runs" => count(lab::sweep::SweepRequest::RUNS_MAX),
        "shrink-seeds" => count(lab::shrink::SEEDS),
        "explore-states" => count(default_of("explore", "budget")?),
        "explore-paths" => count(checked_models::PATHS_MAX),
        "quorum-nodes" => count(consistency::analysis::quorum::NODES_MAX),
        "quorum-count" => count(protocols::quorum::LISTED_MAX),
        "quorum-nesting" => count(protocols::quorum::DEPTH_MAX),
        "quorum-votes" => count(protocols::quorum::VOTES_MAX),
        "quorum-printed" => count(quorum::SHOWN_MAX),
        "picture-size" => format!("{min_width}x{min_height} to {max_width}x{max_height}"),
        "picture-scale" => format!("{min_scale} to {max_scale}"),
        "png-side" => count(options::SIDE_MAX as u64),
        "animation-area" => count(options::FRAME_AREA_MAX as u64),
        "png-area" => count(options::AREA_MAX as u64),
        _ => return None,
    })
}

/// Returns the default value of a command's option.
fn default_of(command: &str, option: &str) -> Option<String> {
    let cli = crate::command();
    let mut options = cli.find_subcommand(command)?.get_arguments();
    let option = options.find(|argument| argument.get_long() == Some(option))?;
    Some(option.get_default_values().first()?.to_str()?.to_owned())
}

fn seconds(time: Time) -> String {
    format!("{time} s")
}
