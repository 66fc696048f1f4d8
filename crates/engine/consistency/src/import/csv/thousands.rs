//! Removes thousands separators from a table's keys and values. EDN would read `1.000` as 1.

use input::number::{Decimal, Notation, NumberError, ambiguity_message};
use input::table::{Row, Table};

/// The columns of keys and values, and the way in which they write numbers.
pub(super) struct Thousands<'a> {
    table: Table<'a>,
    columns: [Option<usize>; 2],
    /// The number notation. Finding it takes a pass over the table, so it is computed only when a
    /// cell is ambiguous.
    notation: Option<Notation>,
}

impl<'a> Thousands<'a> {
    pub(super) fn new(table: &Table<'a>, columns: [Option<usize>; 2]) -> Self {
        Self { table: table.clone(), columns, notation: None }
    }

    /// Rewrites the row's cells in which a point or a comma separates thousands. Returns an error
    /// if a cell has two readings and the other cells do not decide.
    pub(super) fn remove(&mut self, row: &mut Row<'a>) -> Result<(), String> {
        for column in self.columns.into_iter().flatten() {
            let cell = row.cell(column);
            let Some(separator) = ambiguous_separator(cell) else { continue };
            match self.notation().decimal {
                Some(decimal) if decimal == separator => {}
                Some(_) => row.cells[column] = cell.replace(['.', ','], "").into(),
                None => return Err(ambiguity_message(cell)),
            }
        }
        Ok(())
    }

    fn notation(&mut self) -> Notation {
        *self.notation.get_or_insert_with(|| {
            let cells = self.table.rows().flatten().flat_map(|row| {
                self.columns.map(|column| column.map_or("", |column| row.cell(column)).to_owned())
            });
            Notation::of(cells, Some(self.table.separator()))
        })
    }
}

/// Returns the point or comma in a number such as `1.250`, where it may separate either decimals or
/// thousands.
fn ambiguous_separator(cell: &str) -> Option<Decimal> {
    let separator = match cell.as_bytes() {
        [.., b'.', _, _, b'0'..=b'9'] => Decimal::Point,
        [.., b',', _, _, b'0'..=b'9'] => Decimal::Comma,
        _ => return None,
    };
    (Notation::default().read(cell) == Err(NumberError::Ambiguous)).then_some(separator)
}
