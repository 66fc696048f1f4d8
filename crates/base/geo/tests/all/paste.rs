//! Tests of parsing round-trip time tables in the formats that users paste.

use geo::{Matrix, Rtt, RttTable};

/// Azure, 95th percentile of the 30 days to 30 July 2026, in ms, as an upper triangle.
const P95: &str = "\
	WUS2	BrazilS	UKS	NEur	GerWC	CIndia	SEAsia	JapanE	AusE	SAfrN
EastUS	75	119	80	74	97	214	229	165	207	226
WUS2		179	144	135	160	218	165	102	179	284
BrazilS			184	176	201	320	337	265	298	327
UKS				14	20	151	183	235	277	169
NEur					29	160	236	232	272	178
GerWC						150	179	246	290	172
CIndia							59	129	152	134
SEAsia								74	98	190
JapanE									105	254
AusE										347
";

/// Reads a table and selects all its regions. Returns the matrix and all warnings.
fn read_and_select_all(text: &str) -> (Option<Matrix>, Vec<String>) {
    match RttTable::read(text) {
        Ok(table) => {
            let (matrix, notes) = table.select(&(0..table.names().len()).collect::<Vec<_>>());
            (matrix, [table.notes(), &notes].concat())
        }
        Err(reason) => (None, vec![reason]),
    }
}

fn paste(text: &str) -> Matrix {
    let (matrix, warnings) = read_and_select_all(text);
    assert_eq!(warnings, [""; 0], "{text}");
    matrix.unwrap_or_else(|| panic!("no matrix from {text}"))
}

/// Returns the commit latency in ms of a leader in each of n regions: the round-trip time to its
/// floor(n/2)-th nearest follower.
fn commit_latencies(matrix: &Matrix, names: &[&str]) -> Vec<u64> {
    let regions: Vec<_> = names.iter().map(|name| matrix.find(name).expect(name)).collect();
    let commit = |&leader: &usize| {
        let others: Vec<_> = regions.iter().copied().filter(|&other| other != leader).collect();
        let last = matrix.nearest(leader, &others)[regions.len() / 2 - 1];
        matrix.rtt(leader, last).as_us() / 1_000
    };
    regions.iter().map(commit).collect()
}

#[test]
fn a_majority_needs_only_the_near_regions() {
    let matrix = paste(P95);
    assert_eq!(matrix.regions().len(), 11);
    assert_eq!(commit_latencies(&matrix, &["EastUS", "WUS2", "NEur"]), [74, 75, 74]);
    assert_eq!(commit_latencies(&matrix, &["EastUS", "NEur", "SEAsia"]), [74, 74, 229]);
    let five = ["EastUS", "WUS2", "NEur", "SEAsia", "JapanE"];
    assert_eq!(commit_latencies(&matrix, &five), [75, 102, 135, 165, 102]);
}

