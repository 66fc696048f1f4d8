//! The functions of Rhai's library: the replaced ones agree with the originals, and none evades a
//! limit, hides an error or panics.

use crate::challenge;
use machine::Progress;
use script_adversary::{Attack, ScriptError, Status};
use std::cell::Cell;

/// The version of Rhai whose source was checked, function by function.
const AUDITED_VERSION: &str = "1.27.0";

/// The functions that scripts can call in that version, without operators and Bivalent's own.
const FUNCTIONS: &str = "abs all append bits bytes chars chop clear contains crop dedup drain end \
    ends_with exit extract fill_with filter find find_map for_each get get_fn_metadata_list \
    index_of insert is_anonymous is_empty is_even is_exclusive is_inclusive is_odd is_zero keys \
    len make_lower make_upper map max min mixin name order order_by order_desc pad parse_int \
    parse_json pop push range reduce reduce_rev remove replace retain reverse set set_tag shift \
    sign sleep some sort sort_by sort_desc splice split split_rev start starts_with sub_string tag \
    take to_binary to_blob to_chars to_debug to_hex to_int to_json to_lower to_octal to_string \
    to_upper trim truncate values zip";

const HELPERS: &str = "fn odd(x) { x % 2 != 0 } fn add(a, b) { (a ?? 0) + b } \
    fn down(a, b) { b - a } fn near(a, b) { b - a < 2 } fn deep(n) { deep(n + 1) }";

/// Runs statements, which start in line 2, as the handler `start`. Returns their error, if any.
fn run(body: &str) -> Option<ScriptError> {
    let script = format!("fn start() {{\n{body};\n}}\n{HELPERS}");
    Attack::new(challenge("register"), &script).map_or_else(Some, |attack| attack.finish().0.error)
}

fn assert_errors<'a>(cases: impl IntoIterator<Item = &'a str>, line: u32, expected: &str) {
    for body in cases {
        let error = run(body);
        let is_right =
            error.as_ref().is_some_and(|it| it.line == line && it.message.contains(expected));
        assert!(is_right, "{body}: {error:?}");
    }
}

/// Returns a call of each function that takes a callback. `a` is an array and `m` is a map. The
/// callback's body is `body`, and its parameters are `x` and perhaps `y`.
fn calls_with_callback(body: &str) -> Vec<String> {
    let unary = "a.for_each a.map a.filter a.index_of a.find a.find_map a.some a.all a.drain \
                 a.retain m.map m.filter m.drain m.retain";
    let binary = "a.reduce a.reduce_rev a.dedup a.sort a.sort_by a.order a.order_by";
    let unary = unary.split(' ').map(|call| format!("{call}(|x| {body})"));
    let binary = binary.split(' ').map(|call| format!("{call}(|x, y| {body})"));
    let calls = unary.chain(binary).chain([format!("a.zip(a, |x, y| {body})")]);
    let start = "let a = [1, 2]; let m = #{ k: 1 };";
    calls.map(|call| format!("{start} {call}")).collect()
}

#[test]
fn rhai_has_the_version_that_was_audited() {
    let lock = include_str!("../../../../../Cargo.lock");
    assert!(
        lock.contains(&format!("name = \"rhai\"\nversion = \"{AUDITED_VERSION}\"")),
        "Rhai has changed. Read the changes in its folders src/packages and src/eval. Replace each \
         function that takes a callback, or that loops or allocates without a check. Then update \
         FUNCTIONS and AUDITED_VERSION."
    );
}

#[test]
fn no_function_panics_or_hangs_on_extreme_arguments() {
    let values = [
        "0",
        "-1",
        "4611686018427387904",
        "(-9223372036854775807 - 1)",
        "\"\"",
        "\"é1\"",
        "'é'",
        "[]",
        "[3, [1], 2]",
        "#{ k: 1 }",
        "(1..=9223372036854775807)",
        "|x, y| -1",
    ];
    let all = values.join(", ");
    let pairs = values.iter().flat_map(|a| values.map(|b| (*a, b)));
    let calls = FUNCTIONS.split(' ').flat_map(|name| pairs.clone().map(move |pair| (name, pair)));
    let stride = if sampling::all_seeds() { 1 } else { 131 };
    for (name, (a, b)) in calls.step_by(stride) {
        let body = format!(
            "try {{ {name}({a}) }} catch {{ }} try {{ {name}({a}, {b}) }} catch {{ }} \
             for c in [{all}] {{ try {{ {name}({a}, {b}, c) }} catch {{ }} }} throw \"returned\""
        );
        // Some errors cannot be caught, and `exit` ends the handler without an error.
        let message = run(&body).map_or_default(|error| error.message);
        let can_end_early = matches!(name, "exit" | "parse_json") || message.contains("the limit");
        assert!(message == "returned." || can_end_early, "{name}({a}, {b}, …): {message}");
    }
}

