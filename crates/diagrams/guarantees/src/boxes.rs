//! The top of the main picture: a box for each service and one for the clients, the buttons that
//! add and remove services, and the *trip* of one request to the service that answers it and back.

use super::canvas::Contents;
use super::edit::Tool;
use super::lanes::{Lanes, Layout, TRACK_HEIGHT};
use super::stages::Stage;
use super::target::ChainTarget;
use super::trips::Trip;
use diagram_kit::cast::{self, Fill, Message, progress};
use figure::RunTarget;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::{Key, Op, Outcome, Value};
use protocols::store::services::SERVICES_MAX;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};
use store_kit::cluster::{ClientOperation, text as cluster_text};

/// The vertical gap between the boxes of parallel services.
const BOX_GAP: f32 = 4.0;
const BUTTON_TEXT: TextStyle = TextStyle::new(13.0).middle();

/// Returns the style of a box that holds a value, and the colour of the text in it.
pub fn box_styles(is_newest: bool) -> (Style, Token) {
    let (outline, fill) =
        if is_newest { (Token::Blue, Token::Blue) } else { (Token::Ink, Token::Surface) };
    (Style::stroke(outline, 1.5).filled(fill), scene::tokens::text_on(fill))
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

impl Lanes<'_> {
    /// Returns the request that the clients' box describes: the followed one, or else the latest.
    fn request(&self) -> Option<&ClientOperation> {
        let latest = || {
            self.report.operations().iter().rfind(|operation| operation.invoked <= self.report.now)
        };
        self.trip.map(|trip| trip.request).or_else(latest)
    }

    /// Returns the replica whose values the boxes show: the one that received the latest read.
    fn replica(&self) -> NodeId {
        let until = self.trip.map_or(self.report.now, |trip| trip.request.invoked);
        let mut latest = self.report.operations().iter().rev();
        let read = latest
            .find(|operation| operation.invoked <= until && matches!(operation.op, Op::Read(_)));
        read.map_or(NodeId(0), |read| self.report.receiver(read))
    }

    /// Returns the ends of the followed request's trip, below the clients and below the service
    /// that answers it.
    fn trip_ends(trip: &Trip<'_>, layout: &Layout) -> [Point; 2] {
        let has_service = |stage: &Stage| {
            stage.services.contains(&trip.service) || stage.merged.contains(&trip.service)
        };
        let column = layout.column(layout.stages.iter().position(has_service).unwrap_or_default());
        let y = layout.boxes.bottom() + TRACK_HEIGHT / 2.0 - 1.0;
        [layout.clients, column].map(|rect| Point::new(rect.center().x, y))
    }

    /// Adds the hit region of the followed request, which lies behind the boxes on its path.
    pub(super) fn add_trip_hit(&self, layout: &Layout, scene: &mut Scene) {
        let Some(trip) = self.trip else { return };
        let x = Self::trip_ends(trip, layout)[1].x - layout.column(0).w / 2.0;
        let (w, h) = (layout.clients.right() - x, layout.boxes.h + TRACK_HEIGHT);
        let label = tr!("Latest request: {request}", request = trip.label(self.report.now).0);
        scene.add_hit(Hit::pointer_only(
            ChainTarget::Trip,
            label,
            Rect { x, w, h, ..layout.boxes },
        ));
    }

    /// Draws the followed request on its way to the service that answers it, and then the reply.
    pub(super) fn draw_trip(&self, layout: &Layout, scene: &mut Scene) {
        let now = self.report.now;
        let Some(trip) = self.trip.filter(|trip| now < trip.ended) else { return };
        let ([start, turn], (label, token)) = (Self::trip_ends(trip, layout), trip.label(now));
        let (path, share) = if now < trip.answered {
            ((start, turn), progress(trip.request.invoked, trip.answered, now))
        } else {
            ((turn, start), progress(trip.answered, trip.ended, now))
        };
        let fill = if token == Token::Red { Fill::Pale } else { Fill::Hollow };
        let value = cast::Value { text: label, fill, tint: Some(token) };
        Message { target: ChainTarget::Trip.into(), value }.draw(scene, path, share);
    }

    /// Returns the colour of the reply, if it has passed through this service.
    fn reply_token(&self, service: u8) -> Option<Token> {
        let trip = self.trip.filter(|trip| trip.answered <= self.report.now)?;
        let is_on_path = self.canvas.graph.chain.reachable_from(service).contains(&trip.service);
        is_on_path.then(|| trip.label(self.report.now).1)
    }

    /// Draws a box for each service, and an arrow for each path of an answer.
    pub(super) fn draw_services(&self, layout: &Layout, scene: &mut Scene) {
        let mut boxes = [layout.boxes; SERVICES_MAX];
        for (index, stage) in layout.stages.iter().enumerate() {
            for (rank, service) in stage.services.iter().enumerate() {
                let rect = layout.column(index).row(rank, stage.services.len(), BOX_GAP);
                stage.merged.iter().chain([service]).for_each(|it| boxes[usize::from(*it)] = rect);
            }
        }
        // Merged services share a box, so the test below leaves out the arrows between them.
        let mut arrow = |service: u8, to: Rect| {
            let from = boxes[usize::from(service)];
            if from.right() < to.x {
                let start = Point::new(from.right(), from.center().y);
                // A call that skips a stage passes under the boxes between.
                let skips = to.x - from.right() > layout.column(0).w + layout.gap;
                let tip = Point::new(to.x, if skips { to.bottom() - 6.0 } else { start.y });
                let tip = to.inset(0.0, (to.h / 2.0).min(6.0)).nearest(tip);
                let bends = [start.x + layout.gap / 2.0, to.x - layout.gap * 0.8];
                let bends = bends.map(|x| Point::new(x, layout.boxes.bottom() + 8.0));
                let points =
                    if skips { vec![start, bends[0], bends[1], tip] } else { vec![start, tip] };
                let (before, size) = (points[points.len() - 2], (layout.gap / 2.8).min(7.0));
                let (token, width) =
                    self.reply_token(service).map_or((Token::Muted, 1.25), |token| (token, 2.5));
                scene.path().polyline(points).draw(Style::stroke(token, width));
                scene.arrow_head(before, tip, size, Style::fill(token));
            }
        };
        // Service 0 answers the clients.
        arrow(0, layout.clients);
        for (service, to) in self.canvas.graph.services.graph.iter().zip(boxes) {
            service.calls.iter().for_each(|callee| arrow(*callee, to));
        }
        for stage in &layout.stages {
            for &service in &stage.services {
                let rect = boxes[usize::from(service)];
                self.draw_service(layout, (service, stage.merged.len()), rect, scene);
                if !scene.print {
                    self.draw_buttons(service, rect, layout, scene);
                }
            }
        }
    }

    /// Draws the buttons above a service and above its arrow, if their edits are possible. A
    /// service without room for them has the same edits in its menu.
    fn draw_buttons(&self, service: u8, rect: Rect, layout: &Layout, scene: &mut Scene) {
        let (graph, pitch) = (self.canvas.graph, rect.w + layout.gap);
        let (name, y) = (graph.noun(service), layout.boxes.y - TRACK_HEIGHT / 2.0);
        let has_two = pitch >= 120.0;
        let mut button = |target, texts: [&str; 2], label: String, x| {
            let room = Rect::around(Point::new(x, y), (pitch / 4.0 + 2.0).min(36.0), 8.0);
            scene.fit_text(room, &texts, BUTTON_TEXT.muted());
            scene.add_hit(Hit::new(target, label, room).symbol("edit"));
        };
        if rect.y > layout.boxes.y {
            return;
        }
        if has_two && graph.chain.apply(Tool::Remove, service).is_some() {
            let label = tr!("Take {name} out of the chain");
            button(ChainTarget::Remove(service), [tr!("− remove"), "−"], label, rect.center().x);
        }
        if graph.standalone.len() < SERVICES_MAX {
            let label = tr!("Insert a service in front of {name}");
            let x = rect.right() + layout.gap / 2.0;
            button(ChainTarget::Insert(service), [tr!("+ add"), "+"], label, x);
        }
    }

    /// Returns true if this is the value of the last write to its key that has not been refused.
    fn is_newest(&self, (key, value): (Key, Value)) -> bool {
        let now = self.report.now;
        let last = self.report.operations().iter().rfind(|it| {
            matches!(it.op, Op::Write(written, _) if written == key)
                && it.invoked <= now
                && it.ended_by(now) != Some(Outcome::Refused)
        });
        last.is_some_and(|write| write.op == Op::Write(key, value))
    }

    /// Draws the box of a service, which also represents `merged` other services.
    fn draw_service(
        &self,
        layout: &Layout,
        (service, merged): (u8, usize),
        rect: Rect,
        scene: &mut Scene,
    ) {
        let graph = self.canvas.graph;
        let title = graph.box_label(service, merged + 1);
        let mut settings = self.canvas.setting_wordings(service);
        let mut contents = self.canvas.contents_at(service, self.replica());
        if merged > 0 {
            (settings, contents) = ([tr!("in series"); 3].map(str::to_owned), Contents::default());
        }
        let (body, ink) = box_styles(contents.held.is_some_and(|it| self.is_newest(it)));
        let style = layout.text.token(ink);
        let mut lines: [(&[&str], TextStyle); 3] = [
            (&[&title, graph.role_label(service)], style.bold()),
            (&settings.each_ref().map(String::as_str), style),
            (&[&contents.text, contents.brief], style),
        ];
        // A value matters more than a setting.
        if rect.h < 3.0 * style.font.line_height() {
            lines.swap(1, 2);
        }
        scene.rect(rect, 6.0_f32.min(rect.h / 2.0).min(rect.w / 2.0), body);
        draw_lines(scene, rect, &lines);
        scene.add_hit(self.canvas.service_hit(service, rect));
    }

    /// Draws the box of the client that has made the latest request.
    pub(super) fn draw_clients(&self, layout: &Layout, scene: &mut Scene) {
        let (latest, now) = (self.request(), self.report.now);
        let client = latest.map_or(NodeId(self.names.servers), |operation| operation.id.client);
        let name = cluster_text::client(self.names, client);
        let (state, result) = match latest.map(|operation| (operation.op, operation.ended_by(now)))
        {
            None => (tr!("state of a client" => "idle"), None),
            Some((Op::Read(key), Some(Outcome::Read(value, _)))) => {
                (tr!("state of a client" => "read"), Some((key, value)))
            }
            Some((Op::Write(key, value), Some(Outcome::Written))) => {
                (tr!("state of a client" => "wrote"), Some((key, value)))
            }
            Some((_, None)) => (tr!("state of a client" => "waiting"), None),
            Some((_, Some(Outcome::Refused))) => (tr!("refused"), None),
            _ => (tr!("no answer"), None),
        };
        let is_stale = result.is_some() && latest.is_some_and(|it| it.stale.is_some());
        let state = if is_stale { tr!("stale read") } else { state };
        let (token, width) = if is_stale { (Token::Red, 2.5) } else { (Token::Ink, 1.5) };
        let value = result.map(|(key, value)| cluster_text::assignment(key, value));
        let short = result.map(|(_, value)| cluster_text::value_or(value, tr!("value" => "empty")));
        let style = layout.text.token(token);
        let lines: [(&[&str], TextStyle); 3] = [
            (&[&name], style.bold()),
            (&[state], style),
            (&[&value.unwrap_or_default(), &short.unwrap_or_default()], style),
        ];
        scene.rect(layout.clients, 6.0, Style::stroke(token, width).filled(Token::Surface));
        draw_lines(scene, layout.clients, &lines);
        let target = self.names.name(client);
        scene.add_hit(Hit::new(RunTarget::Process(&target), name, layout.clients));
    }
}
