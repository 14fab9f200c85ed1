//! The stops that an experiment declares in its pattern's `stops.txt`. They replace the adaptive
//! narration of the unchanged experiment.
//!
//! ```text
//! [majority-holds]
//! part=write
//! fact=accepted at=C #2 | A majority holds gold | A and C hold gold, but from different ballots.
//! end | The price | Choosing the color has taken {ballots} ballots.
//! ```
//!
//! A line is a clause (see `evidence/`), a title and a text. An adaptive part keeps its own title
//! and text if the line has none. A name in braces stands for that metric of the run.

use crate::evidence::{Clause, Search, section};
use lesson::metric::format_rounded;
use lesson::run::Trace;
use lesson::run::trace::StoryPart;
use lesson::select::Evidence;
use lesson::telling::intern_label;
use lesson::template::expand;

/// Returns the stops that `text` declares for the experiment `id`, if any. `trace` is its run, with
/// the whole adaptive story. The error names a line that does not fit the run.
pub fn parse_declared_stops(
    text: &'static str,
    trace: &Trace,
    id: &str,
) -> Result<Vec<StoryPart>, String> {
    let mut stops: Vec<StoryPart> = Vec::new();
    for (place, line) in (0..).zip(section(text, id)) {
        let stop = read(trace, line, place).map_err(|why| format!("{id}: {why}: {line}"))?;
        if stops.last().is_some_and(|last| last.trigger_event >= stop.trigger_event) {
            return Err(format!("{id}: not later than the stop before it: {line}"));
        }
        stops.push(stop);
    }
    drop_unanswered_questions(&mut stops);
    Ok(stops)
}

fn read(trace: &Trace, line: &'static str, declared_index: u32) -> Result<StoryPart, &'static str> {
    let mut fields = line.splitn(3, " | ");
    let moment = fields.next().unwrap_or_default();
    let moment = [Clause::parse(moment, &[], &trace.algorithm).map_err(|_| "not a moment")?];
    let evidence = Evidence::of(trace);
    let search = Search::run(&moment, &evidence);
    let found =
        search.as_ref().and_then(|it| it.match_of(0)).ok_or("the run has no such moment")?;
    let trigger_event = Some(found.event);
    let Some((title, text)) = fields.next().zip(fields.next()) else {
        let is_named = |it: &&StoryPart| it.name == found.text && it.trigger_event == trigger_event;
        let part = trace.parts.iter().find(is_named).ok_or("a title and a text are missing")?;
        return Ok(StoryPart { declared_index, ..part.clone() });
    };
    let name = intern_label(format!("stop-{}", declared_index + 1));
    let text = expand(text, &|name| figure(trace, name)).ok_or("the run has no such metric")?;
    Ok(StoryPart { name, title, text, trigger_event, declared_index, question: None })
}

/// Returns the metric called `name`, or the cost with that label.
fn figure(trace: &Trace, name: &str) -> Option<String> {
    let metrics = trace.metrics.iter().map(|metric| (metric.name, metric.value));
    let (_, value) = metrics.chain(trace.costs.figures()).find(|(own, _)| *own == name)?;
    value.map(format_rounded)
}

/// Keeps a question only if the run answers it by the next stop.
fn drop_unanswered_questions(stops: &mut [StoryPart]) {
    for index in 0..stops.len() {
        let next = stops.get(index + 1).and_then(|next| next.trigger_event);
        stops[index]
            .question
            .take_if(|it| it.revealed_answer.is_none_or(|(_, event)| Some(event) > next));
    }
}
