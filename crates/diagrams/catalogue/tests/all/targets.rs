//! The text forms of the shared targets, which links, SVG files and scripts rely on.

use figure::{CausalTarget, RunTarget, ServerPair};
use machine::NodeId;
use scene::{Address, LegendTarget, Target};

#[test]
fn each_shared_kind_has_its_published_text_form() {
    let forms: [(Target, &str); 12] = [
        (Target::default(), ""),
        (RunTarget::Process("A").into(), "n:A"),
        (RunTarget::Process("c1").into(), "n:c1"),
        (RunTarget::Message(4711).into(), "m:4711"),
        (RunTarget::Operation(3).into(), "o:3"),
        (RunTarget::Link(ServerPair(NodeId(0), NodeId(1))).into(), "l:AB"),
        (RunTarget::Verdict("linearizable").into(), "verdict:linearizable"),
        (RunTarget::Playhead.into(), "now"),
        (CausalTarget::Past(RunTarget::Message(7).into()).into(), "past:m:7"),
        (LegendTarget::Symbol("cut").into(), "sign:cut"),
        (LegendTarget::Series(0, 1).into(), "key:0:1"),
        (Address("https://example.org/cap/?n=3").into(), "https://example.org/cap/?n=3"),
    ];
    for (target, text) in forms {
        assert_eq!(target.as_str(), text);
    }
}
