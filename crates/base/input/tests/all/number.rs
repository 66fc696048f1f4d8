//! Numbers, decimal signs and units.

use input::number::{Notation, NumberError, Unit, is_number};
use input::table::Separator;

/// Reads the first cell in microseconds. Bare numbers are milliseconds.
fn first(cells: &[&str], separator: Separator) -> Result<u64, NumberError> {
    let number = Notation::of(cells, Some(separator)).read(cells[0])?;
    number.duration(Unit::Millisecond, Unit::Microsecond).ok_or(NumberError::Invalid)
}

#[test]
fn an_unambiguous_cell_is_parsed_without_context() {
    for cell in [
        "1250.5",
        "1250,5",
        "1,250.5",
        "1.250,5",
        "1 250,5",
        "1\u{202f}250,5 ms",
        "1'250.5",
        "1.2505 s",
        "1250500us",
        "1,250,500 µs",
        "1.2505e3",
        "1,2505E+03",
        "+1250.4995",
        "1250.50000000000000000001",
    ] {
        assert_eq!(first(&[cell], Separator::Tab), Ok(1_250_500), "{cell}");
    }
    for cell in
        ["", "ms", ".", "1.2.3", "192.168.1.10", "12 34", "1,25,0", "5 kg", "1e", "5%", "0 125"]
    {
        assert!(!is_number(cell), "{cell}");
    }
    for cell in ["-5", "1e30"] {
        assert_eq!(first(&[cell], Separator::Tab), Err(NumberError::Invalid), "{cell}");
    }
}

#[test]
fn the_other_cells_decide_the_decimal_sign() {
    use Separator::{Comma, Semicolon, Tab};
    let ambiguous = Err(NumberError::Ambiguous);
    for (cells, separator, expected) in [
        (&["1,250", "40.5"][..], Comma, Ok(1_250_000)),
        (&["1,250", "40,5"], Tab, Ok(1_250)),
        (&["1.250", "0,125"], Tab, Ok(1_250_000)),
        (&["1.250", "12.345", "0"], Tab, Ok(1_250)),
        (&["1,250", "12,345"], Semicolon, Ok(1_250)),
        (&["1.250", "40"], Comma, Ok(1_250)),
        (&["1.250", "40"], Semicolon, ambiguous),
        (&["1,250", "40"], Comma, ambiguous),
        (&["1,250", "1,300"], Tab, ambiguous),
        (&["1,250", "40.5", "40,5"], Tab, ambiguous),
    ] {
        assert_eq!(first(cells, separator), expected, "{cells:?}");
    }
}

#[test]
fn units_in_labels_are_distinguished_from_ordinary_words() {
    for label in ["rtt_us", "TIME_US", "Latency (us)", "RTT in µs", "p50 [usec]", "us", "rttUs"] {
        assert_eq!(Unit::in_label(label), Some(Unit::Microsecond), "{label}");
    }
    for label in [
        "time(s)",
        "Round trips (s)",
        "Times in seconds, May",
        "avg_s",
        "# unit: s",
        "latencySeconds",
        "Latenz in Sekunden",
        "Latence en secondes",
        "time_total",
        "RTT, seconds",
    ] {
        assert_eq!(Unit::in_label(label), Some(Unit::Second), "{label}");
    }
    for label in [
        "us-east-1",
        "East US",
        "Latency in US",
        "Latency (US)",
        "Region(s)",
        "Ann's",
        "second run",
        "a ping every 5 seconds",
        "probes in us-east-1",
        "sent every 200 ms",
        "Contact us",
        "Test duration (s): 60",
        "Refreshed every few seconds",
        "eastUS",
    ] {
        assert_eq!(Unit::in_label(label), None, "{label}");
    }
}
