//! Plans the curve of one of a figure's sliders, and shows the runs that are sampled for it.
//!
//! A slider's *curve* charts the diagram's measure across the slider's range. Each point is a
//! *sample*: runs with steady traffic that differ only in their seed. A sample is identified by its
//! link without the seed. `ev` is a list of interventions in link syntax.

use super::any_params::Params;
use super::experiment::resting_time;
use crate::curves::{
    ChartTarget, CurvePlan, CurvePoint, Curves, HiddenFaults, RUNS, SliderCurve, grid,
};
use crate::{Action, Entry, Figure, MenuItem};
use i18n::tr;
use params::{Kind, Link, Spec};
use scene::Target;

/// The largest count whose slider ends at the last value that the other settings allow.
const BOUNDED_COUNT_MAX: u64 = 16;

/// The state of a figure's curves.
#[derive(Default)]
pub struct Sliders {
    /// The curves, once a caller has asked for them.
    curves: Option<Curves>,
    /// True if the plan of `curves` belongs to the present settings.
    is_current: bool,
    /// The sliders that a caller has offered for the curve. By default, they are the visible ones.
    chosen: Option<Vec<String>>,
    /// The slider that has the curve, if it is among the chosen ones. Otherwise, the first has.
    pub enlarged: Option<String>,
}

impl Sliders {
    /// Notes that the settings or the interventions have changed.
    pub fn invalidate(&mut self) {
        self.is_current = false;
    }

    /// Returns the curve that the view "Many runs" shows.
    pub fn enlarged_curve(&self) -> Option<(&Curves, &SliderCurve)> {
        let curves = self.curves.as_ref()?;
        Some((curves, curves.plan().curve.as_ref()?))
    }

    /// Returns the action for a dot in the view "Many runs", or `None` for another target.
    pub fn menu(&self, target: &Target) -> Option<MenuItem> {
        let ChartTarget::Run(number) = target.decode()?;
        let (_, curve) = self.enlarged_curve()?;
        let (point_index, run_index) = (number / RUNS, number % RUNS);
        let value = curve.spec.text(curve.points.get(point_index)?.value);
        let code = format!("{}={value}&seed={}", curve.spec.id, run_index + 1);
        Some(MenuItem::direct(Action::Sample(code), tr!("Show this run")))
    }
}

/// Returns the link of the sample for these settings and interventions, and notes its faults.
fn sample_link(entry: &Entry, params: &Params, ev: &str, faults: &mut HiddenFaults) -> String {
    let (params, ev) = params.sampled(ev, None);
    let inputs = params.node_names().map_or_default(|names| names.read_inputs(&ev).0);
    faults.add(&|id| params.text(id), &inputs);
    let mut pairs = params.to_pairs();
    pairs.retain(|(id, _)| entry.seed().is_none_or(|seed| seed.id != id));
    Link { diagram: entry.id.to_owned(), pairs, ev, ..Link::default() }.to_string()
}

/// Returns the settings in which the parameter at `index` has a value, unless the others rule it out.
fn with_value(params: &Params, index: usize, value: u64) -> Option<Params> {
    let mut changed = params.clone();
    changed.set(index, value);
    changed.propagate_change(&**params);
    changed.normalize();
    (changed.get(index) == value).then_some(changed)
}

/// Returns the spec that has the present range of the slider of the parameter at `index`.
fn slider_spec(entry: &Entry, params: &Params, index: usize) -> &'static Spec {
    let spec = &entry.specs[index];
    let replaces = |it: &&Spec| it.id == spec.id && it.applies(|id| params.text(id));
    entry.short_sliders.iter().find(replaces).unwrap_or(spec)
}

/// Plans the curve of the parameter at `index`. The curve leaves out the values that the other
/// settings rule out, such as a quorum that is larger than the cluster.
fn plan_curve(
    entry: &Entry,
    params: &Params,
    ev: &str,
    index: usize,
    faults: &mut HiddenFaults,
) -> SliderCurve {
    let (spec, present) = (slider_spec(entry, params, index), params.get(index));
    let mut values = grid::values(spec);
    // The present value gets a point too, unless a link has set it beyond the slider's end.
    if (spec.min..=spec.max).contains(&present)
        && let Err(position) = values.binary_search(&present)
    {
        values.insert(position, present);
    }
    let point = |value| {
        let changed = with_value(params, index, value)?;
        Some(CurvePoint { value, link: sample_link(entry, &changed, ev, faults) })
    };
    SliderCurve { spec, present, points: values.into_iter().filter_map(point).collect() }
}

