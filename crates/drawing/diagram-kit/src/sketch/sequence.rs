//! The view `sequence`: any sketch as a space-time diagram that keeps the order of events. Only a
//! short run that compares durations also keeps their scale.
//!
//! Each actor has a *lane*, and each time at which something happens has a *column*. Columns that do
//! not fit side by side continue in another *row*. A *panel* is one run in one row, and a *page* is
//! the rows that are visible together. A long run is laid out in *parts*, when they are needed.
//!
//! Inside a panel, x is the direction of time and y the direction across the lanes. The painter
//! swaps them if time runs downwards.

mod arrows;
mod barriers;
mod columns;
mod cuts;
mod grid;
mod labels;
mod paint;
mod panel;
mod plan;
mod reserve;
mod run_lanes;
mod scale;
pub mod styles;
mod waits;

use super::{LABEL, MARGIN, TITLE};
use columns::Columns;
use figure::sketch::{Medium, PRINT_HEIGHT_MAX, Sheet};
use grid::Grid;
use i18n::tr;
use machine::Time;
use paint::Painter;
use plan::{Plan, Row};
use run_lanes::RunLanes;
use scene::{Point, Rect, Scene, TEXT};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

/// The largest width of a sequence.
const WIDTH_MAX: f32 = 1_100.0;
/// The largest height at which a live figure shows a run whole.
const HEIGHT_MAX: f32 = 1_700.0;
/// The height of a page of a longer run, if time runs downwards.
const UPRIGHT_PAGE_HEIGHT: f32 = 560.0;
/// The height of the note that a page is only a part of the run.
const NOTE_HEIGHT: f32 = 18.0;
/// The number of plans that a sheet keeps.
const PLANS_MAX: usize = 6;

/// The events of a sheet, and its latest plans. No plan depends on the playhead.
struct Layouts {
    lanes_of_runs: Vec<RunLanes>,
    columns: Columns,
    plans: RefCell<Vec<Rc<Plan>>>,
}

impl Layouts {
    fn of(sheet: &Sheet) -> &Self {
        let layouts = sheet.layouts.get_or_init(|| {
            let lanes_of_runs: Vec<_> =
                (0..sheet.runs.len()).map(|run| RunLanes::new(sheet, run)).collect();
            let columns = Columns::new(sheet, &lanes_of_runs);
            Box::new(Self { lanes_of_runs, columns, plans: RefCell::default() })
        });
        layouts.downcast_ref().expect("only this view stores layouts")
    }

    fn plan(&self, sheet: &Sheet, grid: Grid, part: Range<usize>) -> Rc<Plan> {
        let mut plans = self.plans.borrow_mut();
        let known = plans.iter().position(|it| it.grid == grid && it.part == part);
        let plan = match known {
            Some(index) => plans.remove(index),
            None => Rc::new(Plan::new(sheet, self, grid, part)),
        };
        plans.insert(0, Rc::clone(&plan));
        plans.truncate(PLANS_MAX);
        plan
    }

    /// Returns the plan of the whole run up to its rest, unless that is too long for a medium.
    fn whole_plan(&self, sheet: &Sheet, width: f32, medium: Medium) -> Option<Rc<Plan>> {
        let grid = Grid::new(sheet, &self.lanes_of_runs, width);
        Some(self.plan(sheet, grid, self.columns.whole(medium)?))
    }

    /// Returns the plan of a part for an area, unless the area is too low for the lanes.
    fn fitted_plan(&self, sheet: &Sheet, area: Rect, part: Range<usize>) -> Option<Rc<Plan>> {
        let grid = Grid::new(sheet, &self.lanes_of_runs, area.w);
        if part.start > 0 {
            return Some(self.plan(sheet, grid.within(area.h - NOTE_HEIGHT, 1)?, part));
        }
        let natural = self.plan(sheet, grid, part.clone());
        if natural.height() <= area.h + 0.5 {
            return Some(natural);
        }
        let mut tight = grid.within(area.h, natural.rows.len())?;
        tight.height_max = area.h + 0.5;
        let tight = self.plan(sheet, tight, part.clone());
        if tight.height() <= area.h + 0.5 && tight.has_all_labels() {
            return Some(tight);
        }
        Some(self.plan(sheet, grid.within(area.h - NOTE_HEIGHT, natural.rows.len())?, part))
    }
}

