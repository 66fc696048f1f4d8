//! The direction of time, and the sizes that all panels of a sequence share.

use super::run_lanes::RunLanes;
use super::{MARGIN, TITLE};
use crate::sketch::log_row::LogRow;
use figure::sketch::{Log, Sheet, Value};
use scene::metrics::{text_width, wrap};
use scene::{Point, TEXT, TextStyle};

/// The style of an actor's name and of a value.
pub const NAME: TextStyle = TEXT.bold().middle();

/// The width below which time runs downwards.
const UPRIGHT_BELOW: f32 = 480.0;
/// The largest width of a name.
const NAME_WIDTH_MAX: f32 = 104.0;
/// The distance between level lanes that leaves room for labels, and the one that fits only names.
const PITCH_LABELLED: f32 = 44.0;
const PITCH_MIN: f32 = 17.0;
/// The smallest useful length of upright lanes.
const LENGTH_MIN: f32 = 90.0;
/// The space outside the first and the last level lane.
const LEVEL_MARGIN: f32 = 39.0;
/// The largest number of messages in a run that is not busy.
const FEW_MESSAGES: usize = 12;
/// The radius of a value's circle.
const RADIUS: f32 = 12.0;
const TWO_LINE_RADIUS: f32 = 19.0;
/// The extra space between two rows, without which their lanes would look like those of one row.
const ROW_GAP: f32 = 28.0;

/// The geometry of a panel.
#[derive(Clone, Copy, PartialEq)]
pub struct Grid {
    /// True if time runs downwards.
    pub is_upright: bool,
    /// The height of a run's title.
    pub title: f32,
    /// The length of the area with the names, which comes before the lanes.
    pub header: f32,
    /// The number of lines over which the names of upright lanes are staggered. It is 1 if the
    /// names are wrapped instead.
    pub name_lines: usize,
    /// The largest length of the lanes.
    pub length: f32,
    /// The distance between two lanes.
    pub pitch: f32,
    /// The extra space between two rows.
    pub row_gap: f32,
    /// The height into which all rows should fit, even if that needs tight spacing.
    pub height_max: f32,
    margin: f32,
    gaps: f32,
    runs: f32,
}

impl Grid {
    /// Returns the grid for a width, if the height is free.
    pub fn new(sheet: &Sheet, lanes_of_runs: &[RunLanes], width: f32) -> Self {
        let (mut title, mut name, mut lanes) = (0.0_f32, 0.0_f32, 2.0_f32);
        for ((text, sketch), run_lanes) in sheet.runs.iter().zip(lanes_of_runs) {
            if !text.is_empty() {
                title = title.max(TITLE.font.wrapped_height(text, width - 2.0 * MARGIN) + 6.0);
            }
            let names =
                run_lanes.lanes.iter().map(|it| text_width(&sketch.actors[*it].name, NAME.font));
            name = names.fold(name, f32::max).min(NAME_WIDTH_MAX);
            lanes = lanes.max(run_lanes.lanes.len() as f32);
        }
        let (gaps, runs, header) = (lanes - 1.0, lanes_of_runs.len() as f32, name + 14.0);
        let is_busy = sheet.runs.iter().any(|(_, sketch)| sketch.messages.len() > FEW_MESSAGES);
        let has_requests = sheet.runs.iter().any(|(_, sketch)| !sketch.requests.is_empty());
        // Rounds in which every node sends to every other need room for more labels.
        let pitch_max = if is_busy && !has_requests { 124.0 } else { 72.0 };
        let level = Self {
            is_upright: false,
            title,
            header,
            name_lines: 1,
            length: width - header - 4.0,
            pitch: (280.0 / gaps / runs).max(if runs > 1.0 { 56.0 } else { 64.0 }).min(pitch_max),
            row_gap: ROW_GAP,
            height_max: f32::MAX,
            margin: LEVEL_MARGIN,
            gaps,
            runs,
        };
        if width >= UPRIGHT_BELOW {
            return level;
        }
        let upright = Self { is_upright: true, length: f32::MAX, ..level };
        let pitch = width / lanes;
        if let Some(lines) = wrapped_name_lines(sheet, lanes_of_runs, pitch - 3.0) {
            let header = lines as f32 * NAME.font.line_height() + 8.0;
            return Self { header, pitch, margin: pitch / 2.0, ..upright };
        }
        let margin = (width / lanes / 2.0).max(name / 2.0 + 3.0).min(width / 4.0);
        let pitch = (width - 2.0 * margin) / gaps;
        let lines = ((name + 5.0) / pitch).ceil().min(4.0);
        let (header, name_lines) = (lines * NAME.font.line_height() + 8.0, lines as usize);
        Self { header, name_lines, pitch, margin, ..upright }
    }

