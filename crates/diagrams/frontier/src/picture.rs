//! The panes, and the picture of the search: the map of the user's design, that of a *rival*, and
//! the chart.
//!
//! The rival is the design that the reader points at, or else a better design, or else the previous
//! one. Both [followed requests](FollowedRequest) start together, and each grows a bar towards its
//! design in the chart.

use super::draw::{Chart, Geometry, PREVIOUS, UNBEATEN, USER, user_name};
use super::finding::Finding;
use super::followed_request::{FollowedRequest, FollowedRequests, MOMENT};
use super::map::{self, DesignMap, Live, Places};
use super::measurement::Measurement;
use super::params::{Params, QUORUMS};
use super::placement;
use super::plans::Plan;
use super::summary;
use super::target::FrontierTarget;
use figure::panes::{Place, SUMMARY};
use figure::{Action, Pane};
use i18n::tr;
use machine::{NodeSet, Ratio, Time};
use scene::{Color, Hit, Playback, Point, Rect, Scene, Shape, Style};
use store_kit::geography::{Map, Sites};

/// The settings of a pane that only the search shows by default. The summary of the quorum sizes
/// contains such a pane, so it needs no tab.
const fn of_search(pane: Pane) -> Pane {
    Pane { default_unless: &[&[QUORUMS]], has_tab: false, ..pane }
}

pub const STAGE: Pane = Pane {
    group_label: tr!(const "Maps"),
    ..of_search(Pane::new("stage", tr!(const "Replicas"), (290.0, 140.0)))
        .about(tr!(const "The messages of a request travel between the replicas of one design."))
};

const RIVAL: Pane = Pane {
    group_label: tr!(const "Maps"),
    unless: Some(QUORUMS),
    ..Pane::new("rival", tr!(const "Another design"), (290.0, 140.0))
        .about(tr!(const "A second map shows a better design, or the previous one."))
};

pub const CHART: Pane = Pane {
    place: Place::Above(200.0),
    ..of_search(Pane::new("chart", tr!(const "Chart"), (290.0, 200.0))).about(
        tr!(const "Each design is a dot in a chart of two costs, and the best form a frontier."),
    )
};

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    CHART,
    STAGE,
    RIVAL,
    Pane {
        default_when: Some(QUORUMS),
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0)).about(tr!(
            const "The times of reads and writes have three zones: impossible, the frontier, and \
                   trivial."
        ))
    },
];

/// The reason for which a design is the rival.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RivalKind {
    Pointed,
    Better,
    Previous,
}

/// A drawn chart, which the frames of a playback reuse because it has thousands of dots.
struct DrawnChart {
    /// The number of measured designs, and the values of the user's.
    inputs: (usize, [Option<f64>; 2]),
    scene: Scene,
    geometry: Geometry,
}

/// The state that the main picture keeps between frames.
#[derive(Default)]
pub struct Picture {
    /// The parameters to which the other fields belong.
    params: Option<Params>,
    chart: Option<DrawnChart>,
    rival: Option<(Plan, FollowedRequests)>,
    /// The layout of the user's map, to which a drag refers.
    places: Option<Places>,
}

impl Picture {
    /// Makes drags do nothing until the picture is drawn again.
    pub fn forget_places(&mut self) {
        self.places = None;
    }

