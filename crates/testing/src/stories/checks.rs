//! Checks changed chapters for completeness, truth and form, and their scenes for layout.

use super::branches::{GRID_POINTS, QUICK_COMBINATIONS, is_exhaustive, labels_of};
use super::cases::grid;
use super::{Asked, Subject, assert_none};
use crate::wording::empty_clause;
use lesson::draw::Room;
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::telling::{FAULT_PART_PREFIX, Outcome, Telling, ToldPart};
use session::Session;
use view::stage;
use what_if::first_difference;

/// The most words in a part that a pattern writes.
const WORDS_MAX: usize = 40;
/// The most words in a part that the session adds, such as a result with its cause.
const ADDED_WORDS_MAX: usize = 55;
/// The percentage of the harmless faults after which a chapter must still fit.
const HARMLESS_FIT: usize = 85;

/// Returns the parts that the run of `session` shows, each with its event in that run.
pub(super) fn shown_parts(session: &Session) -> Vec<(u32, &ToldPart)> {
    let parts = &chapter(session).parts;
    let shown = session
        .trace
        .parts
        .iter()
        .filter_map(|part| Some((part.trigger_event?, part.declared_index)));
    let all = shown.map(|(event, place)| (event, &parts[place as usize]));
    let is_own_run = session.story().is_unchanged_original() && !session.story().is_further_run();
    all.filter(|(_, part)| !is_own_run || part.further_run("").is_none()).collect()
}

fn are_alike(now: &[Outcome], usual: &[Outcome]) -> bool {
    let is_alike = |(now, usual): (&Outcome, &Outcome)| match (&now.row, &usual.row) {
        (Some(row), Some(other)) => !row.differs_from(other),
        _ => now.whole_result() == usual.whole_result(),
    };
    now.len() == usual.len() && now.iter().zip(usual).all(is_alike)
}

fn chapter(session: &Session) -> &Telling {
    session.chapter().unwrap_or_else(|| panic!("{} has left its chapter", session.link)).1
}

impl Subject {
    pub fn assert_complete(&self) {
        let mut faults = Vec::new();
        let known = &self.branches().labels;
        for start in self.prepared_runs() {
            let checked = grid(&start, GRID_POINTS);
            let finer = grid(&start, effort::by_level(4, GRID_POINTS + 3, 60));
            let unchecked = finer.into_iter().filter(|changes| !checked.contains(changes));
            for changes in effort::thin(QUICK_COMBINATIONS, unchecked) {
                let session = self.changed(&start, changes);
                faults.extend(self.branch_faults(&session));
                // A sample of the grid does not have all of its labels.
                if !is_exhaustive() {
                    continue;
                }
                let new = labels_of(&session).into_iter().filter(|it| !known.contains(it));
                let new = new.map(|label| format!("a finer grid adds the label “{label}”"));
                faults.extend(new.map(|fault| format!("{}\n    {fault}", session.link)));
            }
        }
        faults.extend(self.branches().faults.iter().cloned());
        assert_none(faults);
    }

    /// Returns what is wrong with a chapter that must have a written branch.
    pub(super) fn branch_faults(&self, session: &Session) -> Vec<String> {
        let mut faults = self.faults(session);
        if !chapter(session).fits {
            faults.push(format!("{}\n    no branch fits", session.link));
        }
        faults
    }

    pub fn assert_true_when_disturbed(&self) {
        let story = self.lesson().story().expect("a story");
        let (mut faults, mut harmless, mut left) = (Vec::new(), 0, Vec::new());
        for start in self.prepared_runs() {
            for session in self.with_each_other_setting(&start) {
                let is_same_run = first_difference(&start.trace, &session.trace).is_none();
                let check = if is_same_run { Subject::branch_faults } else { Subject::faults };
                faults.extend(check(self, &session));
            }
            let usual = story.outcomes(&start.trace);
            assert!(!usual.is_empty(), "{} has no outcomes", start.link);
            for session in self.with_each_fault(&start, 150) {
                faults.extend(self.faults(&session));
                faults.extend(self.card_faults(&start, &session));
                if !are_alike(&story.outcomes(&session.trace), &usual) {
                    continue;
                }
                if broken_only_in(&session, &start).is_empty() && !start.story().is_further_run() {
                    harmless += 1;
                    left.extend((!chapter(&session).fits).then(|| session.link.to_string()));
                }
            }
        }
        assert_none(faults);
        let allowed = harmless * (100 - HARMLESS_FIT) / effort::by_level(50, 100, 100);
        let count = left.len();
        left.truncate(40);
        assert!(count <= allowed, "{count} of {harmless} harmless faults end it: {left:#?}");
    }

