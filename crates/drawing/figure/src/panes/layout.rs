//! Arranges the panes of every diagram.

use super::{Pane, Place};
use scene::{PlacedPane, Rect};

/// The margin around each pane.
const MARGIN: f32 = 5.0;

/// The share of the spare height that a band gets, and the largest share by which it grows.
const BAND_SHARE: f32 = 0.15;
const BAND_GROWTH_MAX: f32 = 0.35;

/// The arrangement of some panes at one width.
pub(crate) struct Layout {
    width: f32,
    rows: Vec<Row>,
}

struct Row {
    panes: Vec<Pane>,
    /// The smallest height, with the margins.
    height: f32,
    is_band: bool,
}

impl Row {
    fn new(panes: &[Pane]) -> Self {
        let height = panes.iter().map(|pane| pane.size_min.1).fold(0.0, f32::max);
        Self { panes: panes.to_vec(), height: height + 2.0 * MARGIN, is_band: false }
    }

    fn band(pane: Pane, height: f32) -> Self {
        Self { panes: vec![pane], height: height + 2.0 * MARGIN, is_band: true }
    }
}

fn width_min(panes: &[Pane]) -> f32 {
    panes.iter().map(|pane| pane.size_min.0 + 2.0 * MARGIN).sum()
}

/// Returns true if a break before the pane at `index` would separate two panes of one group.
fn splits_group(panes: &[Pane], index: usize) -> bool {
    panes.get(index).is_some_and(|pane| pane.group_label == panes[index - 1].group_label)
}

impl Layout {
    /// Arranges the `chosen` panes, which are some of the `declared` ones.
    pub(crate) fn new(chosen: &[Pane], declared: &[Pane], width: f32) -> Self {
        let is_in_row = |pane: &&Pane| pane.place == Place::Row;
        let row: Vec<Pane> = chosen.iter().filter(is_in_row).copied().collect();
        let mut usual_row = declared.iter().filter(is_in_row).filter(|pane| pane.is_default);
        let has_whole_row =
            !row.is_empty() && usual_row.all(|pane| row.contains(pane)) && width_min(&row) <= width;
        let (mut above, mut middle, mut below) = (Vec::new(), Vec::new(), Vec::new());
        for &pane in chosen {
            match pane.place {
                Place::Above(height) if has_whole_row => above.push(Row::band(pane, height)),
                Place::Below if chosen.len() > 1 => below.push(Row::band(pane, pane.size_min.1)),
                _ => middle.push(pane),
            }
        }
        // The rows are as few as possible, and equally long. They keep groups together if they can.
        let lengths = (1..=middle.len()).map(|rows| middle.len().div_ceil(rows));
        let fits = |length: &usize| middle.chunks(*length).all(|row| width_min(row) <= width);
        let keeps_groups = |length: &usize| {
            (*length..middle.len()).step_by(*length).all(|index| !splits_group(&middle, index))
        };
        let mut lengths = lengths.filter(fits);
        let length = lengths.clone().find(keeps_groups).or_else(|| lengths.next()).unwrap_or(1);
        let rows = above.into_iter().chain(middle.chunks(length).map(Row::new)).chain(below);
        Self { width, rows: rows.collect() }
    }

    /// Returns the smallest height at which no pane is squeezed.
    pub(crate) fn height_min(&self) -> f32 {
        self.rows.iter().map(|row| row.height).sum()
    }

    /// Returns true if every pane gets at least its smallest size.
    pub(crate) fn fits(&self, height: f32) -> bool {
        self.height_min() <= height
            && self.rows.iter().all(|row| width_min(&row.panes) <= self.width)
    }

    /// Returns the places of the panes in a picture of this height, which they fill.
    pub(crate) fn place(&self, height: f32) -> Vec<PlacedPane> {
        let spare = (height - self.height_min()).max(0.0);
        let band_height =
            |row: &Row| row.height + (BAND_SHARE * spare).min(BAND_GROWTH_MAX * row.height);
        let (bands, others): (Vec<_>, Vec<_>) = self.rows.iter().partition(|row| row.is_band);
        let rest = height - bands.into_iter().map(band_height).sum::<f32>();
        let growth = rest / others.iter().map(|row| row.height).sum::<f32>();
        let (mut placed, mut y) = (Vec::new(), 0.0);
        for row in &self.rows {
            let h = if row.is_band { band_height(row) } else { row.height * growth };
            let mut x = 0.0;
            for pane in &row.panes {
                let w = self.width * width_min(&[*pane]) / width_min(&row.panes);
                let area = Rect::new(x, y, w, h).inset(MARGIN, MARGIN);
                placed.push(PlacedPane { id: pane.id, area, is_band: row.is_band });
                x += w;
            }
            y += h;
        }
        placed
    }

