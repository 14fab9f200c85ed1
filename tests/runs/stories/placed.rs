//! Checks a changed chapter as the page shows it.

use super::kept_place::words;
use super::oracle::Oracle;
use super::{open, walk};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::storyboard::Part;
use lesson::telling::{OTHER_RUN_EVENT, ToldPart};
use session::Session;
use test_catalog::catalog;

/// The turns that the next part may tell in retrospect: the pattern, a fact of the turn's event,
/// and the words that this part then needs.
const TOLD_AFTERWARD: [(&str, &str, &str); 6] = [
    ("leader-follower", "shown", "stale"),
    ("two-phase-commit", "aborts", "[[ABORT]]"),
    ("two-phase-commit", "commits", "[[COMMIT]]"),
    ("two-phase-commit", "takes-over", "takes over"),
    ("two-phase-commit", "votes-no", "voted no"),
    ("two-phase-commit", "votes-yes", "[[yes]]"),
];

/// A violation in background work after a chapter's last part: the pattern, the guarantee, and the
/// words with which an earlier part must announce it. The next central copy takes data of any age.
const TOLD_BEFOREHAND: (&str, &str, &str) = ("federated-query", "young", "never refreshes");

/// Returns all that a reader can read of `part`.
fn wording(part: &ToldPart) -> String {
    let question =
        part.question.iter().flat_map(|it| [&[it.question, &it.reason][..], it.options].concat());
    let texts: Vec<&str> =
        [part.title, &part.text, &part.detail].into_iter().chain(question).collect();
    texts.join(" ").replace('\u{a0}', " ")
}

/// Returns the parts that keep a written part's text, each with that written part.
fn retold_parts(session: &Session) -> Vec<(&ToldPart, &'static Part)> {
    let (index, _) = session.chapter().unwrap();
    let written = session.storyboard().unwrap().chapters[index].parts;
    let shown = shown_parts(session);
    shown.filter_map(|part| Some((part, written.iter().find(|it| it.id == part.id)?))).collect()
}

/// Returns the written run of the chapter that `session` shows.
fn own_run(session: &Session) -> Session {
    let chapter = session.storyboard().unwrap().chapters[session.chapter().unwrap().0];
    open(chapter.link(session.trace.pattern))
}

/// Returns the wrong answers and the untold turns in the chapter that `session` shows.
pub fn oracle_faults(oracle: &Oracle, session: &Session) -> Vec<String> {
    if !session.story().is_changed() {
        return Vec::new();
    }
    let (trace, own) = (&session.trace, own_run(session));
    let mut all = Vec::new();
    for part in trace.parts.iter().filter(|part| !walk::is_chapter_question(session, part)) {
        all.extend(walk::question_faults(oracle, trace, part));
    }
    // Without a branch, a chapter tells only its outcomes. `faults` decides whether it needs one.
    let has_branch = session.chapter().unwrap().1.fits;
    let untold = |session: &Session| -> Vec<u32> {
        let turns = (oracle.turns)(&session.trace).into_iter();
        turns.filter(|event| !tells_turn(session, *event)).collect()
    };
    if has_branch && untold(session).len() > untold(&own).len() {
        all.push(format!("the chapter does not tell the events {:?}", untold(session)));
    }
    all
}

fn shown_parts(session: &Session) -> impl Iterator<Item = &ToldPart> {
    session.chapter().unwrap().1.parts.iter().filter(|part| part.event <= session.trace.last())
}

/// Whether a part stops at `event`, or the next one says what happened there.
fn tells_turn(session: &Session, event: u32) -> bool {
    let Some(part) = shown_parts(session).find(|part| part.event >= event) else { return false };
    let notes = &session.trace.record(event).notes;
    part.event == event
        || TOLD_AFTERWARD.iter().any(|(pattern, fact, phrase)| {
            *pattern == session.trace.pattern
                && notes.iter().any(|note| note.fact_id == *fact)
                && part.text.contains(phrase)
        })
}

