//! Pasted code, misnamed handlers, warnings, and the advice for habits from other languages.

use crate::{challenge, start};
use challenge_format::Challenge;
use content::challenges::CHALLENGES;
use proptest::prelude::*;
use script_adversary::{Attack, ScriptError, warnings};

/// Compiles a script and starts its nodes. Returns the error, if there is one.
fn error_in(challenge: &Challenge, script: &str) -> Option<ScriptError> {
    Attack::new(challenge, script).map_or_else(Some, |attack| attack.finish().0.error)
}

fn error(script: &str) -> String {
    error_in(challenge("register"), script).map_or_default(|error| error.to_string())
}

/// Checks a table whose lines have a script, ` ⇒ `, and a part of its error. `⏎` is a line break.
fn assert_table(table: &str, wrap: fn(&str) -> String) {
    let wrong = table.trim().lines().filter_map(|row| {
        let (code, expected) = row.trim().split_once(" ⇒ ").expect(row);
        let error = error(&wrap(&code.replace('⏎', "\n")));
        let is_right = error.contains(expected)
            && (expected.contains("as this.") || !error.contains("state, as this."));
        (!is_right).then(|| format!("{code} ⇒ {error}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A script that shows how it was read: it throws a text from its fourth line.
const PROBE: &str = "// It's a probe.\nfn start() {\n    let word = \"a b\";\n    throw word;\n}\n";

#[test]
fn pasted_code_is_read_and_keeps_its_lines() {
    let spaced = |space: &str| PROBE.replace("    ", space).replace("fn ", &format!("fn{space} "));
    let fenced = |open: &str, close: &str| format!("{open}{PROBE}{close}");
    let cases = [
        (fenced("```\n", "```"), 5),
        (fenced("```rust\n", "```\n").replace('\n', "\r\n"), 5),
        (fenced("\u{feff}  ~~~~ rhai\n", "~~~~"), 5),
        (fenced("Here's `start`:\n\n```js\n", "```\nRun it:\n```sh\nbivalent try\n```\n"), 7),
        (fenced("```rust\n", ""), 5),
        (fenced("", "```\nThat's all."), 4),
        (format!("```{}```", PROBE.trim()), 4),
        (format!("`{}`", PROBE.trim()), 4),
        (fenced("/*\n```\nfn example() {}\n```\n*/\u{a0}\n", ""), 9),
        (fenced("\u{feff}", ""), 4),
        (PROBE.replace('\n', "\r"), 4),
        (PROBE.replace('\n', "\r\n"), 4),
        (PROBE.replace('\n', "\u{2028}"), 4),
        (PROBE.replace("word", "wo\u{200d}r\u{ad}d"), 4),
        (PROBE.replace("\"a b\"", "“a b”"), 4),
        (PROBE.replace("\"a b\"", "„a b“"), 4),
        (PROBE.replace("\"a b\"", "\"a b”"), 4),
    ];
    let spaces = ["\u{a0}", "\u{2003}", "\u{202f}", "\u{3000}", "\u{200b}"];
    for (script, line) in cases.into_iter().chain(spaces.map(|space| (spaced(space), 4))) {
        assert_eq!(error(&script), format!("line {line}: a b."), "{script:?}");
    }
}

#[test]
fn a_literal_keeps_its_characters() {
    let text = "“a”\u{a0}\u{200b}’\r~~~";
    for literal in [format!("\"{text}\""), format!("`{text}`"), format!("##\"{text}\"##")] {
        for indent in [" ", "\u{a0}"] {
            let script = format!("fn start() {{{indent}throw {literal} }}");
            // Only a script that needs a repair has all its line ends changed.
            let script = if indent == " " { script } else { script.replace('\r', "") };
            let text = if indent == " " { text.to_owned() } else { text.replace('\r', "") };
            assert_eq!(error(&script), format!("line 1: {text}."));
        }
    }
    assert_eq!(error("fn start() { throw `a\n~~~\nb` }"), "line 1: a\n~~~\nb.");
}

#[test]
fn a_script_is_refused_with_the_cause() {
    assert_table(
        "fn start() {}⏎fn onRead(r) {} ⇒ line 2: Nothing calls onRead. If it is meant as a handler, write fn on_read(request).
        fn On_read(r) {} // On_read answers. ⇒ write fn on_read(
        fn onWrite(r, v) {} ⇒ write fn on_write(
        fn on_msg(f, m) {} ⇒ write fn on_message(
        fn handle_message(f, m) {} ⇒ write fn on_message(
        fn onMesage(f, m) {} ⇒ write fn on_message(
        fn on_ack(f, m) {} ⇒ Nothing calls on_ack. The handlers are start(), on_write(
        // Nothing. ⇒ line 1: The script has no handler. This challenge calls start()
        fn helper() {} ⇒ has no handler
        ⏎// A store. fn on_read(r) { reply(r, 0) } ⇒ line 2: The script has no handler, because //
        fn start() { 2 – 1 } ⇒ – (U+2013)
        fn start() { ‘ab’ } ⇒ double quotes
        function start() {} ⇒ in place of function
        def start():⏎  pass ⇒ in place of def
        func start() {} ⇒ in place of func
        pub fn start() {} ⇒ Leave out pub
        class Node {} ⇒ only functions
        use std::cmp; ⇒ cannot import
        fn on_read(request: i64) {} ⇒ Leave out the type
        fn start() -> State {} ⇒ Leave out the type
        fn f(&mut self) {} ⇒ Leave out this parameter
        const N = 3;⏎fn start() { N } ⇒ line 2: A function cannot see N
        let x = 3;⏎fn start() { x = 1; } ⇒ fn x() { … }
        fn f(count) {} fn start() { count } ⇒ as this.count
        fn start() { limit + 1 } fn limit() { 3 } ⇒ limit is a function
        fn f(a) {} fn start() { f(1, 2) } ⇒ The function is f(a).",
        str::to_owned,
    );
}

const HABITS: &str = r#"
    a.filter(|n| n != v) ⇒ line 2: A closure sees only its own parameters, and not v
    a.map(|n| { let k = 1; k + v }) ⇒ and not v
    a.filter(|n| n != this.x) ⇒ A closure has no this
    if true { let k = 1; } a.map(|n| n); k ⇒ end of that block
    let count = 1; cuont ⇒ Did you mean count?
    this.total = 1; total ⇒ this.total
    y = 1; ⇒ Declare it with let
    a.includes(1) ⇒ contains(x) in place of includes
    a.append(1) ⇒ push(item)
    a.length ⇒ len()
    a.length() ⇒ len()
    a.indexOf(1) ⇒ index_of
    a.iter() ⇒ for item in array
    a.clone() ⇒ already copies
    max(a) ⇒ take two numbers
    m.items() ⇒ keys()
    m.insert("a", 1) ⇒ map[key] = value
    m.get("a", 0) ⇒ ?? 0
    m.contains(1) ⇒ to_string()
    for k in m { } ⇒ map.keys()
    for i in range(3) { } ⇒ 0..n
    let p = (1, 2); ⇒ no tuples
    send(0, (v + 1, 2)); ⇒ no tuples
    let (x, y) = a; ⇒ no tuples
    a.0 ⇒ no tuples
    const [x, y] = a; ⇒ declares one variable
    [2, 0] > [1, 1] ⇒ Arrays have no order
    if this.open { } ⇒ A condition must be true or false, but its type is ()
    if v && true { } ⇒ A condition must be
    if !this.open { } ⇒ x == ()
    this.list.push(1) ⇒ A missing field
    this.list[0] = 1; ⇒ missing field
    this.inner.x = 1; ⇒ missing field
    console.log(v); ⇒ print(value)
    fmt.Println(v); ⇒ print(value)
    println!("a"); ⇒ print(value)
    self.x = 1; ⇒ this, not self
    Math.max(1, 2) ⇒ max(a, b)
    Object.keys(m) ⇒ map.keys()
    Date.now() ⇒ no clock
    random() ⇒ no random numbers
    setTimeout(1, 2) ⇒ set_timer(name, ms)
    setTimer(1, 2) ⇒ Did you mean set_timer?
    this.send(1, 2) ⇒ The function is send(to, message).
    send(me, 1) ⇒ parentheses
    v = null; ⇒ Write ()
    v = nil; ⇒ Write ()
    v = True; ⇒ lower case
    v = Some(1); ⇒ the value itself
    v = new Set(); ⇒ only collections
    v = set(); ⇒ only collections
    v = vec![1]; ⇒ in place of vec!
    v = Vec::new(); ⇒ no modules
    v = (x, y) => x; ⇒ Write a closure
    send(, 1); ⇒ Unexpected
    v = 0.5; ⇒ only integers
    v = v as i64; ⇒ cast
    v = v > 0 ? 1 : 2; ⇒ if test
    v = [...a, 1]; ⇒ spread
    v = a[1:2]; ⇒ extract
    v = [1 for x in a]; ⇒ array.map
    v = { x: 1 }; ⇒ # before
    v = {⏎ "x": 1 }; ⇒ # before
    v = f"a"; ⇒ `value ${x}`
    v++; ⇒ += 1
    v--; ⇒ -= 1
    k := 1; ⇒ let x = 1
    let mut k = 1; ⇒ in place of let mut
    let k: i64 = 1; ⇒ Leave out the type
    a.contains(&v) ⇒ Leave out the &
    a.map(x => x) ⇒ Write a closure
    a.map((x) => x) ⇒ Write a closure
    a.sort((x, y) => x - y) ⇒ Write a closure
    a.map(lambda x: x) ⇒ Write a closure
    for (let i = 0; i < 3; i++) { } ⇒ Start a loop
    for (const x of a) { } ⇒ Start a loop
    for i := 0; i < 3; i++ { } ⇒ Start a loop
    for i, x in a { } ⇒ (item, index)
    if v > 0 and v < 2 { } ⇒ &&
    if not v { } ⇒ Write ! in
    if v not in a { } ⇒ !in
    if v is None { } ⇒ x == ()
    if v !== 1 { } ⇒ Compare with !=
    if let Some(x) = v { } ⇒ x == ()
    if v > 0:⏎ v ⇒ no colon
    if v > 0 { } elif v < 0 { } ⇒ else if
    match v { 1 => 2 } ⇒ switch
    switch (v) { case 1: break; } ⇒ in place of case
    delete m.x; ⇒ remove(key)
    # A comment ⇒ Start a comment
    let default = 1; ⇒ The word default is reserved
    v = 1⏎v = 2 ⇒ line 2: End this statement with a semicolon
"#;

#[test]
fn a_habit_from_another_language_gets_advice() {
    assert_table(HABITS, |body| {
        format!("fn start() {{ let a = [1, 2]; let m = #{{}}; let v = 1;\n{body}\n}}")
    });
}

#[test]
fn texts_comments_and_valid_code_get_no_advice() {
    let plain = error("fn start() { let a = 1; a + ; }");
    for code in [
        r#"let a = "null and x++ ? it's"; a + ;"#,
        "let a = `var ${1} ===`; a /* for (let */ + ; // self.x or y\n",
        "let a = switch 'a' { 'a' => 1 }; a + ;",
        "let and = 1; and + ;",
    ] {
        assert_eq!(error(&format!("fn start() {{ {code} }}")), plain, "{code}");
    }
}

#[test]
fn helpers_and_dead_code_leave_a_solution_valid() {
    let solution = challenge("register").solution.as_ref().unwrap();
    for extra in [
        "fn onRead(r) {} fn onTimer(name) {} fn init() {}",
        "fn on_restart(a, b) {} fn other() { on_restart(1, 2) }",
        "// on_idle is unused.\nfn on_idle() {}",
    ] {
        assert_eq!(error(&format!("{solution}{extra}")), "", "{extra}");
    }
    for (parameters, call) in
        [("a", "cancel_timer(1)"), ("a", "this.cancel_timer(1)"), ("", "this.cancel_timer()")]
    {
        let script = format!("fn cancel_timer({parameters}) {{ 7 }} fn start() {{ throw {call} }}");
        assert_eq!(error(&script), "line 1: 7.");
    }
    let mut restarts = challenge("register").clone();
    restarts.faults.restarts = true;
    let refusal = error_in(&restarts, "fn on_restart(a) {}").expect("an error");
    assert_eq!(refusal.message, "Write this handler as fn on_restart().");
}

fn warned(script: &str) -> Vec<String> {
    warnings(script, challenge("register").model()).iter().map(ToString::to_string).collect()
}

#[test]
fn likely_mistakes_get_warnings() {
    let script = "set_timer(1, 1); print(1);
        fn init() { #{ time: 0 } }
        fn on_message(from, m) { if m.time > this.tmie { this.tmie + m.other } }
        fn on_propose(value) {}
        fn unused(n) { unused(n) } // unused()
        fn on_restart() {}";
    assert_eq!(
        warned(script),
        [
            "line 1: Code outside a function never runs. Move it into start().",
            "line 2: Nothing calls init. If it is meant as a handler, write fn start().",
            "line 3: The field tmie is never written, so it is always (). Did you mean time?",
            "line 3: The field other is never written, so it is always ().",
            "line 4: This challenge never calls the handler on_propose.",
            "line 5: Nothing calls the function unused.",
            "line 6: This challenge never calls the handler on_restart.",
        ]
    );
    let typo = start("converge", "gossip").replace("> this.version", "> this.verison");
    assert!(warned(&format!("```\n{typo}```"))[0].ends_with("Did you mean version?"));
}

#[test]
fn correct_scripts_get_no_warnings() {
    for script in [
        r#"fn start() { this["n" + me()] = 1; this.n0 }"#,
        r#"fn start() { for k in ["a", "b"] { this.set(k, 1) } #{ "c": this.a }.c }"#,
        "fn start() { this[`${0}`] = [1].len; `${f()}` } private fn f() {};",
        r#"fn start() { [1].map("f"); [1].map(Fn("g")) } fn f(x) {} fn g(x) {}"#,
        r#"fn on_message(from, m) { this.call(Fn("on_" + m)) } fn on_ack() {}"#,
    ] {
        assert!(Attack::new(challenge("register"), script).is_ok(), "{script}");
        assert_eq!(warned(script), [""; 0], "{script}");
    }
    for challenge in CHALLENGES.iter() {
        for script in challenge.starts.iter().map(|it| &it.script).chain(&challenge.solution) {
            assert_eq!(warnings(script, challenge.model()), [], "{script}");
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 600, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_text_is_checked_without_a_panic(
        script in r#"(fn start\(\) \{|fn |```|~~~|\$\{|#\{|/\*|\*/|//|let |[a0é“”’"'`#\\(){}|.,:;= \n\r\x{a0}\x{200b}]){0,14}"#,
    ) {
        if let Err(error) = Attack::new(challenge("register"), &script) {
            prop_assert!(error.line >= 1 && !error.message.is_empty());
        }
        let lines = script.split(['\n', '\r']).count() as u32;
        for warning in warnings(&script, challenge("register").model()) {
            prop_assert!((1..=lines).contains(&warning.line));
        }
    }
}

#[test]
fn an_unused_function_without_the_parameters_of_a_handler_gets_only_a_warning() {
    for (id, function) in [("rounds", "timeout()"), ("register", "get()"), ("gossip", "msg(a)")] {
        let script = format!("fn start() {{}}\nfn {function} {{ 100 }}");
        assert_eq!(error_in(challenge(id), &script), None, "{function}");
        let lines = warnings(&script, challenge(id).model()).into_iter().map(|it| it.line);
        assert_eq!(lines.collect::<Vec<_>>(), [2], "{function}");
    }
    assert!(error_in(challenge("rounds"), "fn start() {} fn timeout(name) {}").is_some());
}
