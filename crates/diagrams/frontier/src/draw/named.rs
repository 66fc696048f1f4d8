//! Marks and names single designs: the user's, its predecessor, a better one, and the models of
//! real systems.
//!
//! The models use the user's regions, so several often have the same result. They then form a
//! *group* with one mark.

use super::{Canvas, Chart, PREVIOUS, PRODUCT, UNBEATEN, USER, is_sparse, user_name};
use crate::finding::Finding;
use crate::measurement::Measurement;
use crate::params::Axis;
use crate::plans::{self, Plan, Product};
use crate::store::StoreKind;
use crate::target::FrontierTarget;
use i18n::{tr, translate};
use scene::chart::format_short;
use scene::{Color, Point, Rect, Shape, Style, Target};

/// The distance up to which two designs share a mark.
const GROUP_RADIUS: f32 = 12.0;
/// The distance between two designs above which an arrow fits between them.
const ARROW_LENGTH_MIN: f32 = 30.0;

/// Designs that share a mark.
struct Group {
    at: Point,
    has_user: bool,
    /// The models, each with its number of replicas.
    products: Vec<(&'static Product, usize)>,
}

impl Canvas<'_> {
    /// Draws the single designs.
    pub(super) fn draw_named_designs(&mut self, user: Option<Point>, rank: Finding<'_>) {
        let Chart { designs, is_detailed, .. } = *self.chart;
        let previous = designs.previous().filter(|design| design.is_plottable(self.axes));
        let previous =
            previous.map(|design| self.add_design(design, tr!("Previous design"), "previous"));
        let mut groups = self.groups(user);
        self.named.extend(groups.iter().map(|group| group.at).chain(previous));
        if is_sparse(self.axes) && is_detailed {
            // The highest mark has the least room, so its label is placed first.
            machine::sort_by_key(&mut groups, |group| group.at.y as u32);
        }
        let better = match (user, rank) {
            (Some(at), Finding::Behind(_, better)) if !is_detailed => {
                Some(self.draw_better(at, better))
            }
            _ => None,
        };
        if user.is_none() && designs.user_design().is_some() {
            let (text, at) = (tr!("Too few data\nto place the design"), self.plot.point(0.5, 0.7));
            self.label(&[text], Color::Blue, &[at], Point::new(0.0, 1.0));
        }
        for group in groups.iter().filter(|group| is_detailed || group.has_user) {
            self.name(group, groups.iter().all(|it| it.at.y <= group.at.y), rank);
        }
        if let Some(at) = better {
            // Among the green dots, the label would be far from its mark.
            if !self.shows_all {
                self.label(
                    &[tr!("A better design"), tr!("Better")],
                    Color::Ink,
                    &[at],
                    Point::new(-10.0, 0.0),
                );
            }
            self.scene.circle(at, 6.5, UNBEATEN);
        }
        if let Some(at) = previous {
            self.label(
                &[tr!("Previous design"), tr!("Before")],
                Color::Blue,
                &[at],
                Point::new(-14.0, -8.0),
            );
            self.draw_diamond(at, PREVIOUS);
        }
        for group in &groups {
            match group.has_user {
                true => self.draw_diamond(group.at, USER),
                false => self.scene.mark(group.at, Shape::Triangle, 7.0, PRODUCT),
            }
        }
    }

    /// Draws a diamond, which shrinks next to an axis so that it covers none of its numbers.
    fn draw_diamond(&mut self, at: Point, style: Style) {
        let room = (at.x - self.plot.rect.x).min(self.plot.rect.bottom() - at.y);
        self.scene.mark(at, Shape::Diamond, (7.5 + room).min(11.0), style);
    }

    /// Makes the models and the user's design at `user` selectable, and returns their groups.
    fn groups(&mut self, user: Option<Point>) -> Vec<Group> {
        let designs = self.chart.designs;
        let mut groups = Vec::new();
        groups.extend(user.map(|at| Group { at, has_user: true, products: Vec::new() }));
        // Among green dots or in a narrow cloud, the main picture has no room for the models.
        let is_crowded = self.shows_all || (self.scene.is_narrow() && !is_sparse(self.axes));
        let has_room = self.chart.is_detailed || !is_crowded;
        let has_only_times = self.axes.iter().all(|axis| axis.is_time());
        for (product, design) in designs.products() {
            if has_room && self.is_visible(design) && (has_only_times || !product.models_only_times)
            {
                let name = tr!("A design like {system}", system = product.citation());
                let at = self.add_design(design, &name, "named");
                let product = (product, design.plan.regions.len());
                match groups.iter_mut().find(|group| group.at.distance(at) <= GROUP_RADIUS) {
                    Some(group) => group.products.push(product),
                    None => groups.push(Group { at, has_user: false, products: vec![product] }),
                }
            }
        }
        match (user, designs.user_design()) {
            (Some(_), Some(design)) => _ = self.add_design(design, tr!("Your design"), "yours"),
            (Some(at), None) => {
                let (label, rect) =
                    (tr!("Your design, in the main run"), Rect::around(at, 9.0, 9.0));
                self.add_hit(FrontierTarget::UserDesign, label, rect, "yours");
            }
            (None, _) => {}
        }
        groups
    }

    /// Returns the latencies of a design, after a line break, if both axes show them.
    fn latencies(&self, design: &Measurement) -> Option<String> {
        let text = |axis| {
            let qualifier = if design.is_lower_bound(axis) { "≥ " } else { "" };
            Some(format!("{qualifier}{}", format_short(design.value_or_bound(axis)?)))
        };
        let (read, write) = (text(Axis::Read)?, text(Axis::Write)?);
        let text = match self.scene.is_narrow() {
            true => tr!("read {read} ms\nwrite {write} ms"),
            false => tr!("read {read} ms, write {write} ms"),
        };
        let has_latencies = self.axes.iter().all(|axis| axis.is_latency());
        has_latencies.then(|| format!("\n{text}"))
    }