fn broken(trace: &Trace) -> impl Iterator<Item = &Verdict> {
    trace.verdicts.iter().filter(|it| matches!(it.status, VerdictStatus::Broken(..)))
}

/// Returns the broken guarantees, and whether a request failed.
pub fn outcome(trace: &Trace) -> (Vec<&str>, bool) {
    (broken(trace).map(|it| it.name).collect(), trace.has_failed_request())
}

/// Whether the chapter has words that the unchanged one, `own`, lacks. If the most important
/// violation is new and happens during the run, they must come at its event or later.
fn tells_other_outcome(session: &Session, own: &Session) -> bool {
    let worst = session.trace.plain_statements().most_important(broken(&session.trace));
    let new = worst.filter(|verdict| broken(&own.trace).all(|it| it.name != verdict.name));
    let (pattern, guarantee, phrase) = TOLD_BEFOREHAND;
    if session.trace.pattern == pattern && new.is_some_and(|verdict| verdict.name == guarantee) {
        return shown_parts(session).any(|part| part.text.contains(phrase));
    }
    let from = match new {
        Some(Verdict { status: VerdictStatus::Broken(event, _), when: "always", .. }) => *event,
        _ => 0,
    };
    let usual: Vec<Vec<String>> = shown_parts(own).map(words).collect();
    shown_parts(session).any(|part| part.event >= from && !usual.contains(&words(part)))
}

/// Returns what is false or missing in the chapter that `session` shows, in any pattern.
pub fn faults(session: &Session) -> Vec<String> {
    if !session.story().is_changed() {
        return Vec::new();
    }
    let (trace, own) = (&session.trace, own_run(session));
    let (chapter, mut all) = (session.chapter().unwrap().1, Vec::new());
    if outcome(trace) != outcome(&own.trace) && !tells_other_outcome(session, &own) {
        all.push("the run ends differently, and the chapter does not say how".to_string());
    }
    let is_missing = !chapter.fits && !has_hidden_change(session, &own);
    all.extend(is_missing.then(|| "no branch fits".to_string()));
    // A further run has no event here, and may stand between two parts.
    let events = chapter.parts.iter().map(|part| part.event).filter(|&it| it != OTHER_RUN_EVENT);
    if !events.is_sorted() || chapter.parts[0].event > trace.opening_event {
        all.push("the parts are out of order".to_string());
    }
    for (part, written) in retold_parts(session) {
        all.extend(unknown_figures(session, part, written));
    }
    all
}

/// Whether a setting differs that the chapter does not show, and that so needs no branch.
fn has_hidden_change(session: &Session, own: &Session) -> bool {
    let mut hidden = session.chapter().unwrap().1.hidden_settings.iter();
    hidden.any(|name| session.link.param(name) != own.link.param(name))
}

/// Returns each node that `part` names and the run lacks, and each vector in its text that the
/// run's notes, badges and messages do not have, nor the nodes' state at the part's event.
fn unknown_figures(session: &Session, part: &ToldPart, written: &Part) -> Vec<String> {
    let (trace, storyboard) = (&session.trace, session.storyboard().unwrap());
    let marked = part.text_segments().filter(|(_, is_marked)| *is_marked);
    let nodes = marked.filter_map(|(text, _)| storyboard.colored_word(text)).map(|word| word.node);
    let absent = nodes.filter(|code| !code.is_empty() && trace.node_by_code(code).is_none());
    let notes = trace.records.iter().flat_map(|record| &record.notes);
    let chips = trace.records.iter().filter_map(|record| Some(&record.badge.as_ref()?.0));
    let labels = trace.messages.iter().map(|message| &message.label);
    let cards = trace.state_queries().cards(part.event.min(trace.last()));
    let state = cards.iter().flat_map(|card| &card.rows).map(|row| &row.value);
    let texts = notes.map(|note| &note.text).chain(chips).chain(labels).chain(state);
    let captions: String = texts.map(|text| text.replace('\u{a0}', " ")).collect();
    let text: String =
        part.text_segments().map(|(piece, _)| piece.replace('\u{a0}', " ")).collect();
    let vectors = text.split('[').skip(1).filter_map(|rest| Some(rest.split_once(']')?.0));
    let unknown = vectors.filter(|vector| !captions.contains(&format!("[{vector}]")));
    absent.chain(unknown).map(|it| format!("“{}” names {it}: {text}", written.id)).collect()
}

