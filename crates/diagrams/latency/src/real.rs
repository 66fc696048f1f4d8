//! Draws the latencies of real servers as points on the bars of the tab "All levels".
//!
//! `cargo xtask test --real` measures them, and `crates/base/database-format/src/record.rs` describes its record.

use super::bars::{Bar, Scale};
use super::costs::Strategy;
use super::params::Params;
use super::target::LatencyTarget;
use i18n::tr;
use machine::{Ratio, Time};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, number};
use store_kit::geography::Regions;

/// The whole record. Only constants use it, so the module does not contain it.
const RECORD: &[u8] = include_bytes!("../../../../static/real-clusters.tsv");
/// The rows `product` and `latency` of the record.
const ROWS: &str = {
    const BYTES: [u8; copy_rows(&mut [])] = {
        let mut bytes = [0; _];
        copy_rows(&mut bytes);
        bytes
    };
    match str::from_utf8(&BYTES) {
        Ok(rows) => rows,
        Err(_) => panic!("the record is not UTF-8"),
    }
};
const RADIUS: f32 = 3.5;
/// The distance of a point from the middle of its bar, where the bar's value is.
const OFFSET: f32 = 11.0;
const LINE_HEIGHT: f32 = 16.0;

/// Copies as much of [`ROWS`] as fits, and returns their whole length.
const fn copy_rows(output: &mut [u8]) -> usize {
    let (mut rest, mut length, mut is_used) = (RECORD, 0, false);
    while let [byte, tail @ ..] = rest {
        if *byte == b'\n' {
            is_used = matches!(tail, [b'p', b'r', b'o', ..] | [b'l', b'a', b't', ..]);
        }
        if is_used {
            if length < output.len() {
                output[length] = *byte;
            }
            length += 1;
        }
        rest = tail;
    }
    length
}

/// The shortest latency of one kind of request to real servers, from the reader's region.
pub struct Measurement {
    /// The product's name and version.
    pub product: String,
    /// True for the record's first product, whose points are filled.
    is_first_product: bool,
    /// The strategy that corresponds to the request.
    pub strategy: Strategy,
    /// The latency.
    pub latency: Time,
}

impl Measurement {
    /// Returns the product, the request and the method in words.
    fn label(&self) -> String {
        tr!(
            "Real {product}, {request}, minimum with emulated delays",
            product = self.product,
            request = self.strategy.label()
        )
    }
}

/// Returns the measurements, or none if the placement or the network is not the measured one.
pub fn measurements(params: &Params) -> Vec<Measurement> {
    let mut found: Vec<Measurement> = Vec::new();
    let Some(region) = measured_region(params) else { return found };
    let mut product = String::new();
    for line in ROWS.lines() {
        match line.split('\t').collect::<Vec<_>>()[..] {
            ["product", _, name, version, _] => {
                product = tr!("verbatim data" => "{name} {version}");
            }
            ["latency", _, id, a, b, c] => {
                let strategy = Strategy::all().find(|it| it.id() == id);
                // Settings that differ only in their reads repeat the same write.
                if let (Some(strategy), Ok(ms)) = (strategy, [a, b, c][region].parse())
                    && !found.iter().any(|it| it.product == product && it.strategy == strategy)
                {
                    let is_first_product = found.first().is_none_or(|it| it.product == product);
                    let (product, latency) = (product.clone(), Time::ms(ms));
                    found.push(Measurement { product, is_first_product, strategy, latency });
                }
            }
            _ => {}
        }
    }
    found
}

/// Returns the index of the reader's region among the measured ones, which are the default regions.
fn measured_region(params: &Params) -> Option<usize> {
    let (regions, settings) = (Regions::default(), &params.values);
    let (measured, sites) = (regions.sites(), params.texts.sites());
    let leader = measured.servers[measured.leader];
    let has_same_replica = |region: &usize| {
        sites.servers.contains(region)
            && sites.one_way(leader, *region) == measured.one_way(leader, *region)
    };
    let is_measured = sites.matrix == measured.matrix
        && sites.servers.len() == measured.servers.len()
        && sites.servers[sites.leader] == leader
        && measured.servers.iter().all(has_same_replica)
        && [settings.jitter, settings.network.loss] == [Ratio::ZERO; 2]
        && !settings.clients_move;
    measured.servers.iter().position(|region| is_measured && *region == sites.own_region())
}

/// Draws the points of the strategies of `bars`, whose row has its middle at `y`.
pub fn draw_points(all: &[Measurement], bars: &[Bar], scale: &Scale, y: f32, scene: &mut Scene) {
    for (index, point) in all.iter().enumerate() {
        if bars.iter().any(|bar| bar.strategy == point.strategy) {
            let offset = if point.is_first_product { -OFFSET } else { OFFSET };
            let at = Point::new(scale.x(point.latency), y + offset);
            draw_point(at, point.is_first_product, scene);
            let (label, value) = (point.label(), number::duration(point.latency.as_us()));
            let rect = Rect::around(at, RADIUS + 1.0, RADIUS + 1.0);
            let hit = Hit::pointer_only(LatencyTarget::Real(index), tr!("{label}: {value}"), rect);
            scene.add_hit(hit.symbol("real"));
        }
    }
}

fn draw_point(at: Point, is_filled: bool, scene: &mut Scene) {
    scene.circle(at, RADIUS, Style::fill(if is_filled { Color::Blue } else { Color::Surface }));
    scene.circle(at, RADIUS, Style::stroke(Color::Blue, 1.5));
}

/// Returns the height of the key to the points.
pub fn key_height(all: &[Measurement], is_narrow: bool) -> f32 {
    match all {
        [] => 0.0,
        _ if is_narrow => 2.0 * LINE_HEIGHT,
        _ => LINE_HEIGHT,
    }
}

/// Draws the key: the method, and then the point of each product.
pub fn draw_key(all: &[Measurement], area: Rect, scene: &mut Scene) {
    if all.is_empty() {
        return;
    }
    let (style, line) = (TextStyle::new(12.0).muted(), Rect { h: LINE_HEIGHT, ..area });
    let method =
        [tr!("Minimum on real servers, with emulated delays:"), tr!("With emulated delays:")];
    let end = scene.fit_text(line, &method, style).right();
    let mut x = if area.h > 1.5 * LINE_HEIGHT { area.x } else { end + 10.0 };
    for points in all.chunk_by(|a, b| a.is_first_product == b.is_first_product) {
        let width = (area.right() - x - 13.0).max(0.0);
        let room = Rect::new(x + 13.0, area.bottom() - LINE_HEIGHT, width, LINE_HEIGHT);
        draw_point(Point::new(x + 4.0, room.center().y), points[0].is_first_product, scene);
        x = scene.fit_text(room, &[&points[0].product], style).right() + 12.0;
    }
}
