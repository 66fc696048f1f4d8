//! Pictures for print: plain colours, no controls, a chosen span of time, a legend and a link.

use crate::call::bivalent;
use content::lessons;
use figure::Figure;
use figure::image::{self, PrintOptions};
use machine::Time;
use scene::{Item, Scene};
use scene_checks::{Legibility, Validate};

/// Opens the first example of each diagram at its opening moment.
fn first_examples() -> impl Iterator<Item = Figure> {
    catalogue::ENTRIES.iter().map(|entry| {
        let example = lessons::of(entry.id).first_example();
        let mut figure = entry.open(&params::Link::parse(&example.link).0);
        image::run_to_end(&mut figure);
        figure.seek(example.at);
        figure
    })
}

fn texts(scene: &Scene) -> impl Iterator<Item = &str> {
    scene.items.iter().filter_map(|item| match item {
        Item::Text { text, .. } => Some(text.as_str()),
        _ => None,
    })
}

/// Returns the controls and the instructions in a scene.
fn controls(scene: &Scene) -> Vec<String> {
    let buttons = scene.hits.iter().filter(|hit| {
        let kinds = ["layer:", "choice:", "lens:"];
        kinds.iter().any(|kind| hit.target.as_str().starts_with(kind))
            || ["tool", "edit", "spot", "region"].contains(&hit.symbol)
    });
    let instructions = texts(scene).filter(|text| {
        let text = text.to_lowercase();
        ["click", "drag", "zoom", "point at"].iter().any(|word| text.contains(word))
    });
    buttons.map(|hit| hit.target.as_str()).chain(instructions).map(str::to_owned).collect()
}

#[test]
fn every_view_prints_without_controls_and_at_a_chosen_span() {
    let mut problems = Vec::new();
    for mut figure in first_examples() {
        let (figure, mut diagram_problems) = (&mut figure, Vec::new());
        let (entry, from) = (figure.entry(), figure.now() - figure.now() / 5);
        for view in 0..entry.views.len() {
            let options = PrintOptions { legend: true, ..PrintOptions::for_view(view, "") };
            let scene = image::print_scene(figure, &options);
            diagram_problems
                .extend(scene.validate().err().map(|error| format!("{view:?}: {error:?}")));
            diagram_problems
                .extend(controls(&scene).iter().map(|control| format!("{view:?}: {control}")));
            if view == 0 {
                let plain = image::print_scene(figure, &PrintOptions::default());
                diagram_problems.extend(plain.illegible_texts(13.0));
            }
            let span = image::span_from(figure, &options, from);
            assert_eq!(span.is_ok(), scene.time_axis.is_some(), "{} {view:?}", entry.id);
            let Ok(span) = span else { continue };
            // A run keeps only its recent messages, which limits the message timeline.
            if span.note.is_some() && entry.views[view].id == "lanes" {
                continue;
            }
            let zoomed = image::print_scene(figure, &PrintOptions { zoom: span.zoom, ..options });
            let start = Time::us(zoomed.time_axis.expect("an axis").0);
            if start > from || from - start > figure.now() / 400 {
                diagram_problems.push(format!("{view:?} starts at {start}, not at {from}"));
            }
        }
        problems.extend(diagram_problems.iter().map(|problem| format!("{}: {problem}", entry.id)));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn the_default_svg_is_light_for_a_renderer_without_custom_properties() {
    let auto = bivalent("render cap").out;
    assert!(!auto.contains("var("));
    let pixels = |svg: &str| site::raster::png(svg, 0.5, "").expect("an image");
    assert!(pixels(&auto) == pixels(&bivalent("render cap --theme light").out));
    let dark = bivalent("render cap --theme dark").out.replace("bv-dark", "bv-auto");
    let (_, query) = auto.split_once("@media (prefers-color-scheme:dark){").expect("a query");
    let (query, by_fragment) = query.split_once("}}@media screen{").expect("the rules of #dark");
    let (by_fragment, _) = by_fragment.split_once("}}</style>").expect("they come last");
    // LibreOffice ignores a media query, and skips only the rules with a pseudo-class.
    assert!(query.split('}').all(|rule| rule.starts_with(".bv-auto:not(:target) ")), "{query}");
    let query = query.replace(":not(:target)", "");
    assert_eq!(by_fragment, query.replace(".bv-auto ", ".bv-auto:target "));
    assert!(query.split('}').all(|rule| dark.contains(rule)), "{query}");
}

#[test]
fn the_span_reaches_the_start_of_the_run_and_is_kept_in_the_link() {
    let drawn = bivalent("render cap?example=none&mode=cp&len=3s --at 3s --from 0");
    assert_eq!(drawn.err, "");
    let (_, keys) = drawn.out.split_once("&amp;zoom=").expect("a zoom");
    let zoom = keys.split('<').next().expect("a number");
    let replayed = bivalent(&format!("render cap?example=none&mode=cp&len=3s&t=3&zoom={zoom}")).out;
    let usual = bivalent("render cap?example=none&mode=cp&len=3s&t=3").out;
    let has_early_tick = |svg: &str| svg.contains(">1 s<") || svg.contains(">1.0 s<");
    assert!(has_early_tick(&drawn.out) && has_early_tick(&replayed) && !has_early_tick(&usual));
}

#[test]
fn a_span_that_cannot_be_drawn_is_reported() {
    let no_axis = bivalent("render quorums --from 0");
    assert_eq!(no_axis.status, 3);
    assert!(no_axis.err.contains("no time axis; the views with one are: "), "{}", no_axis.err);
    let late = bivalent("render cap --at 1s --from 2s");
    assert!(late.status == 3 && late.err.contains("must start before"), "{}", late.err);
    // The run keeps only its recent messages.
    let long = bivalent("render cap?example=none&len=20s --at 19s --from 0 --view lanes");
    assert!(long.status == 0 && long.err.contains("cannot start at 0 s"), "{}", long.err);
}

#[test]
fn the_legend_and_the_link_are_optional() {
    let cap = catalogue::ENTRIES.iter().find(|entry| entry.id == "cap").expect("cap");
    let count_legend_entries = |svg: &str| {
        cap.legend.iter().filter(|symbol| svg.contains(&format!(">{}</text>", symbol.name))).count()
    };
    let (plain, with_legend) =
        (bivalent("render cap").out, bivalent("render cap --legend --no-link").out);
    assert!(plain.contains("cap?v=2") && !with_legend.contains("cap?v=2"));
    // The legend omits this symbol, because the main picture does not colour the partition's sides.
    assert!(!with_legend.contains("blue if CP"));
    assert!(
        count_legend_entries(&plain) < count_legend_entries(&with_legend)
            && count_legend_entries(&with_legend) < cap.legend.len() / 2
    );
}
