//! Changes the settings above the scene in each chapter, as a reader would, and checks the stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{RecordKind, StoryPart, VerdictStatus};
use lesson::{AnyLesson, Kind, Param, Value, Values};
use session::{Guess, Move, Read, Session, Set};
use test_catalog::catalog;

/// Returns every option of a choice, or the ends and the middle of a number's range. For a count of
/// nodes, also returns the two next values.
pub fn values_to_try(param: &Param, values: &Values) -> Vec<String> {
    let (least, most) = param.range_for(values);
    let mut all: Vec<String> = match param.kind {
        Kind::Choice(words) | Kind::Subset(words) => {
            words.iter().map(|(word, _)| word.to_string()).collect()
        }
        _ => [least, least + (most - least) / 2, most]
            .map(|it| param.text(param.value_from_amount(it)))
            .to_vec(),
    };
    if let (Value::Number(count), ..10) = (values.get(param.name), most) {
        all.extend([count - 1, count + 1].map(|it| it.clamp(least, most).to_string()));
    }
    all.extend(param.can_be_off.then(|| "off".to_string()));
    all
}

pub fn set(session: &Session, name: &'static str, text: &str) -> Session {
    session.update(&catalog(), Set::Param(name, Some(text.to_string())))
}

/// Returns the links that one change in a chapter leads to. For quorums, also returns every R and W
/// for N = 3 and N = 5.
pub fn changed_links(lesson: &dyn AnyLesson) -> Vec<Link> {
    let (pattern, storyboard) = (lesson.about().name, lesson.storyboard().unwrap());
    let mut all = Vec::new();
    let mut add = |session: Session| {
        let link = Link { cursor_event: None, ..session.link };
        if !all.contains(&link) {
            all.push(link);
        }
    };
    for chapter in storyboard.chapters {
        let start = Session::open(&catalog(), chapter.link(pattern)).unwrap();
        let (params, values) = (&start.declared.params, &start.declared.values);
        for (name, _) in storyboard.shown_settings {
            let Some(param) = params.get(name).filter(|it| it.applies(values)) else { continue };
            values_to_try(param, values).iter().for_each(|text| add(set(&start, name, text)));
        }
        for n in [3, 5].into_iter().filter(|_| pattern == "quorum") {
            let sized = set(&start, "n", &n.to_string());
            for r in 1..=n {
                let read = set(&sized, "r", &r.to_string());
                (1..=n).for_each(|w| add(set(&read, "w", &w.to_string())));
            }
        }
    }
    all
}

/// Returns what is false or missing in the story of `trace`.
pub fn faults(oracle: &Oracle, trace: &Trace) -> Vec<String> {
    let mut all = ending_faults(oracle, trace);
    for part in &trace.parts {
        all.extend(question_faults(oracle, trace, part));
    }
    for event in (oracle.turns)(trace) {
        if !trace
            .parts
            .iter()
            .any(|part| part.trigger_event == Some(event) && part.name != "ending")
        {
            all.push(format!("no part tells event {event}: {}", trace.record(event).text));
        }
    }
    all
}

pub fn question_faults(oracle: &Oracle, trace: &Trace, part: &StoryPart) -> Option<String> {
    let (question, event) = (part.question.as_ref()?, part.trigger_event?);
    let marked = question.options[question.revealed_answer?.0];
    let asked = Asked { trace, part: part.name, event, question: &question.question };
    let options = question.options.iter().copied();
    let right: Vec<&str> = options.filter(|option| (oracle.is_true)(&asked, option)).collect();
    (right != [marked]).then(|| format!("“{}” marks “{marked}”, not {right:?}", asked.question))
}

/// Returns words for the failed requests, including those that found their node down.
fn failures(oracle: &Oracle, trace: &Trace) -> Vec<String> {
    let missed = trace.interventions.iter().filter(|it| it.no_effect.is_some()).filter_map(|it| {
        let record = trace.record(it.event?);
        Some(trace.name(record.node.filter(|_| record.kind == RecordKind::Command)?).to_string())
    });
    missed.chain((oracle.failures)(trace)).collect()
}

fn ending_faults(oracle: &Oracle, trace: &Trace) -> Vec<String> {
    let mut endings = trace.parts.iter().filter(|part| part.name == "ending");
    let Some(ending) = endings.next().filter(|part| part.trigger_event == Some(trace.last()))
    else {
        return vec!["the story has no ending".to_string()];
    };
    let says = |words: &str| ending.text.to_lowercase().contains(&words.to_lowercase());
    let mut missing: Vec<String> = failures(oracle, trace);
    missing.retain(|words| !says(words));
    for verdict in &trace.verdicts {
        let mut own = oracle.harms.iter().filter(|(name, _)| *name == verdict.name);
        let is_told = says(&trace.plain_statements().violation_text(verdict.name, verdict.title))
            || own.any(|(_, words)| says(words));
        if matches!(verdict.status, VerdictStatus::Broken(..)) && !is_told {
            missing.push(verdict.name.to_string());
        }
    }
    missing.iter().map(|what| format!("the ending omits “{what}”: {}", ending.text)).collect()
}

/// Returns each broken guarantee that the story leaves out, for a pattern without an oracle.
pub fn untold_violations(trace: &Trace) -> Vec<String> {
    let is_told = |event: u32| trace.parts.iter().any(|part| part.trigger_event >= Some(event));
    let untold = trace.verdicts.iter().filter(|verdict| match verdict.status {
        VerdictStatus::Broken(event, _) => !is_told(event),
        _ => false,
    });
    untold.map(|verdict| format!("the story ends before {} breaks", verdict.name)).collect()
}

/// Returns what is wrong with the page's words about the story of `link`: an answer without a
/// reason, or a run that is called fine although something failed.
pub fn page_faults(oracle: &Oracle, link: &Link) -> Vec<String> {
    let catalog = catalog();
    let session = Session::open(&catalog, link.clone()).unwrap();
    let (trace, mut all) = (&session.trace, Vec::new());
    for part in trace.parts.iter().filter(|part| !is_chapter_question(&session, part)) {
        let Some((_, event)) = part.question.as_ref().and_then(|it| it.revealed_answer) else {
            continue;
        };
        let answered = session
            .update(&catalog, Move::To(part.trigger_event.unwrap()))
            .update(&catalog, Read::Guess(part.name, Guess::Chose(0)))
            .update(&catalog, Move::To(event));
        let page = answered.story().panel_content();
        let graded = page.recent_answers.iter().find(|it| it.question.part.name == part.name);
        let shown = graded.and_then(|it| it.reason.as_deref().or(Some(&page.parts.first()?.text)));
        if shown.is_none_or(|it| Some(it) != part.explanation())
            || shown == Some(&trace.record(event).text)
        {
            all.push(format!("the answer in “{}” is explained by {shown:?}", part.name));
        }
    }
    let is_broken = trace.records.iter().any(|record| !record.violated_guarantees.is_empty());
    if !is_broken && session.trace.has_failed_request() == failures(oracle, trace).is_empty() {
        all.push("the story is wrong about whether a request failed".to_string());
    }
    all
}

/// Whether the question of `part` is written in its chapter, with its reason.
pub fn is_chapter_question(session: &Session, part: &StoryPart) -> bool {
    session
        .chapter()
        .is_some_and(|(_, it)| it.parts[part.declared_index as usize].question.is_some())
}
