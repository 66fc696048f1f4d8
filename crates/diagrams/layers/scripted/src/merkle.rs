//! The words and the check of a Merkle proof. Each genuine leaf contains its own index.

use super::{Conclusion, Notes, Script, ScriptedRun, start};
use figure::names::node::marked;
use figure::sketch::{Fill, Look, Value};
use figure::{Claim, Cue, CueKind, Headline, Metric, OutcomeKind, Tone, Verdict, VerdictStatus};
use i18n::{tr, translate};
use layers_shared::STEP;
use layers_shared::network;
use layers_shared::params::Params;
use machine::{NodeId, Time};
use protocols::merkle_proof::{MerkleProof, Message, Note, PROVER, Proof, State, VERIFIER, root};
use scene::Color;
use sim::{Input, NodeNames, Setup};
use std::ops::Range;

/// The claim that the verifier accepts no altered leaf.
pub const INCLUSION: Claim = ("inclusion", tr!(const "no altered leaf is accepted"));
/// The prover and the verifier.
pub const NAMES: NodeNames = NodeNames { servers: 2, nodes: 2 };
/// The contents of an altered leaf.
const ALTERED: u32 = u32::MAX;

/// Builds the run.
pub fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> Box<dyn ScriptedRun> {
    let (mut leaves, index) = (Vec::from_iter(0..params.leaves as u32), params.leaf as usize);
    let trusted_root = params.has_trusted_root.then(|| root(&leaves));
    if params.is_altered {
        leaves[index] = ALTERED;
    }
    let machine = MerkleProof { leaves, index, trusted_root, pace: STEP, retry: STEP * 6 };
    start(params, Setup::new(machine, 2, params.seed, network(params)), inputs, events)
}

/// Returns the last four decimal digits of a hash.
fn short(hash: u64) -> String {
    format!("{:04}", hash % 10_000)
}

/// Returns the received proof.
fn proof(notes: &Notes<Note>) -> Option<&Proof> {
    let (.., Note::Received(proof)) = notes.first()? else { return None };
    Some(proof)
}

/// Returns the time of the verifier's decision, and the computed and the expected root.
fn comparison(notes: &Notes<Note>) -> Option<(Time, [u64; 2])> {
    let &(at, _, Note::Compared(computed, expected)) = notes.last()? else { return None };
    Some((at, [computed, expected]))
}

fn sibling_label(leaves: &Range<usize>) -> String {
    let (first, last) = (leaves.start, leaves.end - 1);
    if first == last {
        tr!("+ hash of leaf {first}")
    } else {
        tr!("+ hash of leaves {first}–{last}")
    }
}

impl Script for MerkleProof {
    fn names(&self) -> NodeNames {
        NAMES
    }

    fn look(&self, node: NodeId, state: &State) -> Look {
        let (index, hash) = (self.index, Value::new(short(state.hash), Fill::Hollow));
        let is_altered = self.leaves[index] == ALTERED;
        let (value, text) = match (state.level, self.trusted_root) {
            _ if node == PROVER => {
                let text = tr!("stores {count} leaf" | "stores {count} leaves" % self.leaves.len());
                let remark = is_altered.then(|| (tr!("alters leaf {index}"), Color::Red));
                return Look { state: text, remark, ..Look::default() };
            }
            (level @ 1.., _) => (hash, sibling_label(&self.siblings(index)[level - 1])),
            _ if state.proof.is_some() => (hash, tr!("hashes leaf {index}")),
            (_, Some(root)) => {
                (Value::new(short(root), Fill::Pale), tr!("trusted root").to_owned())
            }
            (_, None) => (Value::default(), tr!("no trusted root").to_owned()),
        };
        let remark = match state.is_accepted {
            None => return Look { value, state: text, ..Look::default() },
            Some(true) if is_altered => (tr!("accepts an altered leaf"), Color::Red),
            Some(true) => (tr!("same root: accepts"), Color::Blue),
            Some(false) => (tr!("not the trusted root: rejects"), Color::Ink),
        };
        Look { value, remark: Some((remark.0.to_owned(), remark.1)), ..Look::default() }
    }