/// `loss=0` changes the link but not its run, so each part must be found again as it is.
#[test]
fn in_its_own_run_every_part_is_retold_word_for_word() {
    let mut faults = Vec::new();
    for lesson in catalog().iter() {
        let pattern = lesson.about().name;
        for (number, chapter) in (1..).zip(lesson.storyboard().unwrap().chapters) {
            let open_as = |link: Link, origin: String| {
                open(link.with_param("loss", Some("0")).with_origin(Some(origin)))
            };
            let own = open_as(chapter.link(pattern), format!("chapter.{number}"));
            assert_eq!(own.chapter().unwrap().1.parts.len(), chapter.parts.len(), "{}", own.link);
            for (position, written) in (1..).zip(chapter.parts) {
                let (session, event) = match written.further_run(pattern) {
                    Some((link, at)) => {
                        (open_as(link, format!("chapter.{number}.{}", written.id)), at)
                    }
                    None => (own.clone(), written.event),
                };
                let part = &session.chapter().unwrap().1.parts[position - 1];
                let is_same = wording(part) == wording(&written.into())
                    && (part.cues, part.focus) == (written.cues, written.focus)
                    && part.event == event;
                faults.extend((!is_same).then(|| format!("{pattern} {}: {part:?}", written.id)));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

fn part_of(link: &str, id: &str) -> Option<ToldPart> {
    let session = open(Link::parse(link));
    retold_parts(&session).into_iter().map(|(part, _)| part).find(|part| part.id == id).cloned()
}

#[test]
fn a_retold_figure_is_that_of_the_run() {
    for phi in ["4", "7.5", "12"] {
        let link = format!("failure-detector?phi={phi}&note=chapter.2");
        let (part, trace) =
            (part_of(&link, "sure-enough").unwrap(), open(Link::parse(&link)).trace);
        let silence = part.text.split_whitespace().nth(1).unwrap();
        assert!(trace.record(part.event).text.contains(silence), "{}", part.text);
        assert!(part.text.contains(&format!("[[{phi}]]")), "{}", part.text);
    }
}

#[test]
fn a_reason_is_kept_only_if_it_is_the_reason() {
    let storyboard = catalog().get("quorum").unwrap().storyboard().unwrap();
    let link = |w: u8| format!("quorum?{}&w={w}&note=chapter.3", storyboard.chapters[2].query);
    let text = |link: &str, id: &str| part_of(link, id).unwrap().text;
    assert!(text(&link(4), "disappears-again").contains("fail"));
    assert!(!text(&link(1), "disappears-again").contains("fail"));
    assert!(text("quorum?r=4&note=chapter.2", "quorums-overlap").contains("at least one is in"));
    assert!(!text("quorum?r=2&note=chapter.2", "quorums-overlap").contains("at least one is in"));
    let question = part_of("quorum?r=2&note=chapter.2", "asks-every-clinic").unwrap().question;
    assert!(question.is_none_or(|question| question.options[question.answer] != "No"));
}

#[test]
fn a_server_that_adds_totals_is_not_said_to_take_the_newer_copy() {
    let takes = |link: &str| part_of(link, "catch-up").unwrap().text.contains("takes it");
    assert!(takes("vector-clock?users=4&note=chapter.2"));
    assert!(!takes("vector-clock?merge=add&note=chapter.2"));
}

#[test]
fn a_result_without_rows_is_not_said_to_include_new_prices() {
    let tells_prices = |link: &str| {
        let trace = super::adaptive(Link::parse(link)).trace;
        trace.parts.iter().any(|part| part.name == "new-prices" && part.trigger_event.is_some())
    };
    assert!(tells_prices("federated-query?replicas=1&seed=66"));
    assert!(!tells_prices("federated-query?replicas=1&seed=66&do=1.6s.crash.P1"));
}
