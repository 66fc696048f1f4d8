//! Names the unused lines of a pasted text beside the answers that they could worsen.

use crate::report::{Citation, Doubt, Report, Verdict};
use crate::wording::verdict_label;
use i18n::tr;
use std::collections::BTreeSet;

/// The setting's name in a doubt about a version that has the anomaly of a caveat.
pub(crate) const VERSION: &str = "version";

impl Report {
    /// Adds each doubt to the label and the caveats of the answers that it concerns. A doubt about
    /// the version instead makes their anomaly possible.
    pub fn add_doubts(&mut self, doubts: &[Doubt]) {
        for answer in &mut self.answers {
            let own = doubts.iter().filter(|it| it.questions.contains(&answer.id));
            let (versions, own): (Vec<_>, Vec<_>) = own.partition(|it| it.setting == VERSION);
            if let (Some(version), Verdict::No | Verdict::NotSeen) =
                (versions.first(), answer.answer)
            {
                answer.answer = Verdict::Possible;
                verdict_label(Verdict::Possible).clone_into(&mut answer.short_label);
                answer.label = tr!("{answer} (in your version)", answer = answer.short_label);
                answer.basis = Some(Citation { text: version.text.clone(), source: None });
            }
            if own.is_empty() {
                continue;
            }
            answer.label = label_with_doubts(&answer.label, &own);
            // The page shows the deployments of the latency in place of its label.
            if let Some(deployment) = answer.deployments.last_mut() {
                deployment.summary = label_with_doubts(&deployment.summary, &own);
            }
            answer
                .caveats
                .extend(own.iter().map(|it| Citation { text: it.text.clone(), source: None }));
        }
    }
}

fn label_with_doubts(answer: &str, doubts: &[&Doubt]) -> String {
    let Some(lines) = doubts.iter().map(|it| it.line).collect::<Option<BTreeSet<_>>>() else {
        let names: BTreeSet<_> = doubts.iter().map(|it| it.setting.as_str()).collect();
        return tr!(
            "{answer}; another value of {names} could make it worse",
            names = Vec::from_iter(names).join(", ")
        );
    };
    tr!(
        "{answer}; line {lines} could make it worse"
            | "{answer}; lines {lines} could make it worse" % lines.len(),
        lines = lines.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
    )
}