impl Figure {
    /// Returns the reader's own settings and interventions. They differ from those of the shown
    /// run if its script is stretched.
    pub(super) fn reader_scenario(&self) -> (&Params, String) {
        match &self.timing.script {
            Some((script, _)) => (&script.params, script.ev.clone()),
            None => (&self.params, self.instance.ev()),
        }
    }

    /// Returns the end of the slider of the parameter at `index`. For a small count, it is the largest
    /// value that the other settings allow, so that a quorum ends at the number of replicas.
    pub fn slider_end(&self, index: usize) -> u64 {
        let (spec, present) =
            (slider_spec(self.entry, &self.params, index), self.params.get(index));
        let is_small = matches!(spec.kind, Kind::Count { .. }) && spec.max <= BOUNDED_COUNT_MAX;
        if !is_small || present >= spec.max || !spec.applies(|id| self.params.text(id)) {
            return spec.max;
        }
        let is_possible = |value: &u64| with_value(&self.params, index, *value).is_some();
        (present + 1..=spec.max).rfind(is_possible).unwrap_or(present).max(spec.min)
    }

    fn plan_curves(&self) -> Option<CurvePlan> {
        let (params, ev) = self.reader_scenario();
        let measure = params.measure()?;
        let applies = |spec: &Spec| spec.applies(|id| params.text(id));
        let slider_index = |id: &str| {
            let specs = self.entry.specs;
            specs.iter().position(|spec| spec.id == id && grid::is_slider(spec) && applies(spec))
        };
        let indices: Vec<usize> = match &self.sliders.chosen {
            Some(ids) => ids.iter().filter_map(|id| slider_index(id)).collect(),
            None => self.entry.controls.iter().filter_map(|id| slider_index(id)).collect(),
        };
        let selected = self.sliders.enlarged.as_deref().and_then(slider_index);
        let index = selected.filter(|index| indices.contains(index)).or(indices.first().copied());
        let shown = indices.iter().map(|index| self.entry.specs[*index].id).collect();
        let mut faults = HiddenFaults::new(self.entry, &measure, shown);
        let present = sample_link(self.entry, params, &ev, &mut faults);
        let curve = index.map(|index| plan_curve(self.entry, params, &ev, index, &mut faults));
        // Workers receive only links, so the settings must fit in one.
        self.fits_in_link().then_some(CurvePlan {
            measure,
            present,
            curve,
            hidden_faults: faults.names,
        })
    }

    /// Chooses the sliders that can have the curve, in place of the visible ones.
    pub fn choose_curves(&mut self, ids: Vec<String>) {
        if self.sliders.chosen.as_ref() != Some(&ids) {
            self.sliders.chosen = Some(ids);
            self.sliders.invalidate();
        }
    }

    /// Selects the slider whose curve the small chart and the view "Many runs" show.
    pub fn enlarge_curve(&mut self, id: &str) {
        if self.sliders.enlarged.as_deref() != Some(id) {
            self.sliders.enlarged = Some(id.to_owned());
            self.sliders.invalidate();
        }
    }

    /// Returns the id of the slider whose curve the view "Many runs" shows.
    pub fn enlarged_curve(&mut self) -> Option<&'static str> {
        Some(self.curves()?.plan().curve.as_ref()?.spec.id)
    }

    /// Returns the curve of the selected slider for the present settings. Returns `None` if the diagram
    /// has no measure, or if the settings do not fit in a link.
    pub fn curves(&mut self) -> Option<&mut Curves> {
        if !self.sliders.is_current {
            self.sliders.is_current = true;
            match (self.plan_curves(), &mut self.sliders.curves) {
                (Some(plan), Some(curves)) => curves.replan(plan),
                (plan, curves) => *curves = plan.map(Curves::new),
            }
        }
        self.sliders.curves.as_mut()
    }

    /// Shows the run with the given seed from the sample of these settings and interventions, at
    /// its [decisive time](Self::decisive_time).
    pub(super) fn show_sampled_run(&mut self, (params, ev): (&Params, &str), seed: u32) {
        let (params, ev) = params.sampled(ev, Some((seed, &*self.params)));
        self.rerun(params.clone(), Some(ev));
        while self.work(u32::MAX) {}
        // Remove ineffective faults, such as one on a crashed process. They would only cause
        // warnings about the link.
        if !self.instance.ineffective_inputs().is_empty() {
            self.rerun(params, Some(self.instance.effective_ev()));
            while self.work(u32::MAX) {}
        }
        self.request_seek(resting_time(&*self.instance, self.end()).unwrap_or(self.end()));
    }
}