#[test]
fn every_pasted_format_gives_the_same_matrix() {
    let expected =
        paste(",East US,Dublin,Oslo\nEast US,,70.5,100\nDublin,70.5,,30\nOslo,100,30,\n");
    assert_eq!(expected.rtt(0, 1), Rtt::us(70_500));
    for text in [
        // Semicolons with a decimal comma, a byte order mark, and Windows line endings.
        "\u{feff}from;East US;Dublin;Oslo\r\nEast US;0;70,5;100\r\nDublin;70,5;0;30\r\nOslo;100;30;0\r\n",
        // Classic Mac OS line endings.
        ",East US,Dublin,Oslo\rEast US,,70.5,100\rDublin,70.5,,30\rOslo,100,30,\r",
        // Tabs, units, dashes.
        "ms\tEast US\tDublin\tOslo\nEast US\t-\t70,5 ms\t100 ms\nDublin\t70.5\t-\t30\nOslo\t100\t30\t-\n",
        // Every cell is quoted.
        "\"\",\"East US\",\"Dublin\",\"Oslo\"\n\"East US\",\"\",\"70,5\",\"100\"\n\"Dublin\",\"70,5\",\"\",\"30\"\n\"Oslo\",\"100\",\"30\",\"\"\n",
        // Spaces, no corner, a title above and an empty line.
        "Round trips, ms\n\n          \"East US\" Dublin  Oslo\n\"East US\"   0       70,5    100\nDublin      70,5    0       30\nOslo        100     30      0\n",
        // Triangles: the lower one, the upper one, and both without empty cells.
        ",East US,Dublin,Oslo\nEast US\nDublin,70.5\nOslo,100,30\n",
        ",East US,Dublin,Oslo\nEast US,0,70.5,100\nDublin,0,0,30\nOslo,0,0,0\n",
        "\"East US\" Dublin Oslo\n\"East US\"\nDublin 70.5\nOslo 100 30\n",
        "\"East US\" Dublin Oslo\n\"East US\" 70.5 100\nDublin 30\nOslo\n",
        // Rows in a different order from the columns, different letter case, and a note below.
        ",East US,Dublin,Oslo\neast us,,70.5,100\nOSLO,100,30,\nDublin,70.5,,30\n\nSource: our own probes\n",
    ] {
        let matrix = paste(text);
        for (from, to) in [("East US", "Dublin"), ("Dublin", "Oslo"), ("Oslo", "East US")] {
            let rtt = |matrix: &Matrix| {
                let [from, to] = [from, to].map(|name| matrix.find(name).expect(name));
                (matrix.rtt(from, to), matrix.rtt(to, from))
            };
            assert_eq!(rtt(&matrix), rtt(&expected), "{from} to {to} in {text}");
        }
    }
}

#[test]
fn an_invalid_cell_is_reported_and_the_other_cells_are_kept() {
    let (matrix, warnings) = read_and_select_all(",A,B,C\nA,,10,fast\nB,11,,20\nC,30,-5,\n");
    let matrix = matrix.expect("a matrix of the valid cells");
    assert_eq!(matrix.rtt(0, 2), Rtt::us(30_000), "from the other direction");
    assert_eq!((matrix.rtt(0, 1), matrix.rtt(1, 0)), (Rtt::us(10_000), Rtt::us(11_000)));
    assert_eq!(
        warnings,
        [
            "Row A, column C: \"fast\" is not a number of milliseconds.",
            "Row C, column B: \"-5\" is not a number of milliseconds.",
        ]
    );
}

#[test]
fn a_region_is_dropped_if_a_time_is_missing_in_both_directions() {
    let (matrix, warnings) = read_and_select_all(",A,B,C\nA,,10,20\nB,10,,\nC,20,,\n");
    assert_eq!(matrix.map(|matrix| matrix.regions().len()), Some(2));
    assert_eq!(warnings, ["There is no round-trip time between B and C, so C is left out."]);
}

#[test]
fn too_many_or_too_few_regions_are_reported() {
    let names: Vec<_> = (0..17).map(|index| format!("r{index}")).collect();
    let rows = names.iter().map(|name| format!("\n{name}{}", ",9".repeat(17)));
    let (matrix, warnings) =
        read_and_select_all(&format!(",{}{}", names.join(","), rows.collect::<String>()));
    assert_eq!(matrix.map(|matrix| matrix.regions().len()), Some(15));
    assert_eq!(warnings, ["The table has 17 regions; only the first 15 are used."]);
    for text in ["", "hello", ",A\nA,1", "1,2\n3,4", "\"", ",,,\n,,,"] {
        let (matrix, warnings) = read_and_select_all(text);
        assert!(matrix.is_none() && warnings.len() == 1, "{text}: {warnings:?}");
    }
}

#[test]
fn a_round_trip_faster_than_light_gives_a_warning() {
    let (matrix, warnings) = read_and_select_all(",us-east-1,Dublin\nus-east-1,,35\nDublin,35,\n");
    assert!(matrix.is_some());
    assert_eq!(warnings.len(), 1);
    assert!(
        warnings[0].starts_with("us-east-1 to Dublin: 35 ms is less than the 36 ms"),
        "{warnings:?}"
    );
}
