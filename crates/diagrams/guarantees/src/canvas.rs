//! Draws the editor: the graph of services, above a row of tools that change it.
//!
//! Each service is a *card*, and each call is an arrow. A *capsule* on the arrow represents the
//! call's context: the session token, the idempotency key and the client's identity. Every replica
//! runs all services, so a card lists one value per replica.

use super::chain::{AVAILABILITY_SPEC, ServiceKind};
use super::compose::{Composition, Graph};
use super::edit::TOOLS;
use super::lattice::Axis;
use super::target::{Call, ChainTarget};
use diagram_kit::parts::text;
use i18n::{tr, translate};
use machine::{NodeId, Ratio};
use protocols::store::client::{Key, Process, Value};
use protocols::store::services::{CallContext, Flag, Role, SERVICES_MAX, Services, State};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use sim::World;
use store_kit::cluster::{self, Cluster, Run, text::server};

pub const CARD: Style = Style::stroke(Color::Blue, 1.5).filled(Color::Surface);
pub const TOOL: Style = Style::stroke(Color::Gray, 1.0).dashed();

/// The room between two columns, for an arrow and its capsule.
const COLUMN_GAP: f32 = 30.0;
/// The height of a line in a card.
const LINE_HEIGHT: f32 = 18.0;
/// The width that a column needs. More columns than fit wrap into further rows.
const COLUMN_WIDTH: f32 = 125.0;
const CARD_WIDTH_MAX: f32 = 220.0;
const TOOL_WIDTH_MAX: f32 = 96.0;
/// Half the height of a tool.
const TOOL_RADIUS: f32 = 12.0;
const HEADING_HEIGHT: f32 = 30.0;
const TOOLBAR_HEIGHT: f32 = 36.0;

/// Draws the capsule that represents a call's context. A red capsule is struck through.
pub fn draw_capsule(scene: &mut Scene, at: Point, color: Color, is_active: bool) {
    let style = Style::stroke(color, 1.5);
    scene.rect(
        Rect::around(at, 6.5, 4.0),
        4.0,
        style.filled(if is_active { color } else { Color::Surface }),
    );
    if color == Color::Red {
        scene.line(at.offset(-4.0, 7.0), at.offset(4.0, -7.0), style);
    }
}

/// Returns the name of a store's consistency level, if that level has no staleness bound.
fn level_label(kind: ServiceKind) -> &'static str {
    match kind {
        ServiceKind::Linearizable => tr!("linearizable"),
        ServiceKind::Serializable => tr!("serializable"),
        ServiceKind::Snapshot => tr!("snapshot"),
        ServiceKind::ReadAtomic => tr!("read atomic"),
        ServiceKind::Sequential => tr!("sequential"),
        ServiceKind::Causal => tr!("causal"),
        _ => tr!("eventual"),
    }
}

/// Draws lines of text in a box. A low box omits the last lines, which its tooltip still has.
pub fn draw_lines(scene: &mut Scene, rect: Rect, lines: &[(&[&str], TextStyle)]) {
    let lines = lines.iter().filter(|(texts, _)| texts.iter().any(|text| !text.is_empty()));
    let height = lines.clone().map(|(_, style)| style.font.line_height()).fold(1.0, f32::max);
    let count = lines.clone().count().min((rect.h / height) as usize);
    let block = rect.centered(
        (rect.w - if rect.w > 100.0 { 8.0 } else { 2.0 }).max(0.0),
        height * count as f32,
    );
    for (index, (texts, style)) in lines.take(count).enumerate() {
        scene.fit_text(block.row(index, count, 0.0), texts, style.middle());
    }
}

/// The data from which the graph of services is drawn.
pub struct Canvas<'a> {
    pub graph: &'a Graph,
    pub composed: &'a [Composition],
    pub run: &'a Run<Services>,
}

