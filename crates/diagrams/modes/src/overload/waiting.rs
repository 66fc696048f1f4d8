//! Follows one request through the queue: the one that is last in it at a sample.
//!
//! The busy server's messages take no time, so this wait is the only journey that a request makes.

use super::params::QueueOrder;
use super::run::LoadRun;
use super::sample::Total;
use crate::target::ModesTarget;
use diagram_kit::cast::{self, Fill, Message, Value};
use figure::KeyMessage;
use i18n::tr;
use machine::Time;
use scene::{Beat, Hit, Point, Rect, Scene};

/// Returns the request that is last in a backlog at the time `at`, until the server has finished it.
/// The samples determine that time only if the server works in order of arrival, and does not crash.
pub fn last_request(run: &LoadRun, at: Time) -> Option<KeyMessage> {
    let (params, start) = (run.params(), run.sample(at));
    if params.order != QueueOrder::Oldest || !start.has_backlog(params) {
        return None;
    }
    let turn = start.total(Total::Served) + start.queued;
    let later = run.samples(Time::MAX)[run.samples(at).len()..].iter();
    let end =
        later.take_while(|it| !it.conditions.down).find(|it| it.total(Total::Served) >= turn)?;
    let target = ModesTarget::Waiting(at.as_us()).into();
    Some(KeyMessage { target, sent: at, ended: end.at })
}

/// Draws each request that the narration follows, on its way through the queue's `gauge`.
pub fn draw(run: &LoadRun, now: Time, gauge: Rect, beat: &Beat, scene: &mut Scene) {
    for target in beat.key_messages.clone() {
        let Some(ModesTarget::Waiting(us)) = target.decode() else { continue };
        let Some(request) = last_request(run, Time::us(us)).filter(|it| now < it.ended) else {
            continue;
        };
        let share = (run.sample(request.sent).queued as f32 / run.params().queue as f32).min(1.0);
        let front = Point::new(gauge.right(), gauge.center().y);
        let progress = cast::progress(request.sent, request.ended, now);
        let seconds = scene::number::seconds(now.saturating_sub(request.sent).as_us(), 1);
        let label = tr!("waits {seconds} s");
        let message = Message { target, value: Value::new(&*label, Fill::Hollow) };
        let path = (front.offset(-share * gauge.w, 0.0), front);
        let rect = message.draw(scene, path, progress, beat);
        scene.add_hit(Hit::pointer_only(request.target, label, rect));
    }
}