#[test]
fn the_replaced_functions_give_the_results_of_rhai() {
    let cases = [
        "a.for_each(|| this *= 2)",
        "a.for_each(|i| this += i)",
        "[a.map(|| this + 1), a.map(|x| x + 1), a.map(|x, i| x * i), a.map(\"odd\")]",
        "[a.map(Fn(\"abs\")), a.map(|| { this += 1; 0 })]",
        "[a.filter(|x| x > 2), a.filter(|x, i| i), a.filter(\"odd\")]",
        "[a.index_of(|x| x == 1), a.index_of(|x| x == 1, 2), a.index_of(|x| true, -2)]",
        "[a.index_of(|x| true, 9), a.index_of(|x| true, -9), a.index_of(\"odd\", 2)]",
        "let t = [1, \"a b\", 'c', \"d\"]; [t.index_of(\"a b\"), t.index_of(\"c\"), t.index_of(\"d\", -1)]",
        "[a.index_of(\"none\"), a.index_of(4), a.index_of(1, 2)]",
        "[a.find(|x| x > 3), a.find(|x| x > 9), a.find(|x| x < 4, -3)]",
        "[a.find_map(|x| if x > 3 { -x }), a.find_map(|x, i| i, 3), a.find_map(|x| ())]",
        "[a.some(|x| x > 4), a.some(|x| 1), a.all(|x| x > 0), a.all(\"odd\"), [].all(|x| false)]",
        "[a.reduce(Fn(\"add\")), a.reduce(\"add\", 7), a.reduce(|sum, x, i| `${sum}${x}${i}`, \"\")]",
        "[a.reduce_rev(|sum| [sum, this]), a.reduce_rev(|sum, x, i| `${sum}${x}${i}`, \"\")]",
        "[a.zip([1, 2], |x, y| x + y), a.zip(a, |x, y, i| x * y + i)]",
        "[a.drain(|x, i| i == 1 || i == 2), a.retain(\"odd\")]",
        "a.dedup(|x, y| x > y)",
        "a.dedup(\"near\")",
        "[a.order(|x, y| x - y), a.order_by(|x, y| x > y), a.sort(\"down\")]",
        "a.sort_by(|x, y| if x < y { -1 })",
        "a.sort(|x, y| x % 2 <= y % 2)",
        "for i in 0..60 { a.push(i * 37 % 61) } a.sort(|x, y| x % 7 - y % 7)",
        "[m.map(|k, v| k + v), m.map(|k| this + 1), m.filter(|k, v| v > 1)]",
        "[m.drain(|k| k == \"a\"), m.retain(|k, v| v == 2)]",
        "try { a.drain(|x| if x == 4 { throw 7 } else { true }) } catch (e) { a.push(e) }",
        "try { a.map(|x| x / 0) } catch (e) { a.push(e.error) }",
        "const c = [2, 1]; try { c.sort(|x, y| x - y) } catch { a.clear() } c.map(|x| x)",
        "[[m, [(), 'c', \"\\\"\", 0..2], [], #{}].to_string(), #{ \"a b\": [m] }.to_debug()]",
        "a.pad(7, [0]); a.pad(-1, 0); a.pad(2, 0)",
        "let s = \"é\"; s.pad(6, \"ab\"); s.pad(2, \"\"); s.pad(-1, \"x\"); s",
        "let s = \"aba\"; s.replace(\"a\", \"cc\"); s.replace('b', \"\"); s.replace(\"\", \"-\"); s",
        "parse_json(`{\"a\": [1, -2, null], \"b\": {\"c\": \"d\"}}`)",
    ];
    let mut original = rhai::Engine::new();
    original.set_max_expr_depths(0, 0).set_max_call_levels(12);
    for case in cases {
        let body = format!(
            "let a = [3, 1, 4, 1, 5]; let m = #{{ a: 1, b: 2, c: 3 }}; \
             let result = {{ {case} }}; let text = [result, a, m].to_debug()"
        );
        let expected: String = original.eval(&format!("{HELPERS} {body}; text")).expect(case);
        let error = run(&format!("{body}; throw text")).expect(case);
        assert_eq!(error.message, format!("{expected}."), "{case}");
    }
}

