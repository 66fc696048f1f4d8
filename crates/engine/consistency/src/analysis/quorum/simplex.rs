//! A simplex solver for small linear programs.
//!
//! The load of a quorum system gives few constraints and many variables, so the tableau is dense.
//! The solver adds a tenth of the code that a general solver would add to a web page.

/// The problem of maximizing `gain * x` subject to `rows * x <= bounds` and `x >= 0`. The bounds
/// must not be negative.
pub(super) struct LinearProgram {
    /// One row for each constraint: its coefficients, followed by its bound. The last row is the
    /// objective, `gain`.
    pub rows: Vec<Vec<f64>>,
}

/// The tolerance below which a number counts as 0.
const EPSILON: f64 = 1e-10;
/// The number of degenerate pivots in a row after which the solver switches to Bland's rule, which
/// is slower but cannot cycle.
const DEGENERATE_PIVOTS_MAX: u32 = 50;

impl LinearProgram {
    /// Returns the optimal `x`. The objective must be bounded.
    pub fn solve(mut self) -> Vec<f64> {
        let (constraints, variables) = (self.rows.len() - 1, self.rows[0].len() - 1);
        // The variable of each column and of each row. Indices from `variables` on are slack
        // variables.
        let mut columns: Vec<usize> = (0..variables).collect();
        let mut basis: Vec<usize> = (variables..variables + constraints).collect();
        let mut degenerate = 0;
        while let Some(column) = self.entering(&columns, degenerate > DEGENERATE_PIVOTS_MAX) {
            let Some(row) = self.leaving(column, &basis) else {
                debug_assert!(false, "the objective is unbounded");
                break;
            };
            let bound = self.rows[row][variables];
            degenerate = if bound > EPSILON { 0 } else { degenerate + 1 };
            self.pivot(row, column);
            std::mem::swap(&mut basis[row], &mut columns[column]);
        }
        let mut x = vec![0.0; variables];
        for (row, &variable) in
            basis.iter().enumerate().filter(|(_, variable)| **variable < variables)
        {
            // Rounding errors can make the value slightly negative.
            x[variable] = self.rows[row][variables].max(0.0);
        }
        x
    }

    /// Returns the entering column: the one with the largest gain or, under Bland's rule, the
    /// lowest-numbered variable with a positive gain. [Bland 1977]
    fn entering(&self, columns: &[usize], use_bland: bool) -> Option<usize> {
        let gain = &self.rows[self.rows.len() - 1];
        let mut best: Option<usize> = None;
        for column in (0..columns.len()).filter(|&column| gain[column] > EPSILON) {
            let better = |best: usize| {
                if use_bland { columns[column] < columns[best] } else { gain[column] > gain[best] }
            };
            if best.is_none_or(better) {
                best = Some(column);
            }
        }
        best
    }

    /// Returns the leaving row by the minimum ratio test. Ties go to the lowest-numbered variable.
    fn leaving(&self, column: usize, basis: &[usize]) -> Option<usize> {
        let ratio = |row: usize| self.rows[row][self.rows[row].len() - 1] / self.rows[row][column];
        let bounding = (0..basis.len()).filter(|&row| self.rows[row][column] > EPSILON);
        bounding.reduce(|best, row| {
            let (least, this) = (ratio(best), ratio(row));
            let ties = (this - least).abs() <= EPSILON;
            let better = if ties { basis[row] < basis[best] } else { this < least };
            if better { row } else { best }
        })
    }

    /// Exchanges the variables of a row and a column. The tableau has no columns for basic
    /// variables, so the leaving variable takes over `column`, starting from its unit vector.
    fn pivot(&mut self, row: usize, column: usize) {
        let mut pivot = std::mem::take(&mut self.rows[row]);
        let factor = 1.0 / pivot[column];
        pivot[column] = 1.0;
        pivot.iter_mut().for_each(|cell| *cell *= factor);
        // The only empty row is the pivot row, which was taken out above.
        for other in self.rows.iter_mut().filter(|other| !other.is_empty()) {
            let multiple = std::mem::take(&mut other[column]);
            if multiple != 0.0 {
                other.iter_mut().zip(&pivot).for_each(|(cell, pivot)| *cell -= multiple * pivot);
            }
        }
        self.rows[row] = pivot;
    }
}
