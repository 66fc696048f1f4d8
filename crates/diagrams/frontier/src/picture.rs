//! The main picture: the map of the user's design and that of a *rival*, beside the chart.
//!
//! The rival is the design that the reader points at, or else a better design, or else the previous
//! one. Both [followed requests](FollowedRequest) start together, and each grows a bar towards its
//! design in the chart.

use super::draw::{Chart, Geometry, PREVIOUS, UNBEATEN, USER, user_name};
use super::followed_request::{FollowedRequest, FollowedRequests, MOMENT};
use super::map::{self, DesignMap, Live, Places};
use super::measurement::Measurement;
use super::params::Params;
use super::placement;
use super::plans::Plan;
use super::target::FrontierTarget;
use figure::Action;
use i18n::tr;
use machine::{NodeSet, Ratio, Time};
use scene::layout::Span::Share;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style};
use store_kit::geography::{Map, Sites};

/// The maps' share of the width, and on a phone the one map's share of the height.
const MAP_WIDTH_SHARE: f32 = 0.46;
const MAP_HEIGHT_SHARE: f32 = 0.41;
/// The least height that has room for two maps.
const TWO_MAPS_HEIGHT: f32 = 300.0;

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
        live: Live<'_>,
        followed_request: Option<&FollowedRequest>,
        coasts: &Map,
        scene: &mut Scene,
    ) {
        let (params, designs, area) = (chart.params, chart.designs, scene.bounds());
        if self.params.as_ref() != Some(params) {
            *self = Self { params: Some(params.clone()), ..Self::default() };
        }
        let (maps, chart_area) = match area.is_narrow() {
            true => area.split_top((area.h * MAP_HEIGHT_SHARE).round()),
            false => area.split_left((area.w * MAP_WIDTH_SHARE).round()),
        };
        let maps = maps.inset(6.0, if area.is_narrow() { 0.0 } else { 6.0 });
        let geometry = self.draw_chart(chart, chart_area, scene);
        let usual = usual_rival(chart, &geometry);
        // The second map keeps its place while a better design may still be found.
        let is_expected = !designs.are_all_measured() && !params.values.is_too_noisy();
        let is_split = maps.h >= TWO_MAPS_HEIGHT && (usual.is_some() || is_expected);
        let [own_area, rival_area] =
            if is_split { maps.rows([Share(1.0); 2], 6.0) } else { [maps; 2] };
        let pointed =
            pointed_design(chart, scene).filter(|_| is_split || scene.highlights.len() == 1);
        let rival = match pointed {
            Some(design) => usual
                .filter(|(it, _)| it.plan == design.plan)
                .or(Some((design, RivalKind::Pointed))),
            None => usual.filter(|_| is_split),
        };
        let (sites, now) = (params.texts.sites(), live.report.now);
        let is_resting = followed_request.is_some_and(|it| now >= it.ended.max(MOMENT));
        let followed_request = followed_request.map(|followed_request| (followed_request, now));
        self.prepare_rival(params, rival.map(|(design, _)| &design.plan));
        let rival_followed_request =
            self.rival.as_ref().and_then(|(_, it)| alongside(it.shown(params)?, followed_request?));
        if let Some((followed_request, at)) = followed_request.zip(geometry.user) {
            geometry.draw_bar(followed_request, at, FrontierTarget::Request, scene);
        }
        if let Some((design, kind)) = rival {
            if let Some(followed_request) = rival_followed_request {
                geometry.draw_bar(
                    followed_request,
                    geometry.position(design),
                    FrontierTarget::RivalRequest,
                    scene,
                );
            }
            draw_rival(
                params,
                (design, kind),
                rival_followed_request,
                is_resting,
                coasts,
                rival_area,
                scene,
            );
        } else if is_split {
            map::draw_land(sites, None, coasts, rival_area, scene);
        }
        if is_split || rival.is_none() {
            let (title, key) = ((user_name(scene), Color::Blue), map::key_position(own_area));
            scene.mark(key, Shape::Diamond, 8.5, USER);
            scene.add_hit(Hit::pointer_only(
                FrontierTarget::UserMap,
                title.0,
                Rect::around(key, 9.0, 9.0),
            ));
            let (note, leaders) = (&note(params, &live, followed_request), live.leaders());
            let charted = designs.user_design().zip(is_resting.then(|| params.values.axes()));
            let live = Some(live);
            let map =
                DesignMap { sites, coasts, title, note, leaders, followed_request, charted, live };
            self.places = Some(map.draw(own_area, scene));
        }
    }

    fn draw_chart(&mut self, chart: &Chart<'_>, area: Rect, scene: &mut Scene) -> Geometry {
        let inputs = (chart.designs.measured().count(), chart.user_values);
        let is_current = |it: &DrawnChart| {
            scene.is_playing
                && (it.inputs, it.scene.bounds(), it.scene.print)
                    == (inputs, scene.bounds(), scene.print)
        };
        self.chart.take_if(|it| !is_current(it));
        if let Some(drawn) = &self.chart {
            scene.items.clone_from(&drawn.scene.items);
            scene.segments.clone_from(&drawn.scene.segments);
            scene.hits.clone_from(&drawn.scene.hits);
            return drawn.geometry;
        }
        let geometry = chart.draw(area, scene);
        self.chart =
            scene.is_playing.then(|| DrawnChart { inputs, scene: scene.clone(), geometry });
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
fn usual_rival<'a>(chart: &Chart<'a>, geometry: &Geometry) -> Option<(&'a Measurement, RivalKind)> {
    let designs = chart.designs;
    let better = geometry.better.and_then(|number| designs.measurement(number));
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

fn draw_rival(
    params: &Params,
    (design, kind): (&Measurement, RivalKind),
    followed_request: Option<(&FollowedRequest, Time)>,
    is_resting: bool,
    coasts: &Map,
    area: Rect,
    scene: &mut Scene,
) {
    let plan = &design.plan;
    let charted = is_resting.then(|| (design, params.values.axes()));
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