#[test]
fn the_operations_of_callbacks_count_toward_the_limit() {
    // Each call stays below the limit, and the three together exceed it.
    let calls = calls_with_callback("{ for i in 0..4000 { } }");
    let repeated = Vec::from_iter(calls.iter().map(|call| format!("for n in 0..3 {{ {call}; }}")));
    assert_errors(repeated.iter().map(String::as_str), 1, "limit of 10000 operations");
    let nested = "let a = []; a.pad(900, 0); a.map(|x| { let b = []; b.pad(900, 0); \
                  b.map(|y| { let c = []; c.pad(900, 0); c.map(|z| z + 1).len() }).len() })";
    let by_name = "let a = []; a.pad(900, 1); for i in 0..9 { a.all(\"odd\"); }";
    assert_errors([nested, by_name], 1, "limit of 10000 operations");
    // A search for a value runs no code of the script, and counts as one operation.
    assert_eq!(run("let a = []; a.pad(900, 0); for i in 0..12 { a.contains(1); }"), None);
    assert_eq!(run("let a = []; a.pad(900, 0); a.map(|x| x + 1)"), None);
}

#[test]
fn no_function_hides_an_error_of_its_callback() {
    let calls = calls_with_callback("1 / 0");
    assert_errors(calls.iter().map(String::as_str), 2, "Division by zero");
    let missing_field = "let a = [#{t:1}, #{t:3}, #{t:2}]; a.sort(|x, y| y.stamp - x.stamp)";
    assert_errors([missing_field], 2, "A missing field gives ()");
    assert_errors(["[1, 2].sort(|x, y| this.n)"], 2, "no this");
    assert_errors(["[1, 2].sort(\"typo\")", "[1, 2].dedup(\"typo\")"], 2, "No function");
    assert_errors(["[1, 2].sort(|x, y| \"less\")"], 2, "its type is string");
}

#[test]
fn try_cannot_catch_an_exceeded_limit() {
    for (body, limit) in [
        ("{ loop { } }", "10000 operations"),
        ("deep(0)", "12 levels"),
        ("{ let b = [1]; loop { b.push(b); } }", "1000 items"),
    ] {
        let calls = calls_with_callback(body);
        let caught = Vec::from_iter(calls.iter().map(|it| format!("try {{ {it} }} catch {{ }}")));
        assert_errors(caught.iter().map(String::as_str), 1, limit);
    }
}

#[test]
fn a_contradictory_comparator_keeps_every_item() {
    let body = "let a = []; for i in 0..60 { a.push(i * 37 % 61) } let before = a.order(); \
                a.sort(|x, y| (x * 7 + y * 13) % 3 - 1); throw a.order() == before";
    assert_errors([body], 2, "true.");
}

#[test]
fn no_value_grows_beyond_the_limits() {
    let items = [
        "[].pad(4611686018427387904, [1, 2, 3])",
        "[].pad(500, [1, 2, 3])",
        "this = [[1]]; for i in 0..12 { try { this.for_each(|| this.push(this)) } catch { } }",
        "let a = []; a.pad(900, 0); let m = #{}; for i in 0..99 { m[`${i}`] = a; }",
        "let a = []; a.pad(900, 0); for i in 0..99 { this[`${i}`] = a; }",
    ];
    assert_errors(items, 1, "limit of 1000 items");
    let texts = [
        "let a = []; for i in 0..143 { a.push(\"prepare\"); }",
        "let s = \"a\"; s.pad(1001, \"a\")",
        "let s = \"a\"; s.pad(999, \"a\"); s.replace(\"\", s)",
        "let s = \"a\"; s.pad(999, \"a\"); s.replace('a', s)",
        "let s = \"a\"; for i in 0..600 { s[0..0] = \"ab\"; }",
    ];
    assert_errors(texts, 1, "limit of 1000 bytes");
    assert_errors(["let a = []; for i in 0..900 { a = [a]; } a == a"], 1, "limit of 100 levels");
    let deep = "for i in 0..60 { this = [#{ a: this }]; } this.to_debug()";
    assert_errors([deep], 1, "limit of 100 levels");
    assert_errors(["let s = \"a\"; s.pad(5, \"\")"], 2, "empty text");
    // Rhai's own `parse_json` calls functions, each time with new limits.
    assert_errors(["parse_json(`{\"a\": parse_json(\"{}\")}`)"], 2, "No function");
}

