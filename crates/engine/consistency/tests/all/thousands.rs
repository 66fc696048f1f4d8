//! Tests that a thousands separator in a table is never taken for a decimal sign.

use consistency::import::{Format, parse};

/// Returns the value of each write in a table with this separator, or the error.
fn written(separator: &str, values: &[&str]) -> Result<Vec<String>, String> {
    let rows = values.iter().zip(0..).map(|(value, at)| format!("\n{at} invoke write {value}"));
    let text = format!("process type f value{}", rows.collect::<String>()).replace(' ', separator);
    let events = parse(&text, Format::Csv).map_err(|error| error.to_string())?;
    Ok(events.iter().map(|event| events.op(event).value.to_string()).collect())
}

#[test]
fn the_other_cells_decide() {
    for (separator, cells, expected) in [
        (";", ["1", "1.000", "2,5"], "1000"),
        (";", ["1", "1.000", "1.000.000"], "1000"),
        ("\t", ["1", "1,000", "2.5"], "1000"),
        (";", ["1", "1.000", "2.5"], "1.000"),
        (",", ["1", "1.000", "2"], "1.000"),
    ] {
        assert_eq!(written(separator, &cells).expect("a table")[1], expected, "{cells:?}");
    }
}

#[test]
fn a_value_with_two_readings_is_refused() {
    for (separator, cell) in [(";", "1.000"), ("\t", "12.500"), (";", "1,000")] {
        let error = written(separator, &["1", cell]).expect_err(cell);
        let expected = format!("\"{cell}\" could have a decimal sign or a thousands separator");
        assert!(error.starts_with("line 3,") && error.contains(&expected), "{error}");
    }
}

#[test]
fn times_with_two_readings_are_left_out() {
    let text = "TimeUs;process;type;f;value\n1.000;0;invoke;write;1\n2.500;0;ok;write;1";
    let events = parse(text, Format::Csv).expect("a table");
    assert!(events.iter().all(|event| event.time_us.is_none()));
    assert!(events.notes[0].starts_with("the times were ignored, because \"1.000\" on line 2"));
}
