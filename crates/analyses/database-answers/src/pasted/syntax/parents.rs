//! The sections, mappings and brackets that enclose the present position in a text.

/// The largest depth that is kept, which bounds the time.
const DEPTH_MAX: usize = 64;

/// The number of parents that an entry keeps.
const KEPT_PARENTS: usize = 4;

/// The number of characters that an entry keeps of each parent, which bounds the memory.
const NAME_MAX: usize = 32;

/// The syntax that makes a name the parent of others.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// `[name]`, until the next section.
    Section,
    /// `name:`, with deeper lines below it.
    Block,
    /// `name: |`, whose deeper lines are a file of their own.
    File,
    /// A bracket, which may follow a name.
    Bracket,
    /// Unknown words before a pair, as in `ALTER ROLE app SET`, until the statement ends.
    Words,
    /// A name whose value has further pairs.
    Value,
}

#[derive(Clone, Copy)]
pub struct Parent<'a> {
    pub kind: Kind,
    pub name: &'a str,
    /// The column of the name, or that of a bracket's line.
    pub column: usize,
    pub line: usize,
}

/// The parents, outermost first.
#[derive(Default)]
pub struct Parents<'a>(Vec<Parent<'a>>);

impl<'a> Parents<'a> {
    pub fn open(&mut self, parent: Parent<'a>) {
        if parent.kind == Kind::Section {
            self.close_while(|it| it.kind == Kind::Section);
        }
        if self.0.len() < DEPTH_MAX {
            self.0.push(parent);
        }
    }

    /// Closes the parents that a line with this indentation is outside of.
    pub fn begin_line(&mut self, column: usize) {
        self.0.retain(|it| it.kind != Kind::Words);
        // A bracket that never closes must not adopt the rest of the text.
        self.close_while(|it| match it.kind {
            Kind::Block | Kind::File => column <= it.column,
            _ => column < it.column,
        });
    }

    pub fn end_statement(&mut self) {
        self.close_while(|it| it.kind == Kind::Words);
    }

    pub fn close_bracket(&mut self) {
        let innermost =
            self.0.iter().rposition(|it| matches!(it.kind, Kind::Bracket | Kind::Value));
        if let Some(index) = innermost.filter(|it| self.0[*it].kind == Kind::Bracket) {
            self.0.truncate(index);
        }
    }

    fn close_while(&mut self, is_closed: impl Fn(&Parent<'a>) -> bool) {
        while self.0.last().is_some_and(&is_closed) {
            self.0.pop();
        }
    }

    pub fn depth(&self) -> usize {
        self.0.len()
    }

    pub fn close_to(&mut self, depth: usize) {
        self.0.truncate(depth);
    }

    pub fn has(&self, kind: Kind) -> bool {
        self.0.iter().any(|it| it.kind == kind)
    }

    /// Returns the line on which the present file or section begins, or 0 at the top level. Within
    /// any other parent, there is none.
    pub fn file(&self) -> Option<usize> {
        let Some(parent) = self.0.last() else { return Some(0) };
        matches!(parent.kind, Kind::Section | Kind::File).then_some(parent.line)
    }

    /// Returns the names within the present file, innermost first.
    pub fn names(&self) -> impl Iterator<Item = &'a str> {
        let own = self.0.iter().rev().take_while(|it| it.kind != Kind::File);
        own.map(|it| it.name).filter(|it| !it.is_empty())
    }

    /// Returns the innermost names, with a dot after each.
    pub fn path(&self) -> String {
        let names: Vec<_> = self.names().take(KEPT_PARENTS).collect();
        let end = |name: &'a str| {
            &name[name.char_indices().nth_back(NAME_MAX - 1).map_or(0, |it| it.0)..]
        };
        names.into_iter().rev().flat_map(|it| [end(it), "."]).collect()
    }
}
