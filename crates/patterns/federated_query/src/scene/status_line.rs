//! The status line above the scene, which judges the query's result ("Complete", "Partial"), and
//! the scene's summary for screen readers.

use super::result::ShownResult;
use super::{SceneContext, adapters, format, price_chart};
use crate::engine::algorithm::Line;
use crate::engine::cast::ENGINE;
use crate::text::{short_duration, sub_queries_are};
use lesson::draw::Color;

/// Returns the status line's text and color. `shown` is the result that the portfolio manager sees.
pub(super) fn verdict<'s>(
    ctx: &SceneContext<'s>,
    shown: Option<&ShownResult<'s>>,
) -> (String, Color) {
    let Some(shown) = shown else {
        let is_waiting = ctx.manager().is_some_and(|it| !it.open.is_empty());
        let label = if is_waiting { "Waiting for the result" } else { "No result yet" };
        return (label.to_string(), Color::MutedText);
    };
    let (answer, age) = (shown.answer, short_duration(shown.answer.age()));
    match answer.names_of(&answer.missing)[..] {
        _ if ctx.lesson.unit_error(answer, ctx.shot.world.history()).is_some() => {
            ("Wrong result: cents read as dollars".to_string(), Color::Bad)
        }
        _ if shown.is_wrong => ("Wrong result, with no warning".to_string(), Color::Bad),
        [] if !answer.stale.is_empty() => (format!("Over the bound: {age} old"), Color::Warn),
        [] if !ctx.lesson.is_enabled(Line::TimeAtSource) => {
            ("Complete, true age unknown".to_string(), Color::Warn)
        }
        [] => {
            let color = if shown.is_behind(ctx) { Color::Warn } else { Color::Answer };
            (format!("Complete, data up to {age} old"), color)
        }
        [one] => (format!("Partial: {one} is missing"), Color::Warn),
        _ => (format!("Partial: {} sources are missing", answer.missing.len()), Color::Warn),
    }
}

impl<'s> SceneContext<'s> {
    pub(super) fn summary(&self, shown: Option<&ShownResult<'s>>, verdict: &str) -> String {
        let mut sentences = vec![format!("{verdict}.")];
        if let Some(total) = shown.and_then(|it| it.answer.total) {
            sentences
                .push(format!("The portfolio manager sees a total of {}.", format::price(total)));
        }
        if let Some(timeline) = self.timeline.as_ref().filter(|it| it.answer.is_none()) {
            let done = timeline.sub_queries.iter().filter(|it| it.is_closed()).count();
            sentences.push(format!("{} done.", sub_queries_are(done, timeline.sub_queries.len())));
        }
        for (node, _) in self.shot.world.nodes() {
            let name = self.shot.trace.name(node);
            if node > ENGINE && self.has_missed_update(node) {
                sentences.push(format!("{name} has missed an update."));
            }
        }
        sentences
            .extend(price_chart::PriceChart::of(self).map(|it| format!("{}.", it.summary().0)));
        sentences.extend(adapters::summary(&adapters::passages(self)).map(|it| it.0 + "."));
        sentences.join(" ")
    }
}
