//! Names the unused lines of a pasted text beside the answers that they could worsen.

use crate::report::{Citation, Doubt, Report};
use i18n::tr;
use std::collections::BTreeSet;

impl Report {
    /// Adds each doubt to the label and the caveats of the answers that it concerns.
    pub fn add_doubts(&mut self, doubts: &[Doubt]) {
        for answer in &mut self.answers {
            let own: Vec<_> =
                doubts.iter().filter(|it| it.questions.contains(&answer.id)).collect();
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
