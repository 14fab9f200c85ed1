//! The stops that an experiment declares in its pattern's `stops.txt`. They replace the adaptive
//! narration of the unchanged experiment.
//!
//! ```text
//! [majority-holds]
//! part write
//! accepted at C #2 | A majority holds gold | A and C now hold gold, but from different ballots.
//! end | The price | Choosing the color has taken {ballots} ballots.
//! ```
//!
//! A line is a moment, a title and a text. An adaptive part keeps its own title and text
//! if the line has none. A name in braces stands for that metric of the run.

mod moment;

use lesson::metric::format_rounded;
use lesson::run::Trace;
use lesson::run::trace::StoryPart;
use lesson::telling::intern_label;
use moment::Moment;

/// Returns the stops that `text` declares for the experiment `id`, if any. `trace` is its run, with
/// the whole adaptive story. The error names a line that does not fit the run.
pub fn parse_declared_stops(
    text: &'static str,
    trace: &Trace,
    id: &str,
) -> Result<Vec<StoryPart>, String> {
    let mut stops: Vec<StoryPart> = Vec::new();
    for (place, line) in (0..).zip(lines_of(text, id)) {
        let stop = read(trace, line, place).map_err(|why| format!("{id}: {why}: {line}"))?;
        if stops.last().is_some_and(|last| last.trigger_event >= stop.trigger_event) {
            return Err(format!("{id}: not later than the stop before it: {line}"));
        }
        stops.push(stop);
    }
    drop_unanswered_questions(&mut stops);
    Ok(stops)
}

fn lines_of(text: &'static str, id: &str) -> impl Iterator<Item = &'static str> {
    let heading = format!("[{id}]");
    let lines = text.lines().map(str::trim).filter(|it| !it.is_empty() && !it.starts_with('#'));
    lines.skip_while(move |line| *line != heading).skip(1).take_while(|line| !line.starts_with('['))
}

fn read(trace: &Trace, line: &'static str, declared_index: u32) -> Result<StoryPart, &'static str> {
    let mut fields = line.splitn(3, " | ");
    let moment = Moment::parse(fields.next().unwrap_or_default()).ok_or("not a moment")?;
    let event = moment.find(trace).ok_or("the run has no such moment")?;
    let Some((title, text)) = fields.next().zip(fields.next()) else {
        let part = moment.part(trace, event).ok_or("a title and a text are missing")?;
        return Ok(StoryPart { declared_index, ..part.clone() });
    };
    let name = intern_label(format!("stop-{}", declared_index + 1));
    let text = with_figures(trace, text).ok_or("the run has no such metric")?;
    Ok(StoryPart { name, title, text, trigger_event: Some(event), declared_index, question: None })
}

/// Replaces each `{name}` by that metric, or by the cost with that label.
fn with_figures(trace: &Trace, text: &str) -> Option<String> {
    let mut pieces = text.split('{');
    let mut filled = pieces.next()?.to_string();
    for piece in pieces {
        let (name, rest) = piece.split_once('}')?;
        let metrics = trace.metrics.iter().map(|metric| (metric.name, metric.value));
        let (_, value) = metrics.chain(trace.costs.figures()).find(|(own, _)| *own == name)?;
        filled += &format_rounded(value?);
        filled += rest;
    }
    Some(filled)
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