/// Returns the height that a sheet needs at a width.
pub fn height(sheet: &Sheet, width: f32, medium: Medium) -> f32 {
    let (layouts, width) = (Layouts::of(sheet), width.min(WIDTH_MAX));
    let grid = Grid::new(sheet, &layouts.lanes_of_runs, width);
    let whole = layouts.whole_plan(sheet, width, medium).map(|plan| plan.height());
    let limit = if medium == Medium::Print { PRINT_HEIGHT_MAX } else { HEIGHT_MAX };
    let page = grid.row_height(UPRIGHT_PAGE_HEIGHT / sheet.runs.len() as f32) + NOTE_HEIGHT;
    whole.filter(|height| *height <= limit).unwrap_or(page)
}

/// Draws the page of a sheet that has the playhead.
pub fn draw(sheet: &Sheet, playhead: Time, scene: &mut Scene) {
    let (layouts, now) = (Layouts::of(sheet), playhead.min(sheet.end()));
    let mut area = scene.bounds().centered(scene.width.min(WIDTH_MAX), scene.height);
    let column = layouts.columns.latest(now);
    let whole = scene.print.then(|| layouts.whole_plan(sheet, area.w, Medium::Print)).flatten();
    let whole = whole.filter(|plan| plan.part.contains(&column) && plan.height() <= area.h + 0.5);
    let fitted = || layouts.fitted_plan(sheet, area, layouts.columns.part(column));
    let Some(plan) = whole.or_else(fitted) else {
        scene.is_excerpt = true;
        scene.fit_text(area, &[tr!("This sequence needs a taller figure.")], LABEL);
        return;
    };
    let (grid, mut page) = (&plan.grid, &plan.rows[..]);
    if plan.part.start > 0 || plan.height() > area.h + 0.5 {
        let (note, rest) = area.split_top(NOTE_HEIGHT);
        (area, page) = (rest, plan.page(column, rest.h));
        scene.is_excerpt = plan.part.start > 0 || page.len() < plan.rows.len();
        scene.fit_text(note, &[&page_note(sheet, page, playhead)], LABEL);
    }
    let height = plan::height(grid, page);
    let mut y = area.y + if grid.is_upright { 0.0 } else { (area.h - height).max(0.0) / 2.0 };
    for (index, row) in page.iter().enumerate() {
        if index > 0 && grid.row_gap > 0.0 {
            let at = Point::new(area.x + MARGIN, y - grid.row_gap / 4.0);
            scene.text_middle(at, tr!("(continued)"), TEXT.muted());
        }
        for (run, panel) in row.panels.iter().enumerate() {
            let ((title, sketch), run_lanes) = (&sheet.runs[run], &layouts.lanes_of_runs[run]);
            if !title.is_empty() {
                scene.fit_text(
                    Rect { y, h: grid.title, ..area }.inset(MARGIN, 0.0),
                    &[title],
                    TITLE,
                );
            }
            let (corner, is_single) = (Point::new(area.x, y + grid.title), sheet.runs.len() == 1);
            Painter { sketch, run_lanes, grid, panel, corner, now, is_single }.draw(scene);
            y += grid.panel_height(row.length);
        }
        y += grid.row_gap;
    }
}

fn page_note(sheet: &Sheet, page: &[Row], playhead: Time) -> String {
    if playhead > sheet.end() {
        return tr!("The sketch ends at {time} s.", time = sheet.end());
    }
    let stops = page.iter().flat_map(|row| &row.panels).flat_map(|panel| &panel.axis.stops);
    let times = stops.map(|(at, _)| Time::ms(at.as_us() / 1_000));
    let [from, to] = [times.clone().min(), times.max()].map(|it| it.unwrap_or(Time::ZERO));
    tr!("Part of the run: {from} s to {to} s")
}
