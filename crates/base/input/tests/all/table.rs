//! Separators, titles, quotes and aligned columns.

use input::table::{OpenQuote, Table};

fn table(text: &str) -> Table<'_> {
    Table::find(text, |table| usize::from(table.header().position("b").is_some())).expect("a table")
}

/// The header and the rows, with `/` between cells and `?` after a row whose columns are unknown.
fn read(text: &str) -> Vec<String> {
    let table = table(text);
    let rows = [table.header().clone()].into_iter().chain(table.rows().map(Result::unwrap));
    rows.map(|row| row.cells.join("/") + if row.is_placed { "" } else { "?" }).collect()
}

#[test]
fn every_separator_gives_the_same_cells() {
    for text in [
        "a,b,c\nx y,,40 ms\n",
        "Title, with a comma\n,,\n\"a\";\"b\";\"c\"\n;;\n\"x y\";\"\"; 40 ms",
        "sep=;\na;b;c\nx y;;40 ms",
        "a\tb\tc\nx y\t\t40 ms",
        "| a | b | c |\n|:-|--:|---|\n| **x y** | | `40 ms` |",
        " a | b | c\n---+---+---\nx y |   | 40 ms",
        "┌─┬─┬─┐\n│a│b│c│\n├─┼─┼─┤\n│x y││40 ms│\n└─┴─┴─┘",
        "a     b    c\n----  ---  -----\nx y        40 ms",
        "  a    b      c\nx y       40 ms",
    ] {
        assert_eq!(read(text), ["a/b/c", "x y//40 ms"], "{text}");
    }
}

#[test]
fn aligned_cells_are_placed_by_position() {
    assert_eq!(read("     a   b\na       40\nb   40"), ["/a/b", "a//40", "b/40/"]);
    assert_eq!(read("from to   a   b\nx         1"), ["from to/a/b", "x/1/"]);
    assert_eq!(
        read("long-name b c\n1 [2 \"]\"] \"x y\""),
        ["long-name/b/c", "1/[2 \"]\"]/\"x y\""]
    );
    assert_eq!(read("a      b      c\nx   1"), ["a/b/c", "x/1?"]);
    assert_eq!(read("a b c\nx 1"), ["a/b/c", "x/1?"]);
}

#[test]
fn quotes_protect_separators_and_must_be_closed() {
    assert_eq!(read("a,b\n\"1,2\",\"d \"\"e\"\"\", \"3,4\", \"5\",")[1], "1,2/d \"e\"/3,4/\"5\"/");
    let open = table("Title\r\n\r\na,b\r\n \r\nc,\"d\ne,f\"");
    assert_eq!((open.titles(), open.header().line), (&[(1, "Title")][..], 3));
    assert_eq!(open.rows().next(), Some(Err(OpenQuote { line: 5 })));
}