    fn message(&self, msg: &Message) -> (Value, String) {
        let index = self.index;
        let contents = match msg {
            Message::Request(_) => tr!("get leaf {index}"),
            Message::Reply(proof) => {
                tr!("the leaf and {count} hash" | "the leaf and {count} hashes" % proof.path.len())
            }
        };
        (Value::default(), contents)
    }

    fn introduction(&self) -> String {
        let (prover, name, index) = (marked(PROVER), marked(VERIFIER), self.index);
        tr!(
            "{prover} stores the leaves of a Merkle tree. {name} wants leaf {index}, with a proof that it is unaltered."
        )
    }

    fn cue(&self, at: Time, node: NodeId, note: &Note) -> Cue {
        let name = marked(node);
        let text = match note {
            Note::Received(_) => {
                tr!("{name} receives the leaf with its proof, and hashes the leaf.")
            }
            Note::Combined(it) if it.len() == 1 => {
                tr!("{name} combines its result with the hash of leaf {first}.", first = it.start)
            }
            Note::Combined(it) => {
                let (first, last) = (it.start, it.end - 1);
                tr!(
                    "{name} combines its result with one hash that covers leaves {first} to {last}."
                )
            }
            Note::Compared(computed, root) if computed == root => tr!("{name} accepts the leaf."),
            Note::Compared(..) => tr!("{name} rejects the leaf."),
        };
        Cue::new(CueKind::Protocol, at, text)
    }

    fn verdicts(&self, notes: &Notes<Note>) -> Vec<Verdict> {
        let Conclusion { headline, moment, .. } = self.conclusion(notes);
        let (id, sentence) = (INCLUSION.0, &headline.sentence);
        vec![if headline.tone == Tone::Violated {
            Verdict::new(id, &headline.title, VerdictStatus::Violated, sentence).since(moment)
        } else {
            Verdict::new(id, translate(INCLUSION.1), VerdictStatus::Holds, sentence)
                .waiting_unless(moment.is_some(), sentence)
        }]
    }

    fn metrics(&self, notes: &Notes<Note>) -> Vec<Metric> {
        vec![Metric::new(
            "hashes",
            tr!("hashes in the proof"),
            proof(notes).map(|it| it.path.len() as f64),
        )]
    }

    fn conclusion(&self, notes: &Notes<Note>) -> Conclusion {
        let (name, index, total) = (marked(VERIFIER), self.index, self.leaves.len());
        let Some((proof, (at, roots))) = proof(notes).zip(comparison(notes)) else {
            let sentence = tr!("{name} has not verified leaf {index}.");
            let headline = Headline::new(Tone::Waiting, tr!("Leaf not verified yet"), sentence);
            return Conclusion { headline, ..Conclusion::default() };
        };
        let ([computed, root], hashes) = (roots.map(short), proof.path.len());
        let (is_accepted, is_altered) = (roots[0] == roots[1], proof.leaf == ALTERED);
        let headline = if !is_accepted {
            let sentence = tr!(
                "Leaf {index} and {count} hash give the root {computed}, but the trusted root is {root}."
                    | "Leaf {index} and {count} hashes give the root {computed}, but the trusted root is {root}."
                        % hashes
            );
            Headline::new(Tone::Holds, tr!("Altered leaf rejected"), sentence)
        } else if is_altered {
            let sentence = tr!(
                "{name} has no trusted root. The altered leaf matches the root that came with it."
            );
            Headline::new(Tone::Violated, tr!("Altered leaf accepted"), sentence)
        } else {
            let sentence = tr!(
                "{count} hash connects leaf {index} to the root of a tree with {total} leaves."
                    | "{count} hashes connect leaf {index} to the root of a tree with {total} leaves."
                        % hashes
            );
            Headline::new(Tone::Holds, tr!("Leaf accepted"), sentence)
        };
        let mechanism = match self.trusted_root {
            Some(_) => tr!(
                "Each node of the tree is the hash of its two children. A change to a leaf changes \
                every hash above it, including the root."
            ),
            None => tr!(
                "A proof only ties a leaf to a root. A prover that also supplies the root can build \
                a tree around any leaf."
            ),
        };
        Conclusion {
            kind: OutcomeKind::default().with((is_accepted, is_altered)),
            headline: headline.explained_by(INCLUSION.0),
            moment: Some(at),
            mechanism: Some((mechanism.to_owned(), NAMES.name(VERIFIER))),
            explanation: None,
        }
    }
}