    /// Draws the picture into an empty scene.
    pub fn draw(
        &mut self,
        chart: &Chart<'_>,
        live: &Live<'_>,
        followed_request: Option<&FollowedRequest>,
        coasts: &Map,
        play: Playback<'_>,
        scene: &mut Scene,
    ) {
        let (params, designs) = (chart.params, chart.designs);
        if self.params.as_ref() != Some(params) {
            *self = Self { params: Some(params.clone()), ..Self::default() };
        }
        // The chart comes first, because a playback reuses the scene that has only the chart.
        let mut geometry = None;
        scene.draw_panes(&mut |pane, scene| {
            if pane.id == CHART.id {
                geometry = Some(self.draw_chart(chart, play.is_playing, scene));
            }
        });
        let has_own_pane = scene.pane(RIVAL.id).is_some();
        let usual = usual_rival(chart);
        let pointed =
            pointed_design(chart, scene).filter(|_| has_own_pane || scene.highlights.len() == 1);
        let rival = match pointed {
            Some(design) => usual
                .filter(|(it, _)| it.plan == design.plan)
                .or(Some((design, RivalKind::Pointed))),
            None => usual.filter(|_| has_own_pane),
        };
        let (sites, now) = (params.texts.sites(), live.report.now);
        let is_resting = followed_request.is_some_and(|it| now >= it.ended.max(MOMENT));
        let own = followed_request.map(|followed_request| (followed_request, now));
        self.prepare_rival(params, rival.map(|(design, _)| &design.plan));
        let other = self.rival.as_ref().and_then(|(_, it)| alongside(it.shown(params)?, own?));
        if let Some(geometry) = geometry {
            if let Some((request, at)) = own.zip(geometry.user) {
                geometry.draw_bar(request, at, FrontierTarget::Request, scene);
            }
            if let Some((request, (design, _))) = other.zip(rival) {
                let at = geometry.position(design);
                geometry.draw_bar(request, at, FrontierTarget::RivalRequest, scene);
            }
        }
        let cites_chart = is_resting && geometry.is_some();
        let mut places = None;
        scene.draw_panes(&mut |pane, scene| match (pane.id, rival) {
            (SUMMARY, _) => summary::draw(params, designs, scene),
            (id, _) if id == CHART.id => {}
            // Without its own pane, a design that the reader points at takes the user's map.
            (id, Some(rival)) if id == RIVAL.id || !has_own_pane => {
                draw_rival(params, rival, other, cites_chart, coasts, (pane.area, play), scene);
            }
            (id, None) if id == RIVAL.id => draw_no_rival(chart, coasts, pane.area, scene),
            _ => {
                let (title, key) = ((user_name(scene), Color::Blue), map::key_position(pane.area));
                scene.mark(key, Shape::Diamond, 8.5, USER);
                let rect = Rect::around(key, 9.0, 9.0);
                scene.add_hit(Hit::pointer_only(FrontierTarget::UserMap, title.0, rect));
                let map = DesignMap {
                    sites,
                    coasts,
                    title,
                    note: &note(params, live, own),
                    leaders: live.leaders(),
                    followed_request: own,
                    charted: designs.user_design().zip(cites_chart.then(|| params.values.axes())),
                    live: Some(live),
                    play,
                };
                places = Some(map.draw(pane.area, scene));
            }
        });
        // A reader who points at a design can still drag in the user's map.
        if places.is_some() || scene.pane(STAGE.id).is_none() {
            self.places = places;
        }
    }

    fn draw_chart(&mut self, chart: &Chart<'_>, is_playing: bool, scene: &mut Scene) -> Geometry {
        let inputs = (chart.designs.measured().count(), chart.user_values);
        let is_current = |it: &DrawnChart| {
            is_playing
                && (it.inputs, &it.scene.panes, it.scene.print)
                    == (inputs, &scene.panes, scene.print)
        };
        self.chart.take_if(|it| !is_current(it));
        if let Some(drawn) = &self.chart {
            scene.items.clone_from(&drawn.scene.items);
            scene.segments.clone_from(&drawn.scene.segments);
            scene.hits.clone_from(&drawn.scene.hits);
            return drawn.geometry;
        }
        // Beside the user's map alone, the chart is about that design and leaves out the models.
        let has_models = scene.pane(STAGE.id).is_none() || scene.pane(RIVAL.id).is_some();
        let geometry = Chart { has_models, ..*chart }.draw(scene.bounds(), scene);
        self.chart = is_playing.then(|| DrawnChart { inputs, scene: scene.clone(), geometry });
        geometry
    }

    /// Runs a new rival. Under random faults, one request of each design would compare only luck.
    fn prepare_rival(&mut self, params: &Params, plan: Option<&Plan>) {
        if let Some(plan) = plan.filter(|_| !params.values.has_random_faults())
            && self.rival.as_ref().is_none_or(|(known, _)| known != plan)
        {
            self.rival = Some((plan.clone(), FollowedRequests::of_design(params, plan)));
        }
    }

    /// Returns the action for dragging a replica along `trail`, if the trail starts on one.
    pub fn drag_action(&self, params: &Params, trail: &[Point]) -> Option<Action> {
        let places = self.places.as_ref().filter(|_| self.params.as_ref() == Some(params))?;
        let (sites, start) = (params.texts.sites(), *trail.first()?);
        let server = NodeSet::first(sites.servers.len())
            .iter()
            .find(|it| places.body(*it).contains(start))?;
        Some(placement::move_action(sites, server.index(), places.nearest_region(*trail.last()?)?))
    }
}

