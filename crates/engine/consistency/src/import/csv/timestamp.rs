//! Parses a time of day, or a date with a time as in ISO 8601.

/// Returns the microseconds from a fixed moment to a timestamp such as `12:00:01.5` or
/// `2026-03-01T12:00:01.5+01:00`.
pub(super) fn timestamp_us(text: &str) -> Option<u64> {
    let (date, time) = text.split_once(['T', ' ']).unwrap_or(("1-1-1", text));
    let (clock, zone) = time.split_at(time.find(['Z', '+', '-']).unwrap_or(time.len()));
    let (clock, fraction) =
        clock.trim_end().split_once(['.', ',']).unwrap_or((clock.trim_end(), ""));
    let [hours, minutes, seconds] = numbers(clock, ':')?;
    let offset: i64 = if matches!(zone, "" | "Z") {
        0
    } else {
        i64::from(format!("{:0<5}", zone.replace(':', "")).parse::<i16>().ok()?)
    };
    let hours = day_number(numbers(date, '-')?) * 24 + hours - offset / 100;
    let seconds = (hours * 60 + minutes - offset % 100) * 60 + seconds;
    let micros: u64 = format!("{fraction:0<6.6}").parse().ok()?;
    Some(u64::try_from(seconds).ok()? * 1_000_000 + micros)
}

fn numbers(text: &str, separator: char) -> Option<[i64; 3]> {
    let numbers = text.split(separator).map(|it| it.parse::<u16>().ok().map(i64::from));
    numbers.collect::<Option<Vec<_>>>()?.try_into().ok()
}

/// Counts the days of the Gregorian calendar. Years begin in March, so that a leap day comes last.
fn day_number([year, month, day]: [i64; 3]) -> i64 {
    let (year, month) = if month < 3 { (year - 1, month + 9) } else { (year, month - 3) };
    365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day
}
