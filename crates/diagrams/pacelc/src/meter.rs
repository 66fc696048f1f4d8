//! A *meter*: one measurement on a leaf's card, as a number. A latency also has a bar.

use super::requests::{self, Tally};
use figure::Measurement;
use i18n::tr;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Point, Rect, Scene, Style, TextStyle, number};

/// The height of the bar of a latency.
const BAR_HEIGHT: f32 = 4.0;

/// The quantity that a meter shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Quantity {
    /// The share of requests that failed.
    Failed,
    /// The median latency of reads, on a bar that this latency fills.
    Latency(Time),
    /// The share of reads that were stale.
    Stale,
}

impl Quantity {
    fn measurement(self, tally: Tally) -> Measurement {
        match self {
            Self::Failed => Measurement::count(tally.failed, tally.requests),
            Self::Latency(_) => tally.typical_read(),
            Self::Stale => Measurement::count(tally.stale, tally.reads),
        }
    }

    /// Returns the wordings of the unit that follows the number, longest first.
    fn units(self, tally: Tally) -> [String; 3] {
        let Tally { requests, reads, .. } = tally;
        let fail = tr!("after a share of requests" => "fail");
        let stale = tr!("after 1 of 3" => "stale");
        let (long, medium, short) = match self {
            Self::Failed => (
                &*tr!("after 1 of 3" => "finished request fails" | "finished requests fail" % requests),
                fail,
                fail,
            ),
            Self::Stale => (
                &*tr!("after 1 of 3" => "answered read is stale" | "answered reads are stale" % reads),
                stale,
                stale,
            ),
            Self::Latency(_) if tally.median_fails => {
                let unit = tr!("after the word failed" => "(typical read)");
                (unit, unit, tr!("after the word failed" => "(median)"))
            }
            Self::Latency(_) => {
                let unit = tr!("after a duration" => "per read");
                (tr!("after a duration" => "per typical read"), unit, unit)
            }
        };
        [long, medium, short].map(str::to_owned)
    }

    /// Returns the number, or a dash if no request has been counted, and the wordings of its unit,
    /// longest first. During a partition, the longer wordings have the counts of its sides.
    pub fn texts(self, tally: Tally) -> (String, [String; 3]) {
        let sides = match self {
            Self::Failed if tally.failed > 0 => requests::Share::of_both(tally.failed_by_side),
            Self::Stale if tally.stale > 0 => requests::Share::of_both(tally.stale_by_side),
            Self::Failed | Self::Stale | Self::Latency(_) => None,
        };
        let [mut long, mut medium, short] = self.units(tally);
        if let Some([minority, majority]) = sides {
            long =
                tr!("{unit} (minority side: {minority}, majority side: {majority})", unit = long);
            medium = tr!("{unit} (minority: {minority})", unit = medium);
        }
        (self.measurement(tally).to_string(), [long, medium, short])
    }

    /// Draws the meter into `area`. The numbers of an `outdated` tally are pale. `earlier` is the
    /// median latency before the reader's last change. Returns its text, if the bar has it as a ghost.
    pub fn draw(
        self,
        area: Rect,
        tally: Tally,
        earlier: Option<Time>,
        outdated: bool,
        scene: &mut Scene,
    ) -> Option<String> {
        let count = if self == Self::Failed { tally.failed } else { tally.stale };
        let color = match self {
            _ if outdated => Color::Muted,
            Self::Latency(_) if tally.median_fails => Color::Red,
            Self::Latency(_) => Color::Ink,
            _ if count > 0 => Color::Red,
            _ => Color::Muted,
        };
        let height = if matches!(self, Self::Latency(_)) { BAR_HEIGHT } else { 0.0 };
        let [line, row] = area.rows([Share(1.0), Fixed(height)], 1.0);
        let style = TextStyle::new(if area.h < 24.0 { 13.0 } else { 15.0 }).bold().color(color);
        let (number, units) = self.texts(tally);
        let [left, right] = line.columns([Fixed(text_width(&number, style.font)), Share(1.0)], 5.0);
        scene.text_middle(Point::new(left.x, left.center().y), number, style);
        // The name shares the baseline of the larger number.
        let name = TextStyle::new(13.0);
        let y = right.center().y - 8.0 + style.font.baseline_offset() - name.font.baseline_offset();
        scene.fit_text(Rect { y, h: 16.0, ..right }, &units.each_ref().map(String::as_str), name);
        let Self::Latency(full) = self else { return None };
        draw_bar(row, tally.median_read.filter(|_| !tally.median_fails)?, earlier, full, scene)
    }
}

/// Draws a latency as a bar that `full` fills. If the `earlier` latency differs, adds its ghost and
/// returns its text.
pub fn draw_bar(
    row: Rect,
    latency: Time,
    earlier: Option<Time>,
    full: Time,
    scene: &mut Scene,
) -> Option<String> {
    let bar = |time: Time| {
        let share = (time.as_s_f64() / full.max(Time::us(1)).as_s_f64()) as f32;
        Rect { w: (row.w * share.min(1.0)).max(2.0), ..row }
    };
    scene.rect(bar(latency), 1.0, Style::fill(Color::Orange));
    let text = |time: Time| number::duration(time.as_us());
    let earlier = earlier.filter(|it| text(*it) != text(latency))?;
    scene.ghost_bar(bar(earlier));
    Some(text(earlier))
}