#[test]
fn the_keys_of_a_map_count() {
    let keys = |count, length| {
        format!(
            "let k = \"\"; k.pad({length}, 'x'); let m = #{{}}; for i in 0..{count} {{ m[k + i] = 0; }}"
        )
    };
    assert_errors([keys(500, 990).as_str()], 1, "limit of 16000 bytes");
    // This is the largest map that a state can hold.
    assert_eq!(run(&format!("{} this = m", keys(999, 12))), None);
    assert_errors([format!("#{{ {}: 0 }}", "k".repeat(1001)).as_str()], 2, "A name exceeds");
}

#[test]
fn the_variables_of_all_running_functions_share_one_limit() {
    let error = |copied: &str, count: usize, depth: usize| {
        let copies = format!("let v{{}} = {copied}; ");
        let copies: String = (0..count).map(|it| copies.replace("{}", &it.to_string())).collect();
        let script = format!(
            "fn start() {{ this = []; this.pad(900, 0); this.f(this, {depth}); this = 0; }}
             fn f(a, depth) {{ {copies} if depth > 1 {{ this.f(a, depth - 1); }} }}"
        );
        let attack = Attack::new(challenge("register"), &script);
        attack.map_or_else(Some, |attack| attack.finish().0.error).map(|it| it.message)
    };
    for (copied, count, depth) in [("a", 300, 1), ("this", 300, 1), ("a", 30, 9)] {
        let message = error(copied, count, depth).expect("too many copies");
        assert!(message.contains("limit of 100000 items"), "{message}");
    }
    assert_eq!(error("a", 8, 9), None);
    // A copy that no longer exists does not count.
    assert_eq!(run("let a = []; a.pad(900, 0); for i in 0..900 { let b = a; }"), None);
}

#[test]
fn a_handler_without_variables_is_measured_too() {
    let copies: String = (0..400).map(|index| format!("this[\"k{index}\"] = this.a; ")).collect();
    let growing = format!("this = #{{ a: [] }}; this.a.pad(900, 0); {copies} throw \"unmeasured\"");
    assert_errors([growing.as_str()], 1, "limit of 1000 items");
    // The second attempt at a handler starts from the same state.
    let long = "this = #{ n: 0 }; while this.n < 300 { this.n += 1; } throw this.n";
    assert_errors([long], 2, "300.");
}

#[test]
fn an_expression_holds_a_limited_number_of_values() {
    let arguments = |count| vec!["this"; count].join(", ");
    let eight = arguments(8);
    let cases = [
        format!("f({})", arguments(24)),
        format!("f({eight}, f({eight}, f({eight})))"),
        format!("this.f({eight}).f({eight}).f({eight})"),
    ];
    assert_errors(cases.iter().map(String::as_str), 2, "limit of 24 arguments");
    // These values are not held at the same time.
    let branches = "if a[0].to_string().len() == add(1, 2) { } else { } ".repeat(40);
    let items = "add(a[0].abs(), 1), ".repeat(40);
    assert_eq!(run(&format!("let a = [1]; {branches} let b = [{items}]")), None);
}

#[test]
fn the_documented_nesting_of_code_is_accepted() {
    for (open, close, depth) in [("(", ")", 21), ("[", "]", 14), ("if true { ", " }", 13)] {
        let nested = |depth| format!("let x = {}1{}", open.repeat(depth), close.repeat(depth));
        assert_eq!(run(&nested(depth)), None, "{open}");
        assert_errors([nested(depth + 1).as_str()], 2, "limit of 48 levels");
    }
}

#[test]
fn a_deadline_interrupts_a_handler_and_gives_no_verdict() {
    let slow = "let a = []; a.pad(900, 0); for i in 0..900 { a.contains(1); }";
    let scripts = [
        format!("fn start() {{ {slow} }}"),
        format!("fn on_read(request) {{ {slow} }} fn on_write(request, value) {{ {slow} }}"),
    ];
    for script in scripts {
        // The deadline passes at the tenth question, long before the first slow handler returns.
        let questions = Cell::new(0);
        let has_passed = move || questions.replace(questions.get() + 1) >= 10;
        let mut attack =
            Attack::with_deadline(challenge("register"), &script, has_passed).expect("a script");
        while attack.work() == Progress::Working {}
        let (report, _) = attack.finish();
        assert_eq!((report.status, report.complete.len()), (Status::Unknown, 0), "{report:?}");
    }
}