    /// Returns the quorum sizes of a design, if the axes show them.
    fn quorums(&self, design: &Measurement) -> Option<String> {
        let (axes, replicas) =
            ([Axis::WriteQuorum, Axis::ReadQuorum], design.plan.regions.len() as f64);
        axes.iter().all(|axis| self.axes.contains(axis)).then(|| {
            let [write, read] =
                axes.map(|axis| (design.value(axis) * replicas / 100.0).round() as u32);
            format!("W = {write}, R = {read}")
        })
    }

    /// Adds the number of its replicas to the name of a design.
    fn with_replicas(&self, name: &str, replicas: usize) -> String {
        if self.scene.is_narrow() || is_sparse(self.axes) {
            tr!("{name}\n{count} replica" | "{name}\n{count} replicas" % replicas)
        } else {
            tr!("{name}, {count} replica" | "{name}, {count} replicas" % replicas)
        }
    }

    /// Returns the region of a design's leader, or else its store.
    fn summary(&self, plan: &Plan) -> String {
        let regions = self.chart.params.texts.sites().matrix.regions();
        match plan.store.has_leader() {
            true => tr!("leader in {region}", region = regions[plan.regions[0]].label()),
            false => plan.store.label().to_owned(),
        }
    }

    /// Draws an arrow from the user's design at `from` to a better design, and returns its position.
    fn draw_better(&mut self, from: Point, better: &Measurement) -> Point {
        let to = self.add_design(better, tr!("Better than yours"), "better");
        self.named.push(to);
        // A neighbour's button would cover this mark, and take its clicks.
        let target: Target = FrontierTarget::Design(self.chart.designs.number(better)).into();
        for hit in self.scene.hits.iter_mut().filter(|hit| hit.symbol == "unbeaten") {
            hit.focusable &= hit.target == target || hit.rect.distance(to) > GROUP_RADIUS;
        }
        if from.distance(to) > ARROW_LENGTH_MIN {
            let tip = to.toward(from, 8.0);
            self.scene.line(from, tip, Style::stroke(Color::Surface, 7.0));
            let shaft = [from, tip.toward(from, 6.0)];
            self.plot.draw_line(self.scene, &shaft, Style::stroke(Color::Blue, 2.5));
            self.scene.arrow_head(from, tip, 8.0, Style::fill(Color::Blue));
        }
        to
    }

    /// Labels a group next to its mark.
    fn name(&mut self, group: &Group, is_lowest: bool, rank: Finding<'_>) {
        let Chart { params, designs, is_detailed, .. } = *self.chart;
        let (is_sparse, narrow) = (is_sparse(self.axes), self.scene.is_narrow());
        let (user_plan, mut lines) = (plans::user_design(params), Vec::new());
        lines.extend(
            group
                .has_user
                .then(|| self.with_replicas(user_name(self.scene), user_plan.regions.len())),
        );
        if let (true, Finding::TimedOut(others)) = (group.has_user, rank) {
            lines
                .push(tr!("{count} other at this point" | "{count} others at this point" % others));
        } else if group.has_user && !is_sparse && !is_detailed {
            // The tooltip has the replicas and the leader.
            lines = vec![user_name(self.scene).to_owned()];
        } else if group.has_user && !is_sparse {
            let latencies = designs.user_design().and_then(|design| self.latencies(design));
            lines[0].push_str(&latencies.unwrap_or_default());
            lines.push(self.summary(&user_plan));
        } else if group.has_user
            && let Some(quorums) = designs.user_design().and_then(|it| self.quorums(it))
        {
            lines.push(quorums);
        } else {
            lines.extend(group.products.iter().map(|&(product, replicas)| {
                let name = translate(product.name);
                let name = if narrow { name } else { &tr!("{name} model") };
                self.with_replicas(name, replicas)
            }));
        }
        let (color, name) = match group.has_user {
            true => (Color::Blue, user_name(self.scene)),
            false => (Color::Ink, translate(group.products[0].0.name)),
        };
        let toward = match (is_sparse, group.has_user) {
            (true, true) => Point::new(10.0, -10.0),
            // The strip between the frontier and the impossible region widens to the right.
            (true, false) if is_lowest => Point::new(24.0, 10.0),
            (true, false) => Point::new(12.0, -12.0),
            (false, true) if self.shows_all => Point::new(7.0, -14.0),
            // On the horizontal axis, the names of the models need the room just above the marks.
            (false, true) if self.axes[1] == Axis::Stale => Point::new(0.0, -80.0),
            (false, true) => Point::new(0.0, -16.0),
            (false, false) => Point::new(0.0, 13.0),
        };
        let names = lines.join("\n");
        // The models move with the user's leader, so their label names its new region.
        let mut placed = names.clone();
        let mut stores = group.products.iter().map(|(it, _)| it.store).chain([user_plan.store]);
        let has_moved = user_plan.regions[0] != plans::user_design(&Default::default()).regions[0];
        if has_moved
            && !(group.has_user || is_sparse || narrow)
            && stores.all(StoreKind::has_leader)
        {
            placed = format!("{names}\n{}", self.summary(&user_plan));
        }
        let model = if group.has_user || narrow { name } else { &tr!("{name} model") };
        let wordings = [&placed, &names, &lines[0], model, name, &name.replace(' ', "\n")];
        self.label(&wordings[usize::from(placed == names)..], color, &[group.at], toward);
    }
}
