//! A comparison lists every setting that differs, and shows how the first differing events differ.

use catalogue::ENTRIES;
use lab::compare::Comparison;

const THREE_REGIONS: &str = "Oslo,Rome,41,Delhi,140,120";

fn opened(left: &str, right: &str) -> Comparison {
    let [left, right] = [left, right].map(params::Link::stored_text);
    let (comparison, warnings) = Comparison::new([&left, &right]).expect("two runs");
    assert_eq!(warnings, [], "{left} {right}");
    comparison
}

fn computed(left: &str, right: &str) -> Comparison {
    let mut comparison = opened(left, right);
    while comparison.work() {}
    comparison
}

/// Returns the two values in the row with this name.
fn row(comparison: &Comparison, name: &str) -> Option<[String; 2]> {
    let row = comparison.differences().rows.into_iter().find(|row| row[0] == name)?;
    Some([row[1].clone(), row[2].clone()])
}

/// Returns the settings that a text parameter needs, and two valid values for it.
fn examples(key: &str) -> (&'static str, [&'static str; 2]) {
    match key {
        "chain" => ("", ["gateway,store", "gateway:rekey,store"]),
        "vectors" => ("", ["Range,Lx,SI,EO,Idem,Auth", "Range,SS,SI,EO,Idem,Auth"]),
        "reads-of" => ("system=own&", ["A*B;C*D", "A*C;B*D"]),
        "writes-of" => ("system=own&reads-of=A*B;C*D&", ["A*C", "B*D"]),
        "rtt" => ("", [THREE_REGIONS, "Oslo,Rome,41,Delhi,140,121"]),
        "in" | "users" => ("net=planet&", ["iad.dub.tyo", "iad.dub.syd"]),
        "lead" => ("net=planet&in=iad.dub.sin&", ["dub", "sin"]),
        "from" => ("net=planet&", ["tyo", "syd"]),
        "at" => ("", ["hotstuff", "pbft"]),
        "order" => ("", ["AB,BC", "BC,AB"]),
        "proof" => ("", ["delay", "inputs"]),
        "paint" => ("proof=exchange&", ["01", "10"]),
        "find" => ("", ["Bracha", "Rabin"]),
        _ => panic!("add two example values for the text parameter {key}"),
    }
}

#[test]
fn every_text_parameter_that_differs_is_listed() {
    let mut count = 0;
    for entry in ENTRIES {
        for text in entry.texts {
            let (settings, values) = examples(text.id);
            let links = values.map(|value| format!("{}?{settings}{}={value}", entry.id, text.id));
            let listed = row(&opened(&links[0], &links[1]), text.id);
            assert_eq!(listed, Some(values.map(str::to_owned)), "{links:?}");
            assert_eq!(row(&opened(&links[0], &links[0]), text.id), None, "{links:?}");
            count += 1;
        }
    }
    assert!(count >= 20, "only {count} text parameters were compared");
}

#[test]
fn long_texts_are_shortened_around_their_first_difference() {
    let table = "Oslo,Rome,41,Delhi,140,120,Lima,200,210,300,Cairo,70,40,110,250,Perth,1,2,3,4";
    let links = [5, 6].map(|last| format!("latency?net=own&rtt={table},{last}"));
    let values = row(&opened(&links[0], &links[1]), "rtt").expect("a row");
    assert_eq!(values, ["\u{2026}0,Perth,1,2,3,4,5", "\u{2026}0,Perth,1,2,3,4,6"]);
    let values = row(&opened("latency", &links[0]), "rtt").expect("a row");
    assert_eq!(values, ["(default)".to_owned(), format!("{}\u{2026}", &table[..48])]);
}

#[test]
fn a_text_cannot_start_a_new_line() {
    let (comparison, _) = Comparison::new(["layers?find=a", "layers?find=b%0Ac"]).expect("runs");
    let values = row(&comparison, "find").expect("a row");
    assert!(values[0] != values[1] && !values[1].contains('\n'), "{values:?}");
}

#[test]
fn interventions_that_differ_only_in_their_times_are_listed() {
    let comparison = computed("cap?len=1s&ev=xA@0.5", "cap?len=1s&ev=xA@0.6");
    assert_eq!(row(&comparison, "interventions").expect("a row"), ["xA@0.5", "xA@0.6"]);
}

#[test]
fn there_is_no_slider_between_links_that_also_differ_in_a_text() {
    let has_slider = |right| opened("latency?len=3s&from=tyo", right).interpolation().is_some();
    assert!(has_slider("latency?len=2s&from=tyo"));
    assert!(!has_slider("latency?len=2s&from=syd"));
}

#[test]
fn renumbered_messages_are_not_the_first_difference() {
    let three = format!("latency?len=2s&net=own&rtt={THREE_REGIONS}");
    let divergence = computed(&three, &format!("{three},Lima,200,210,300")).divergence();
    let [left, right] = divergence.expect("the fourth region adds a replica").events;
    assert!(left != right && !left.contains('#') && !right.contains('#'), "{left} / {right}");
}