    /// Returns the grid that fits as many of `rows` as possible into a height, if one row fits.
    pub fn within(mut self, height: f32, rows: usize) -> Option<Self> {
        self.row_gap = 0.0;
        if self.is_upright {
            let length = height / self.runs - self.title - self.header;
            return (length >= LENGTH_MIN).then_some(Self { length, ..self });
        }
        let with_rows = |count: usize| {
            let breadth = height / count as f32 / self.runs - self.title;
            let margin = (0.7 * breadth / (self.gaps + 1.4)).min(self.margin);
            Self { margin, pitch: ((breadth - 2.0 * margin) / self.gaps).min(self.pitch), ..self }
        };
        let several = (2..=rows).rev().map(with_rows).find(|it| it.pitch >= PITCH_LABELLED);
        several.or_else(|| Some(with_rows(1)).filter(|it| it.pitch >= PITCH_MIN))
    }

    /// Returns true if the columns get only the room that their symbols need.
    pub fn is_tight(&self) -> bool {
        self.height_max < f32::MAX
    }

    /// Returns the position of a lane.
    pub fn y(&self, lane: usize) -> f32 {
        self.margin + self.pitch * lane as f32
    }

    /// Returns the size of a panel across its lanes.
    pub fn breadth(&self) -> f32 {
        2.0 * self.margin + self.gaps * self.pitch
    }

    /// Returns the height of a panel with its title, if its lanes have this length.
    pub fn panel_height(&self, length: f32) -> f32 {
        self.title + if self.is_upright { self.header + length } else { self.breadth() }
    }

    /// Returns the height of a row, if its lanes have this length.
    pub fn row_height(&self, length: f32) -> f32 {
        self.runs * self.panel_height(length)
    }

    /// Converts a point or a size between the axes of the scene and those of a panel.
    pub fn turn(&self, point: Point) -> Point {
        if self.is_upright { Point::new(point.y, point.x) } else { point }
    }

    /// Lays out a log on a lane. It has several lines if it is too wide for an upright lane.
    pub fn log<'a>(&self, log: &'a Log) -> LogRow<'a> {
        if self.is_upright {
            LogRow::new(log, (2.0 * self.margin).min(self.pitch) - 4.0, f32::MAX)
        } else {
            LogRow::new(log, f32::MAX, (self.pitch - 4.0).min(2.0 * self.margin))
        }
    }

    /// Returns half the size of a value's circle, and the lines in it. It has none if the text does
    /// not fit, even on two lines. A key is never left out, because it tells the registers apart.
    pub fn disc(&self, value: &Value) -> (Point, Vec<String>) {
        let radius = RADIUS.min(self.pitch / 2.0);
        let half_width_max = if self.is_upright { self.margin.min(self.pitch / 2.0) } else { 80.0 };
        let half_width = |text: &str| text_width(text, NAME.font) / 2.0 + 5.0;
        let (mut half, mut lines) = (Point::new(radius, radius), Vec::new());
        let text = &value.text;
        if !text.is_empty() && half_width(text) <= half_width_max {
            half.x = half_width(text).max(radius);
            lines.push(text.clone());
        } else if let Some(at) = text.find('=').or(text.find(' ')).filter(|_| self.is_upright) {
            let parts = [text[..=at].trim_end(), &text[at + 1..]];
            let width = half_width(parts[0]).max(half_width(parts[1])) + 3.0;
            if width <= half_width_max {
                half = Point::new(width.max(TWO_LINE_RADIUS), TWO_LINE_RADIUS);
                lines = parts.map(str::to_owned).to_vec();
            }
        }
        (self.turn(half), lines)
    }
}

/// Returns the number of lines of the longest name at a width, if every word of every name fits.
fn wrapped_name_lines(sheet: &Sheet, lanes_of_runs: &[RunLanes], width: f32) -> Option<usize> {
    let mut lines = 1;
    for ((_, sketch), run_lanes) in sheet.runs.iter().zip(lanes_of_runs) {
        for name in run_lanes.lanes.iter().map(|it| &sketch.actors[*it].name) {
            if name.split(' ').any(|word| text_width(word, NAME.font) > width) {
                return None;
            }
            lines = lines.max(wrap(name, NAME.font, width).len());
        }
    }
    Some(lines)
}
