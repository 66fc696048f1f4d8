//! Marks and names single designs: the user's, its predecessor, a better one, and the models of
//! real systems.
//!
//! The models use the user's regions, so several often have the same result. They then form a
//! *group* with one mark. A wide chart names the groups in its margin, where they cover no dot.

use super::{Canvas, Chart, NOT_LINEARIZABLE, POINTER, PREVIOUS, PRODUCT, UNBEATEN, USER};
use crate::frontier::measurement::Measurement;
use crate::frontier::params::Axis;
use crate::frontier::plans::{self, Product};
use crate::frontier::target::FrontierTarget;
use scene::chart::format_short;
use scene::{Point, Rect, Shape, Style, TextStyle, Token};

/// The distance up to which two designs share a mark.
const GROUP_RADIUS: f32 = 12.0;
/// The distance between two designs above which an arrow fits between them.
const ARROW_LENGTH_MIN: f32 = 30.0;
/// The plot widths from which a better design has each of its three longest labels.
const PLOT_WIDTHS: [f32; 3] = [580.0, 400.0, 320.0];
const TEXT: TextStyle = TextStyle::new(13.0);
const LINE_HEIGHT: f32 = 17.0;
const GROUP_GAP: f32 = 14.0;

/// Designs that share a mark.
struct Group {
    at: Point,
    /// The lines about the user's design, if it is in the group.
    user: Vec<String>,
    products: Vec<&'static Product>,
}

impl Group {
    /// Returns the height of the group's text in the margin, with its gaps.
    fn height(&self) -> f32 {
        let has_heading = !self.products.is_empty();
        (self.user.len() + usize::from(has_heading) + self.products.len()) as f32 * LINE_HEIGHT
            + 1.5 * GROUP_GAP
    }
}