/// Returns the rival while the reader points at no design.
fn usual_rival<'a>(chart: &Chart<'a>) -> Option<(&'a Measurement, RivalKind)> {
    let designs = chart.designs;
    let better = match Finding::of(chart.params, designs) {
        Finding::Behind(_, better) => Some(better),
        _ => None,
    };
    let previous = designs.previous().filter(|it| it.is_plottable(chart.params.values.axes()));
    let rival =
        better.map(|it| (it, RivalKind::Better)).or(previous.map(|it| (it, RivalKind::Previous)));
    rival.filter(|_| designs.are_all_measured())
}

fn pointed_design<'a>(chart: &Chart<'a>, scene: &Scene) -> Option<&'a Measurement> {
    let designs = chart.designs;
    let pointed = scene.highlights.iter().rev().find_map(|target| match target.decode()? {
        FrontierTarget::Design(number) => designs.measurement(number),
        FrontierTarget::PreviousDesign => designs.previous(),
        _ => None,
    });
    pointed.filter(|it| designs.user_design().is_none_or(|own| own.plan != it.plan))
}

/// Returns a rival's followed request with the time at which it has run for as long as the user's
/// followed request. It is complete when the playhead rests.
fn alongside<'a>(
    rival: &'a FollowedRequest,
    (own, now): (&FollowedRequest, Time),
) -> Option<(&'a FollowedRequest, Time)> {
    let elapsed = (now >= own.request.invoked).then(|| now - own.request.invoked)?;
    let is_resting = now >= own.ended.max(MOMENT);
    Some((rival, if is_resting { rival.ended } else { rival.request.invoked + elapsed }))
}

/// Draws the empty map of a design that has no rival, or none yet.
fn draw_no_rival(chart: &Chart<'_>, coasts: &Map, area: Rect, scene: &mut Scene) {
    map::draw_land(chart.params.texts.sites(), None, coasts, area, scene);
    if chart.designs.are_all_measured() {
        let text = tr!("No design is clearly better");
        scene.fit_text(area.inset(8.0, 8.0), &[text], scene.typography().label);
    }
}

fn draw_rival(
    params: &Params,
    (design, kind): (&Measurement, RivalKind),
    followed_request: Option<(&FollowedRequest, Time)>,
    cites_chart: bool,
    coasts: &Map,
    (area, play): (Rect, Playback<'_>),
    scene: &mut Scene,
) {
    let plan = &design.plan;
    let charted = cites_chart.then(|| (design, params.values.axes()));
    let mut sites: Sites = params.texts.sites().clone();
    sites.move_replicas(&plan.regions);
    let (title, shape, style) = match kind {
        RivalKind::Pointed => (tr!("Another design"), Shape::Circle, Style::fill(Color::Gray)),
        RivalKind::Better => (tr!("A better design"), Shape::Circle, UNBEATEN),
        RivalKind::Previous => (tr!("Previous design"), Shape::Diamond, PREVIOUS),
    };
    scene.mark(map::key_position(area), shape, 6.5, style);
    scene.add_hit(Hit::pointer_only(
        FrontierTarget::RivalMap,
        plan.description(&sites.matrix),
        area,
    ));
    let note = if plan.store == params.values.store { "" } else { plan.store.label() };
    // A plan lists its leader's region first.
    let leaders = NodeSet::first(plan.store.has_leader().into());
    let title = (title, Color::Ink);
    DesignMap {
        sites: &sites,
        coasts,
        title,
        note,
        leaders,
        followed_request,
        charted,
        live: None,
        play,
    }
    .draw(area, scene);
}

/// Returns the line on the user's map, which counts the random faults or explains a missing route.
fn note(
    params: &Params,
    live: &Live<'_>,
    followed_request: Option<(&FollowedRequest, Time)>,
) -> String {
    if followed_request.is_some_and(|(it, _)| {
        live.report.record.messages.sent_during(it.request.invoked, it.ended).is_empty()
    }) {
        return tr!("Too many messages to draw").to_owned();
    }
    let (losses, crashes) = live.fault_counts();
    let lines = [
        (params.values.network.loss > Ratio::ZERO).then(|| {
            tr!("Lost so far: {count} message" | "Lost so far: {count} messages" % losses)
        }),
        (params.values.faults.crashes > 0).then(|| tr!("Crashes so far: {crashes}")),
    ];
    lines.into_iter().flatten().collect::<Vec<_>>().join("\n")
}
