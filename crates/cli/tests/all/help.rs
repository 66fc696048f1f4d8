//! The help of every command fits a terminal of 100 columns.

use crate::call::bivalent;

#[test]
fn no_line_of_help_exceeds_100_columns() {
    let overview = bivalent("--help").out;
    let rows = overview.lines().skip_while(|line| *line != "Commands:").skip(1);
    let commands = rows.map_while(|row| row.split_whitespace().next());
    let mut calls: Vec<String> = commands.map(|command| format!("help {command}")).collect();
    assert!(calls.len() > 10, "{overview}");
    calls.extend(["--help", "explore --list"].map(str::to_owned));
    for call in calls {
        let help = bivalent(&call);
        assert_eq!(help.status, 0, "{call}: {}", help.err);
        for line in help.out.lines() {
            assert!(line.chars().count() <= 100, "{call}: {line}");
        }
    }
}