impl Canvas<'_> {
    /// Draws the single designs. The groups are named in `margin`, unless it has no width.
    pub(super) fn draw_named_designs(&mut self, margin: Rect) {
        let Chart { designs, user_values, is_detailed, .. } = *self.chart;
        let previous = designs.previous().filter(|design| design.is_plottable(self.axes));
        let previous =
            previous.map(|design| self.add_design(design, "Previous design", "previous"));
        let user = user_values[0].zip(user_values[1]).map(|(x, y)| self.point([x, y]));
        let mut groups = self.groups(user);
        let better = designs.better(self.axes).filter(|_| !is_detailed);
        if let Some((at, better)) = user.zip(better) {
            self.draw_better(at, better);
        }
        // Of two groups at one height, the right one comes later, so that their lines do not cross.
        machine::sort_by_key(&mut groups, |it| (it.at.y + 0.15 * it.at.x) as u32);
        // A line from the left part of the plot to the margin would cross other labels.
        let margin_start = self.plot.point(0.3, 0.0).x;
        let (in_margin, in_plot): (Vec<&Group>, Vec<&Group>) =
            groups.iter().partition(|group| margin.w > 0.0 && group.at.x > margin_start);
        if margin.w > 0.0 {
            self.name_in_margin(&in_margin, margin);
        }
        for (index, group) in in_plot.into_iter().rev().enumerate() {
            self.name_in_plot(group, index == 0);
        }
        if let Some(at) = previous {
            self.label(&["Previous design", "Before"], Token::Blue, &[at], Point::new(-14.0, -8.0));
            self.scene.mark(at, Shape::Diamond, 11.0, PREVIOUS);
        }
        for group in &groups {
            match group.user.is_empty() {
                true => self.scene.mark(group.at, Shape::Triangle, 7.0, PRODUCT),
                false => self.scene.mark(group.at, Shape::Diamond, 11.0, USER),
            }
        }
        if user.is_none() && designs.user_design().is_some() {
            let (text, at) = ("Too few data\nto place the design", self.plot.point(0.5, 0.7));
            self.label(&[text], Token::Blue, &[at], Point::new(0.0, 1.0));
        }
    }

    /// Makes the models and the user's design at `user` selectable, and returns their groups.
    fn groups(&mut self, user: Option<Point>) -> Vec<Group> {
        let Chart { params, designs, .. } = *self.chart;
        let mut groups = Vec::new();
        if let Some(at) = user {
            let (plan, sites) = (plans::user_design(params), params.texts.sites());
            let name = if self.scene.print { "This design" } else { "Your design" };
            let mut lines = vec![name.to_owned()];
            lines.extend(designs.user_design().and_then(|design| self.latencies(design)));
            lines.push(match plan.store.has_leader() {
                true => format!("leader in {}", sites.region_name(sites.leader)),
                false => plan.store.label().to_owned(),
            });
            groups.push(Group { at, user: lines, products: Vec::new() });
        }
        // The green dots leave the main picture no room for the models.
        let has_room = self.chart.is_detailed || !self.shows_all;
        let has_only_times = self.axes.iter().all(|axis| axis.is_time());
        for (product, design) in designs.products() {
            if has_room && self.is_visible(design) && (has_only_times || !product.models_only_times)
            {
                let name = format!("A design like {} ({})", product.name, product.source);
                let at = self.add_design(design, &name, "named");
                match groups.iter_mut().find(|group| group.at.distance(at) <= GROUP_RADIUS) {
                    Some(group) => group.products.push(product),
                    None => groups.push(Group { at, user: Vec::new(), products: vec![product] }),
                }
            }
        }
        match (user, designs.user_design()) {
            (Some(_), Some(design)) => _ = self.add_design(design, "Your design", "yours"),
            (Some(at), None) => {
                let (label, rect) = ("Your design, in the main run", Rect::around(at, 9.0, 9.0));
                self.add_hit(FrontierTarget::UserDesign, label, rect, "yours");
            }
            (None, _) => {}
        }
        groups
    }

    /// Returns the latencies of a design as a line of text, if both axes show latencies.
    fn latencies(&self, design: &Measurement) -> Option<String> {
        let text = |axis| {
            let qualifier = if design.is_lower_bound(axis) { "≥ " } else { "" };
            Some(format!("{qualifier}{}", format_short(design.value_or_bound(axis)?)))
        };
        let (read, write) = (text(Axis::Read)?, text(Axis::Write)?);
        let has_latencies = self.axes.iter().all(|axis| axis.is_latency());
        has_latencies.then(|| format!("read {read} ms, write {write} ms"))
    }

    /// Draws an arrow from the user's design at `from` to a better design, and explains the change.
    fn draw_better(&mut self, from: Point, better: &Measurement) {
        let to = self.add_design(better, "Better than yours", "better");
        if from.distance(to) > ARROW_LENGTH_MIN {
            let tip = to.toward(from, 8.0);
            self.scene.line(from, tip, Style::stroke(Token::Surface, 7.0));
            let shaft = [from, tip.toward(from, 6.0)];
            self.plot.draw_line(self.scene, &shaft, Style::stroke(Token::Blue, 2.5));
            self.scene.arrow_head(from, tip, 8.0, Style::fill(Token::Blue));
        }
        let params = self.chart.params;
        let advice = better.plan.advice(&plans::user_design(params), &params.texts.sites().matrix);
        let latencies = self.latencies(better).map(|line| line + "\n").unwrap_or_default();
        let full = format!("A better design\n{latencies}{advice}");
        let last_step = advice.lines().next_back().unwrap_or_default();
        let brief = format!("A better design\n{latencies}{last_step}");
        let step = format!("A better design\n{last_step}");
        let wordings = [&full, &brief, &step, "A better design", "Better"];
        let skipped = PLOT_WIDTHS.iter().filter(|width| self.plot.rect.w < **width).count();
        self.label(&wordings[skipped..], Token::Ink, &[to], Point::new(-14.0, 0.0));
        self.scene.circle(to, 6.5, UNBEATEN);
    }

    fn name_in_plot(&mut self, group: &Group, is_lowest: bool) {
        let narrow = self.scene.is_narrow();
        let products = group.products.iter().map(|Product { name, source, .. }| match narrow {
            true => format!("like {name}"),
            false => format!("like {name}\n({source})"),
        });
        let lines: Vec<String> = group.user.iter().take(1).cloned().chain(products).collect();
        let token = if group.user.is_empty() { Token::Ink } else { Token::Blue };
        let toward = match self.axes.iter().any(|axis| axis.is_time()) {
            true if group.user.is_empty() => Point::new(0.0, 16.0),
            true => Point::new(-16.0, -6.0),
            false if is_lowest => Point::new(16.0, 6.0),
            false => Point::new(12.0, -12.0),
        };
        let first_name = group.user.first().map_or_else(|| group.products[0].name, String::as_str);
        let shortest = first_name.replace(' ', "\n");
        self.label(
            &[&lines.join("\n"), &lines[0], first_name, &shortest],
            token,
            &[group.at],
            toward,
        );
    }

    /// Names the groups from top to bottom, and joins each to its mark.
    fn name_in_margin(&mut self, groups: &[&Group], margin: Rect) {
        let mut line = Rect::new(margin.x - 6.0, margin.y + 8.0, margin.w + 2.0, LINE_HEIGHT);
        if self.shows_all {
            self.scene.circle(Point::new(line.x + 4.0, line.center().y), 4.0, NOT_LINEARIZABLE);
            self.scene.fit_text(line.split_left(14.0).1, &["Reads can be stale"], TEXT);
            line.y += LINE_HEIGHT + GROUP_GAP;
        }
        // Lines to the lowest part of the margin would cross the label of the impossible region.
        let bottom = self.plot.point(0.0, 0.12).y;
        let mut remaining: f32 = groups.iter().map(|group| group.height()).sum();
        for group in groups {
            // A group starts above its mark, but must leave room for the groups after it.
            line.y = (group.at.y - 3.0 * LINE_HEIGHT)
                .max(self.plot.rect.y)
                .min(bottom - remaining)
                .max(line.y);
            remaining -= group.height();
            // The line leads to the first name.
            let first_name =
                line.center().y + if group.user.is_empty() { LINE_HEIGHT } else { 0.0 };
            let pointer =
                if group.user.is_empty() { POINTER } else { Style::stroke(Token::Blue, 1.0) };
            self.plot.draw_line(
                self.scene,
                &[group.at, Point::new(line.x - 4.0, first_name)],
                pointer,
            );
            for (index, text) in group.user.iter().enumerate() {
                let style =
                    if index == 0 { TextStyle::new(15.0).bold().token(Token::Blue) } else { TEXT };
                self.scene.fit_text(line, &[text], style);
                line.y += LINE_HEIGHT;
            }
            if !group.products.is_empty() {
                line.y += if group.user.is_empty() { 0.0 } else { GROUP_GAP / 2.0 };
                let heading = match group.user.is_empty() {
                    true => ["Model in the same regions:", "Model:"],
                    false => ["Models with a similar result:", "Similar models:"],
                };
                self.scene.fit_text(line, &heading, TEXT.muted());
                line.y += LINE_HEIGHT;
            }
            for Product { name, source, .. } in &group.products {
                let name = self.scene.fit_text(line, &[name], TEXT.bold());
                let rest = line.split_left(name.w + 5.0).1;
                self.scene.fit_text(rest, &[&format!("({source})")], TEXT.muted());
                line.y += LINE_HEIGHT;
            }
            line.y += GROUP_GAP;
        }
    }
}