    /// Returns what is false or malformed in the chapter of `session`.
    pub(super) fn faults(&self, session: &Session) -> Vec<String> {
        let (trace, telling) = (&session.trace, chapter(session));
        let parts = shown_parts(session);
        let mut faults = Vec::new();
        if parts.is_empty() || !parts.is_sorted_by_key(|(event, _)| *event) {
            faults.push("the parts are out of order".to_string());
        }
        if !session.story().is_further_run() && telling.parts[0].event > trace.opening_event {
            faults.push("the first part is later than the run's opening".to_string());
        }
        for (index, (_, part)) in parts.iter().enumerate() {
            if parts[..index].iter().any(|(_, earlier)| earlier.id == part.id) {
                faults.push(format!("two parts have the id {}", part.id));
            }
            faults.extend(form_faults(session, part));
        }
        for part in &trace.parts {
            let (Some(question), Some(event)) = (&part.question, part.trigger_event) else {
                continue;
            };
            let (answer, decided) = question.revealed_answer.expect("a part that answers");
            let asked =
                Asked { trace, part: part.name, event, decided, question: &question.question };
            let options = question.options.iter().copied();
            let right: Vec<&str> = options.filter(|it| (self.is_true)(&asked, it)).collect();
            if right != [question.options[answer]] {
                let marked = question.options[answer];
                faults.push(format!("“{}” marks “{marked}”, not {right:?}", asked.question));
            }
        }
        let needless = telling.offered_run_ids.iter().filter(|id| !(self.has_problem)(trace, id));
        faults.extend(needless.map(|id| format!("{id} is offered without its problem")));
        faults.iter().map(|fault| format!("{}\n    {fault}", session.link)).collect()
    }

    pub fn assert_drawn(&self) {
        let mut faults = Vec::new();
        for link in effort::thin(15, &self.branches().links) {
            let session = self.open(link.clone());
            for (event, part) in shown_parts(&session) {
                let direction = session.story().scene_options_at(event, part.id);
                for room in Room::ALL {
                    // A large cluster is shown as a ring of cards.
                    let scene = stage::scene(&session.trace, event, room, &direction);
                    let Some(scene) = scene else { continue };
                    let absent = part.focus.iter().filter(|key| scene.item(key).is_none());
                    let absent = absent.map(|key| format!("the scene has no {key}"));
                    let problems = scene.layout_problems().into_iter().chain(absent);
                    faults.extend(problems.map(|it| format!("{link} {} {room:?}: {it}", part.id)));
                }
            }
        }
        assert_none(faults);
    }
}

/// Returns the titles of the guarantees that `ours` breaks, and `theirs` does not.
pub(super) fn broken_only_in(ours: &Session, theirs: &Session) -> Vec<&'static str> {
    let is_broken = |verdict: &&Verdict| matches!(verdict.status, VerdictStatus::Broken(..));
    let usual: Vec<&str> =
        theirs.trace.verdicts.iter().filter(is_broken).map(|it| it.name).collect();
    let broken = ours.trace.verdicts.iter().filter(is_broken);
    let lasting = broken.filter(|it| !ours.story().will_restore(it.name));
    lasting.filter(|it| !usual.contains(&it.name)).map(|it| it.title).collect()
}

/// Returns the limits of length that `part` exceeds, its gaps, and its undeclared marked words.
fn form_faults(session: &Session, part: &ToldPart) -> Vec<String> {
    let mut faults = Vec::new();
    let words = part.text.split(' ').count();
    let is_added = part.id.starts_with("other-") || part.id.starts_with(FAULT_PART_PREFIX);
    let most =
        if is_added || session.story().is_further_run() { ADDED_WORDS_MAX } else { WORDS_MAX };
    if part.text.is_empty() || words > most {
        faults.push(format!("{} has {words} words: {}", part.id, part.text));
    }
    let garbled = [&part.text, &part.detail].into_iter().filter(|it| empty_clause(it).is_some());
    faults.extend(garbled.map(|text| format!("{} has an empty clause: {text}", part.id)));
    let question = part.question.iter();
    let options =
        question.clone().flat_map(|question| question.options).map(|option| (*option, 50));
    // The page numbers the options, so a bare number would read like a key to press.
    let bare = options.clone().filter(|(option, _)| option.parse::<f64>().is_ok());
    faults.extend(bare.map(|(option, _)| format!("{}: “{option}” has no unit", part.id)));
    // The title of a fault names its nodes.
    let title = (part.title, if is_added && part.id.contains("fault") { 80 } else { 45 });
    let labels = question.map(|question| (question.question, 110)).chain(options).chain([title]);
    let long = labels.filter(|(text, most)| text.chars().count() > *most);
    faults.extend(long.map(|(text, most)| format!("over {most} characters: {text}")));
    let storyboard = session.storyboard().expect("a storyboard");
    for (word, _) in part.text_segments().filter(|(_, is_marked)| *is_marked) {
        let is_known = match storyboard.colored_word(word) {
            Some(word) => word.node.is_empty() || session.trace.node_by_code(word.node).is_some(),
            None => session.trace.cast.iter().any(|info| info.name == word),
        };
        if !is_known && part.word_colors.iter().all(|(own, _)| own != word) {
            faults.push(format!("{} marks “{word}”, which this run does not have", part.id));
        }
    }
    faults
}
