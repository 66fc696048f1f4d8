//! Draws each lease as a bar in its holder's lane. A `lease` is an index into the ledger's evidence.

use super::Timeline;
use crate::params::Validator;
use crate::target::EvidenceTarget;
use crate::{lifetime, text};
use consistency::analysis::evidence::{EvidenceKind, State};
use diagram_kit::bars;
use figure::names::node::marked;
use i18n::tr;
use machine::Time;
use scene::label::{extent, try_fit};
use scene::{Color, Hit, Point, Rect, Scene, Style};

/// The width below which a part of a lease's bar is merged with its neighbour.
const SLIVER_WIDTH: f32 = 12.0;

/// The smallest distance between two marks of renewals.
const RENEWAL_SPACING: f32 = 6.0;

impl Timeline<'_> {
    /// Draws a bar that hides the line of its lane.
    fn draw_bar(scene: &mut Scene, bar: Rect, color: Color, is_dashed: bool) {
        scene.rect(bar, bars::corner_radius(bar), Style::fill(Color::Surface));
        scene.rect(bar, bars::corner_radius(bar), bars::tint(color));
        let outline = Style::stroke(color, 1.5);
        scene.rect(
            bar,
            bars::corner_radius(bar),
            if is_dashed { outline.dashed() } else { outline },
        );
    }

    /// Labels a bar with a bold title above its details, or else with the details alone.
    fn label(&self, scene: &mut Scene, bar: Rect, [titles, details]: [&[&str]; 2], ink: Color) {
        let (lines, style) = (bar.centered(bar.w, 2.0 * self.text.font.line_height()), self.text);
        let has_title = bars::label(scene, lines.row(0, 2, 0.0), titles, style.bold().color(ink));
        bars::label(scene, if has_title { lines.row(1, 2, 0.0) } else { bar }, details, style);
    }

    /// Draws a valid lease: green while its holder relies on it, and grey otherwise.
    pub(super) fn draw_lease(&self, scene: &mut Scene, row: Rect, lease: usize) {
        let (ledger, now) = (self.picture.ledger, self.picture.now);
        let evidence = &ledger.evidence[lease];
        let (holder, name) = (marked(evidence.holder), text::short_name(evidence));
        let end = evidence.end_time().unwrap_or(now);
        let Some(whole) = bars::span(&self.lanes, row, evidence.granted_at, end) else { return };
        self.draw_remaining_time(scene, row, lease);
        let parts = self.parts(lease, whole, end);
        for (index, &(bar, is_relied_on)) in parts.iter().enumerate() {
            Self::draw_bar(
                scene,
                bar,
                if is_relied_on { Color::Green } else { Color::Gray },
                false,
            );
            if !is_relied_on {
                let note = match index {
                    0 => tr!("granted, but {holder} cannot rely on it"),
                    _ => tr!("{holder} no longer relies on it"),
                };
                self.label(scene, bar, [&[&name], &[&note, tr!("lease" => "unused")]], Color::Ink);
                continue;
            }
            let detail = if self.picture.context.params.checks == Validator::Storage {
                tr!("lease with token {token}", token = evidence.epoch)
            } else {
                String::new()
            };
            let titles = match evidence.kind {
                EvidenceKind::Lock => {
                    [tr!("{holder} holds the lock"), tr!("has the lock").to_owned()]
                }
                _ => [tr!("{holder} is the leader"), tr!("leader").to_owned()],
            };
            let details = [&*detail, &name, &evidence.epoch.to_string()];
            self.label(scene, bar, [&[&titles[0], &titles[1]], &details], Color::Ink);
        }
        let is_used = parts.iter().any(|(_, is_relied_on)| *is_relied_on);
        let hit = Hit::pointer_only(EvidenceTarget::Lease(lease), text::name(evidence), whole);
        scene.add_hit(hit.symbol(if is_used { "active" } else { "made" }));
    }

    /// Marks a lease's renewals on the inner edge of its bar. The first lease also has their name,
    /// and a bracket from its last renewal to its expiry.
    pub(super) fn draw_renewals(&self, scene: &mut Scene, lease: usize) -> Option<()> {
        let (ledger, evidence) = (self.picture.ledger, &self.picture.ledger.evidence[lease]);
        let row = self.replica_row(evidence.holder)?;
        let inside =
            |at: Point, distance| at.offset(0.0, -self.outward(at.y, row.h / 2.0 + distance));
        let in_view =
            ledger.renewals.iter().rev().take_while(|(at, _)| at.as_us() >= self.lanes.from_us);
        let own = in_view.filter(|(_, renewed)| *renewed == lease);
        let mut marks: Vec<_> =
            own.filter_map(|(at, _)| self.point(evidence.holder, *at)).collect();
        marks.reverse();
        marks.dedup_by(|next, kept| next.x - kept.x < RENEWAL_SPACING);
        for at in &marks {
            let notch = inside(*at, 1.0);
            scene.line(
                notch.offset(0.0, -2.0),
                notch.offset(0.0, 3.0),
                Style::stroke(Color::Ink, 1.5),
            );
        }
        let first = *marks.first().filter(|_| lease == 0 && evidence.kind == EvidenceKind::Lock)?;
        let last = self.point(evidence.holder, evidence.renewed)?;
        let label = |scene: &mut Scene, from: Point, to: Point, text: &str| {
            let (at, style) = (inside(from.lerp(to, 0.5), 18.0), self.text.muted().middle());
            let rect = extent(at, text, style);
            let is_clear = !self.taken.iter().any(|it| it.overlaps(rect));
            (is_clear && rect.w < to.x - from.x + 20.0)
                .then(|| try_fit(scene, scene.bounds(), at, &[text], style))?
        };
        let run_end = marks.iter().rfind(|it| it.x - first.x < row.w / 5.0)?;
        label(scene, first, *run_end, tr!("renewals"));
        let (ended, _) = evidence.ends.filter(|(_, state)| *state == State::Expired)?;
        let end = self.point(evidence.holder, ended)?;
        let length = scene::number::duration((ended - evidence.renewed).as_us());
        label(scene, last, end, &tr!("{length} without renewal"))
            .or_else(|| label(scene, last, end, &length))?;
        let corners = [inside(last, 3.0), inside(last, 8.0), inside(end, 8.0), inside(end, 3.0)];
        scene.path().polyline(corners).draw(Style::stroke(Color::Muted, 1.25));
        Some(())
    }

    /// Divides the bar of a lease that is valid until `end`. Each part has a flag that is true if
    /// the holder relied on the lease.
    fn parts(&self, lease: usize, whole: Rect, end: Time) -> Vec<(Rect, bool)> {
        let reliances = self.picture.ledger.reliances.iter().filter(|it| it.evidence == lease);
        let (mut parts, mut rest) = (Vec::new(), whole);
        let mut take_until = |x: f32, is_relied_on: bool| {
            let width = if whole.right() - x < SLIVER_WIDTH { rest.w } else { x - rest.x };
            let is_all = width >= whole.w;
            if width >= SLIVER_WIDTH || is_all || (is_relied_on && width > 0.0) {
                let (part, remainder) = rest.split_left(width);
                parts.push((part, is_relied_on));
                rest = remainder;
            }
        };
        let spans =
            reliances.filter_map(|it| bars::span(&self.lanes, whole, it.from, it.until.min(end)));
        for span in spans {
            if span.x - whole.x >= SLIVER_WIDTH {
                take_until(span.x, false);
            }
            take_until(span.right(), true);
        }
        take_until(whole.right(), false);
        parts
    }

    /// Outlines the time for which a lease lasts without another renewal, until the run has had a
    /// late or rejected action.
    fn draw_remaining_time(&self, scene: &mut Scene, row: Rect, lease: usize) {
        let (picture, ledger) = (self.picture, self.picture.ledger);
        let evidence = &ledger.evidence[lease];
        let has_result = !ledger.refused.is_empty() || ledger.late_actions().next().is_some();
        let expiry = evidence.renewed + lifetime::real_duration(picture.context.params);
        if evidence.kind == EvidenceKind::Lock
            && evidence.ends.is_none()
            && !has_result
            && let Some(bar) = bars::span(&self.lanes, row, picture.now, expiry)
        {
            let outline = Style::stroke(Color::Green, 1.25).dashed().filled(Color::Surface);
            scene.rect(bar, bars::corner_radius(bar), outline);
            bars::label(
                scene,
                bar,
                &[tr!("time left on the lease"), tr!("time left")],
                self.text.muted(),
            );
        }
    }

    /// Draws the period in which a holder relied on a lease that had ended.
    pub(super) fn draw_overrun(&self, scene: &mut Scene, row: Rect, lease: usize) {
        let (ledger, now) = (self.picture.ledger, self.picture.now);
        let evidence = &ledger.evidence[lease];
        if let Some((ended, state)) = evidence.ends
            && let Some(last) = ledger.reliances.iter().rfind(|it| it.evidence == lease)
            && let Some(bar) = bars::span(&self.lanes, row, ended, last.until.min(now))
        {
            Self::draw_bar(scene, bar, Color::Red, true);
            let name = text::state_name(state);
            let title =
                if state == State::Expired { tr!("lease expired") } else { tr!("term is over") };
            let unaware = tr!("but {holder} is unaware", holder = marked(evidence.holder));
            self.label(
                scene,
                bar,
                [&[title, name], &[&unaware, tr!("lease holder" => "unaware")]],
                Color::Red,
            );
            let label = text::name_in_state(evidence, state);
            let hit = Hit::pointer_only(EvidenceTarget::Lease(lease), label, bar);
            scene.add_hit(hit.symbol(text::state_symbol(state)));
        }
    }
}