    /// Divides the `chosen` panes into as few tabs as their order and their groups allow. Each tab
    /// fits the size, unless it has only one pane.
    pub(crate) fn tabs(
        chosen: &[Pane],
        declared: &[Pane],
        (width, height): (f32, f32),
    ) -> Vec<Vec<Pane>> {
        let (mut tabs, mut rest) = (Vec::new(), chosen);
        while !rest.is_empty() {
            let fits = |count: &usize| Self::new(&rest[..*count], declared, width).fits(height);
            let mut counts = (1..=rest.len()).rev().filter(fits);
            let whole_groups = counts.clone().find(|count| !splits_group(rest, *count));
            let (tab, later) = rest.split_at(whole_groups.or_else(|| counts.next()).unwrap_or(1));
            tabs.push(tab.to_vec());
            rest = later;
        }
        tabs
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn leaf(id: &'static str, group: &'static str) -> Pane {
        Pane::new(id, group, (160.0, 250.0))
    }

    const TREE: [Pane; 5] = [
        leaf("a", "left"),
        leaf("b", "left"),
        leaf("c", "right"),
        leaf("d", "right"),
        Pane { place: Place::Above(70.0), ..Pane::new("summary", "", (320.0, 280.0)) },
    ];

    const RUN: [Pane; 3] = [
        Pane::new("stage", "", (300.0, 190.0)),
        Pane { place: Place::Below, ..Pane::new("timeline", "", (300.0, 70.0)) },
        Pane::new("summary", "", (240.0, 260.0)),
    ];

    fn tabs(panes: &[Pane], size: (f32, f32)) -> Vec<String> {
        let ids = |tab: Vec<Pane>| tab.iter().map(|pane| pane.id).collect::<Vec<_>>().join(" ");
        Layout::tabs(panes, panes, size).into_iter().map(ids).collect()
    }

    #[test]
    fn a_phone_gets_the_panes_that_fit_and_tabs_for_the_others() {
        assert_eq!(tabs(&TREE, (900.0, 460.0)), ["a b c d summary"]);
        assert_eq!(tabs(&TREE, (358.0, 330.0)), ["a b", "c d", "summary"]);
        assert_eq!(tabs(&TREE[..4], (540.0, 330.0)), ["a b", "c d"]);
        assert_eq!(tabs(&RUN, (358.0, 330.0)), ["stage timeline", "summary"]);
        assert_eq!(tabs(&RUN, (100.0, 100.0)), ["stage", "timeline", "summary"]);
    }

    #[test]
    fn a_band_above_needs_its_whole_row() {
        let is_band = |chosen: &[Pane], width| {
            Layout::new(chosen, &TREE, width).place(900.0).iter().any(|pane| pane.is_band)
        };
        assert_eq!(
            [is_band(&TREE, 700.0), is_band(&TREE, 600.0), is_band(&TREE[1..], 700.0)],
            [true, false, false]
        );
    }

    #[test]
    fn no_pane_is_squeezed_and_none_overlaps_another() {
        for declared in [&TREE[..], &RUN] {
            for (mask, width) in
                (1..1 << declared.len()).flat_map(|it| [340.0, 640.0, 900.0].map(|w| (it, w)))
            {
                let chosen =
                    declared.iter().enumerate().filter(|(index, _)| mask >> index & 1 == 1);
                let chosen: Vec<Pane> = chosen.map(|(_, pane)| *pane).collect();
                let layout = Layout::new(&chosen, declared, width);
                for height in [layout.height_min(), layout.height_min() + 300.0] {
                    let placed = layout.place(height);
                    assert_eq!(placed.len(), chosen.len());
                    for PlacedPane { id, area, is_band } in &placed {
                        let (w, h) = chosen.iter().find(|it| it.id == *id).expect(id).size_min;
                        assert!(
                            area.w + 0.01 >= w && (*is_band || area.h + 0.01 >= h),
                            "{id}: {area:?}"
                        );
                        assert!(Rect::new(0.0, 0.0, width, height).covers(*area), "{id}: {area:?}");
                        assert!(placed.iter().all(|it| it.id == *id || !it.area.overlaps(*area)));
                    }
                }
            }
        }
    }
}