impl Canvas<'_> {
    /// Draws the editor. Returns the rectangles of the tools, followed by those of the services.
    pub fn draw(&self, area: Rect, scene: &mut Scene) -> Vec<Rect> {
        scene.heading(area, tr!("Calls, from the clients (right) to the stores (left)"));
        let mut rects = Vec::new();
        let tool_width = ((area.w - 12.0) / TOOLS.len() as f32).min(TOOL_WIDTH_MAX);
        for (index, (_, text, description)) in TOOLS.iter().enumerate() {
            let slots_from_middle = index as f32 - (TOOLS.len() / 2) as f32;
            let x = area.center().x + tool_width * slots_from_middle;
            let center = Point::new(x, area.bottom() - 20.0);
            let rect = Rect::around(center, tool_width / 2.0 - 1.5, TOOL_RADIUS);
            rects.push(rect);
            if scene.print {
                continue;
            }
            scene.rect(rect, TOOL_RADIUS, TOOL);
            scene.text_middle(
                rect.center(),
                translate(text),
                TextStyle::new(if tool_width < 80.0 { 12.0 } else { 13.0 }).middle(),
            );
            let hit = Hit::new(ChainTarget::Tool(index as u8), translate(description), rect);
            scene.add_hit(hit.symbol("tool"));
        }
        let graph_height = area.h - (HEADING_HEIGHT + TOOLBAR_HEIGHT);
        let graph_area =
            Rect::new(area.x + 8.0, area.y + HEADING_HEIGHT, area.w - 10.0, graph_height);
        self.lay_out(graph_area, &mut rects);
        let cards = &rects[TOOLS.len()..];
        self.draw_call(None, 0, cards, scene);
        for (index, service) in (0..).zip(&self.graph.services.graph) {
            service
                .calls
                .iter()
                .for_each(|callee| self.draw_call(Some(index), *callee, cards, scene));
        }
        (0..).zip(cards).for_each(|(index, card)| self.draw_card(index, *card, scene));
        rects
    }

    /// Appends a rectangle for each service, in the column of its longest path from the clients.
    /// The clients are on the right, as in the main picture. Columns that do not fit wrap into
    /// further rows, which alternate in direction.
    fn lay_out(&self, area: Rect, rects: &mut Vec<Rect>) {
        let services = &self.graph.services.graph;
        // Each service has a `depth`, and a `rank` among the `count` services of that depth. Each
        // row has as many `lanes` as its fullest column has services.
        let [mut depth, mut rank, mut count, mut lanes] = [[0_usize; SERVICES_MAX]; 4];
        let columns_per_row = ((area.w / COLUMN_WIDTH) as usize).max(3);
        let mut columns = 1;
        // Callers precede their callees, so a service's depth is final when the loop reaches it.
        for (index, service) in services.iter().enumerate() {
            let level = depth[index];
            rank[index] = count[level];
            columns = columns.max(level + 1).min(columns_per_row);
            count[level] += 1;
            lanes[level / columns_per_row] = lanes[level / columns_per_row].max(count[level]);
            for callee in service.calls.iter().map(|callee| usize::from(*callee)) {
                depth[callee] = depth[callee].max(level + 1);
            }
        }
        let lanes_above = |row: usize| lanes[..row].iter().sum::<usize>() as f32;
        let total_lanes = lanes_above(SERVICES_MAX);
        let (column_width, lane_height) = (area.w / columns as f32, area.h / total_lanes);
        let has_second_row = lanes[1] > 0;
        let gap = if has_second_row { 22.0 } else { 8.0 };
        let card_width = (column_width - COLUMN_GAP).clamp(8.0, CARD_WIDTH_MAX);
        let card_height = (lane_height - gap).clamp(LINE_HEIGHT, LINE_HEIGHT * 5.5);
        for index in 0..services.len() {
            let (row, column) = (depth[index] / columns_per_row, depth[index] % columns_per_row);
            let column = if row % 2 == 1 { column } else { columns - 1 - column };
            let lane = lanes[row] as f32 * (rank[index] as f32 + 0.5) / count[depth[index]] as f32;
            let x = area.x + column_width * (column as f32 + 0.5) - COLUMN_GAP / 2.0;
            let middle = Point::new(x, area.y + lane_height * (lanes_above(row) + lane));
            rects.push(Rect::around(middle, card_width / 2.0, card_height / 2.0));
        }
    }

    /// Returns the state of each replica, or `None` for a replica that is down.
    fn replicas(&self) -> impl Iterator<Item = Option<&State>> {
        (0..self.run.setup().machine.workload.servers).map(|node| {
            match self.run.playhead().state(NodeId(node)) {
                Some(Process::Server(state)) => Some(state),
                _ => None,
            }
        })
    }

    /// Returns the context of a call in progress at the playhead, from the first replica that has
    /// such a call. A `caller` of `None` is a client.
    pub fn call_context(&self, caller: Option<u8>, callee: u8) -> Option<CallContext> {
        self.replicas().find_map(|state| state?.call_context(caller, callee))
    }

    fn draw_call(&self, caller: Option<u8>, callee: u8, cards: &[Rect], scene: &mut Scene) {
        let to = cards[usize::from(callee)];
        let clients = Rect::new(to.right() + COLUMN_GAP - 2.0, to.y, 0.0, to.h);
        let from = caller.map_or(clients, |caller| cards[usize::from(caller)]);
        // An arrow joins the sides of cards in different columns, and points down within a column.
        let side = |rect: Rect, other: Rect| {
            let stacked = rect.x < other.right() && other.x < rect.right();
            rect.nearest(Point::new(
                other.center().x,
                if stacked { other.y } else { rect.center().y },
            ))
        };
        let (mut start, mut tip) = (side(from, to), side(to, from));
        let mut middle = start.lerp(tip, 0.5).toward(start, 3.0);
        // A call that skips a service bends over it.
        let crossed =
            |card: &&Rect| (1..8).any(|step| card.contains(start.lerp(tip, step as f32 / 8.0)));
        if let Some(card) = cards.iter().find(crossed) {
            middle = Point::new(card.center().x, card.y - 14.0);
            (start, tip) = (from.nearest(middle), to.nearest(middle));
        }
        scene
            .path()
            .move_to(start)
            .line_to(middle)
            .line_to(tip)
            .draw(Style::stroke(Color::Muted, 1.25));
        scene.arrow_head(middle, tip, 6.0, Style::fill(Color::Muted));
        let has_lost_key_or_identity = self.graph.has_flag_upstream(caller, Flag::Rekey)
            || self.graph.has_flag_upstream(caller, Flag::Anonymous);
        let (color, symbol) = if has_lost_key_or_identity {
            (Color::Red, "stripped")
        } else {
            (Color::Cyan, "capsule")
        };
        let is_active = self.call_context(caller, callee).is_some();
        draw_capsule(scene, middle, color, is_active);
        let target = ChainTarget::Context(Call { caller, callee });
        let label = tr!("Context of a call to {service}", service = self.graph.name(callee));
        scene.add_hit(Hit::new(target, label, Rect::around(middle, 12.0, 12.0)).symbol(symbol));
    }

    /// Returns three wordings of a service's settings: all of them, the most important one, and
    /// its shortest form.
    pub fn setting_wordings(&self, index: u8) -> [String; 3] {
        let (kind, vector) = self.graph.standalone[usize::from(index)];
        let service = self.graph.service(index);
        let both = |long: &str, short: &str| [long.to_owned(), short.to_owned()];
        let mut phrases = Vec::new();
        match service.role {
            Role::Cache(lifetime) => {
                let lifetime = scene::number::duration(lifetime.as_us());
                phrases.push([tr!("caches for {lifetime}"), lifetime]);
            }
            Role::Store(_) if kind == ServiceKind::Bounded => {
                let lag = Axis::Recency.text(vector[Axis::Recency]);
                phrases.push([tr!("lags up to {lag}"), tr!("lags {lag}")]);
            }
            Role::Store(_) => phrases.push(both(level_label(kind), level_label(kind))),
            Role::Router => phrases.push(both(tr!("routes by key"), tr!("by key"))),
            Role::Gateway if service.calls.len() > 1 => {
                phrases.push(both(tr!("first success"), tr!("fans out")));
            }
            Role::Gateway => {}
        }
        if let Some(expiry) = service.expiry {
            let time = scene::number::duration(expiry.as_us());
            phrases.push([tr!("credentials expire at {time}"), tr!("until {time}")]);
        }
        for (flag, long, short) in [
            (Flag::Token, tr!("tokens"), tr!("tokens")),
            (Flag::Fallback, tr!("fallback"), tr!("fallback")),
            (Flag::Rekey, tr!("new key per retry"), tr!("new keys")),
            (Flag::Anonymous, tr!("drops the identity"), tr!("no identity")),
        ] {
            phrases.extend(service.has(flag).then(|| both(long, short)));
        }
        if service.up < Ratio::ONE {
            let share = AVAILABILITY_SPEC.text(service.up.into());
            phrases.push([tr!("{share} available"), share]);
        }
        let all =
            text::attributes(&phrases.iter().map(|[long, _]| long.as_str()).collect::<Vec<_>>());
        let [first, short] = phrases.into_iter().next().unwrap_or_default();
        [all, first, short]
    }

    /// Returns the first key for which a service reaches a store that the clients also reach.
    pub fn key(&self, index: u8) -> Key {
        let graph = self.graph;
        let (entry_service, none_down) = (0, 0);
        let handles = |key: &Key| {
            let stores_from = |service| graph.reachable_stores(service, *key, none_down);
            stores_from(entry_service) & stores_from(index) != 0
        };
        (0..graph.keys).find(handles).unwrap_or_default()
    }

    /// Returns the value that a service holds for its first key in a replica's state.
    pub fn value(&self, index: u8, state: &State) -> Option<Value> {
        match self.graph.service(index).role {
            Role::Store(store) => self.graph.services.stores[usize::from(store)]
                .readable_value(state.store(store.into()), self.key(index)),
            Role::Cache(_) => state.cached(index, self.key(index)),
            _ => None,
        }
    }

    /// Returns the value that a service would return at one replica.
    pub fn readable_value(
        &self,
        world: &World<Cluster<Services>>,
        index: u8,
        replica: NodeId,
    ) -> Option<Value> {
        // A linearizable store never returns the value of a replica that lags.
        let state =
            match (self.graph.service(index).role, self.graph.standalone[usize::from(index)].0) {
                (Role::Store(store), ServiceKind::Linearizable) => {
                    (0..self.run.setup().machine.workload.servers)
                        .filter_map(|node| cluster::server(world, NodeId(node)))
                        .max_by_key(|it| it.store(store.into()).raft().commit_index())
                }
                _ => cluster::server(world, replica),
            };
        self.value(index, state?)
    }

    /// Lists the value of a service's first key at each replica that has one: `x = 1 at A, 4 at B`.
    fn values(&self, index: u8) -> String {
        let mut values = Vec::new();
        for (node, state) in (0_u8..).zip(self.replicas()) {
            // The value 0 means that the key is empty.
            let value = state.and_then(|state| self.value(index, state)).filter(|value| *value > 0);
            values.extend(
                value
                    .map(text::value)
                    .map(|value| tr!("{value} at {replica}", replica = server(node))),
            );
        }
        if values.is_empty() {
            return String::new();
        }
        let values: Vec<&str> = values.iter().map(String::as_str).collect();
        format!("{} = {}", text::key(self.key(index)), text::attributes(&values))
    }

    /// Returns the hit region of a service.
    pub fn service_hit(&self, index: u8, rect: Rect) -> Hit {
        let (name, [all, ..]) = (self.graph.label(index), self.setting_wordings(index));
        let label = text::attributes(&[&name, &all]);
        Hit::new(ChainTarget::Service(index), label, rect).symbol("part")
    }

    /// Draws as much as fits of a service's name, settings and values.
    fn draw_card(&self, index: u8, card: Rect, scene: &mut Scene) {
        let (name, settings) = (self.graph.label(index), self.setting_wordings(index));
        let style = TextStyle::new(match card.w {
            ..90.0 => 12.0,
            ..190.0 => 13.0,
            _ => 15.0,
        });
        // Each line lists its wordings, longest first.
        let lines: [(&[&str], TextStyle); 3] = [
            (&[&name], style.bold()),
            (&settings.each_ref().map(String::as_str), style),
            (&[&self.values(index)], style.muted()),
        ];
        scene.rect(card, 6.0_f32.min(card.w / 2.0), CARD);
        draw_lines(scene, card, &lines);
        scene.add_hit(self.service_hit(index, card));
    }
}
