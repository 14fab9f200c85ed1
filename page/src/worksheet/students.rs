//! Keeps apart the students who use one worksheet in one browser. The current student has the
//! answers and a random token, which ends the storage keys of their other work (`owner.rs`). The
//! others' tokens and answers are put aside until their ID is entered again.

use super::owner::{ASSESSED, task_of};
use super::storage::{Slot, edit_submission, submission};
use crate::browser::window;
use crate::saved_progress::{change_of, progress_of, text_of};
use challenges::source_of;
use patternscope::exercise::assignment::normalize_id;
use patternscope::link::spelling::nearest;
use patternscope::session::code_grading::challenge_name;
use patternscope::session::progress::{Attempt, Progress};
use patternscope::worksheet::{Answer, NAME, Sheet, Submission};

fn new_token() -> String {
    ((js_sys::Math::random() * 1e15) as u64).to_string()
}

/// Returns the current student's token.
fn token(sheet: &Sheet) -> String {
    let fingerprint = sheet.fingerprint();
    Slot::Token(&fingerprint).get().unwrap_or_else(|| {
        let token = new_token();
        Slot::Token(&fingerprint).set(&token);
        inherit_drafts(sheet, &token);
        token
    })
}

/// Version 0.4.0 kept a worksheet's code as practice drafts. Copies those from which the answers
/// came, and lists them for [`withdraw_drafts`].
fn inherit_drafts(sheet: &Sheet, token: &str) {
    let (practice, mut copied) = (progress_of(""), Progress::default());
    let draft_of = |answer: &Answer| {
        let Answer::Solution(link) = answer else { return None };
        let (attempt, code) = (practice.attempt(challenge_name(link)?)?, source_of(link)?.ok()?);
        attempt.owns(&code).then(|| attempt.clone())
    };
    copied.challenges = submission(sheet).answers.iter().filter_map(draft_of).collect();
    if !copied.challenges.is_empty() {
        Slot::Inherited(token).set(&copied.text());
        change_of(&format!("-{token}"), |work| work.challenges = copied.challenges);
    }
}

/// Removes the practice drafts that were copied to this student, unless they were edited since.
fn withdraw_drafts(token: &str) {
    let Some(copied) = Slot::Inherited(token).get().and_then(|it| Progress::read(&it)) else {
        return;
    };
    let is_copied = |it: &Attempt| copied.challenges.iter().any(|copy| copy.draft == it.draft);
    change_of("", |practice| practice.challenges.retain(|it| !is_copied(it)));
    Slot::Inherited(token).set("");
}

/// Stores what `owner.rs` has to know about `sheet` and its current student.
pub fn publish(sheet: &Sheet) {
    token(sheet);
    let Submission { worksheet, student, .. } = submission(sheet);
    let mut tasks = String::from(if sheet.is_assessed() { ASSESSED } else { NAME });
    for item in &sheet.items {
        tasks.push('\n');
        tasks.extend(item.link_for(&student).as_ref().map(task_of));
    }
    Slot::Tasks(&worksheet).set(&format!("{tasks}\n{NAME} {worksheet}"));
}

/// Whether the current student has answered or written anything.
pub fn has_work(sheet: &Sheet) -> bool {
    submission(sheet).answers.iter().any(|answer| !answer.is_blank())
        || text_of(&format!("-{}", token(sheet))).is_some()
}

fn make_current(sheet: &Sheet, token: &str, work: &Submission) {
    // Other tabs react to the token at once, so it changes last.
    Slot::Answers(&work.worksheet).set(&work.to_link());
    Slot::Token(&work.worksheet).set(token);
    publish(sheet);
}

/// Puts the current student's work aside, and starts with no ID and no answers.
pub fn put_aside(sheet: &Sheet) {
    let (token, work) = (token(sheet), submission(sheet));
    let others = Slot::Aside(&work.worksheet).get().unwrap_or_default();
    Slot::Aside(&work.worksheet).set(&format!("{token} {}\n{others}", work.to_link()));
    withdraw_drafts(&token);
    make_current(sheet, &new_token(), &Submission::new(sheet));
}

/// Returns the line of [`Slot::Aside`] for `id`, with its token and its answers.
fn find<'a>(sheet: &Sheet, all: &'a str, id: &str) -> Option<(&'a str, &'a str, Submission)> {
    let (id, current) = (normalize_id(id).ok()?, token(sheet));
    all.lines().find_map(|line| {
        let (token, link) = line.split_once(' ').filter(|(token, _)| *token != current)?;
        let work = Submission::from_draft(link).ok().filter(|work| work.is_for(sheet))?;
        (normalize_id(&work.student).ok()? == id).then_some((line, token, work))
    })
}

fn fill_gaps(work: &mut Submission, answers: Vec<Answer>) {
    let gaps = work.answers.iter_mut().zip(answers).filter(|(own, _)| own.is_blank());
    gaps.for_each(|(own, other)| *own = other);
}

/// Whether `now` may be the student of `before` with a corrected ID. The parts of an email address
/// are compared one by one, because a class shares its domain.
pub fn may_be_same(before: &Submission, now: &Submission) -> bool {
    let (Ok(old), Ok(new)) = (normalize_id(&before.student), normalize_id(&now.student)) else {
        return false;
    };
    let is_near =
        |(a, b): (&str, &str)| a.contains(b) || b.contains(a) || nearest(a, [b]).is_some();
    let [old_name, name] = [before, now].map(|it| it.name.trim().to_lowercase());
    old.split('@').zip(new.split('@')).all(is_near)
        && (old_name.is_empty() || name.is_empty() || old_name == name)
}

/// Fills the gaps in the current work with a copy of the work that was put aside under `id`. The
/// original stays, because it may be a classmate's.
pub fn copy_from(sheet: &Sheet, id: &str) -> Option<()> {
    let all = Slot::Aside(&sheet.fingerprint()).get()?;
    let (_, other, old) = find(sheet, &all, id)?;
    let progress = progress_of(&format!("-{other}"));
    change_of(&format!("-{}", token(sheet)), |own| {
        if *own == Progress::default() { *own = progress } else { own.keep_drafts_of(progress) }
    });
    edit_submission(sheet, |work| {
        fill_gaps(work, old.answers);
        if work.name.is_empty() {
            work.name = old.name;
        }
    });
    Some(())
}

/// Brings back the work that was put aside under the ID that is entered now, if there is any. Any
/// current answers fill its gaps.
pub fn bring_back(sheet: &Sheet) -> Option<()> {
    let (fingerprint, current) = (sheet.fingerprint(), token(sheet));
    let all = Slot::Aside(&fingerprint).get()?;
    let Submission { student, name, answers, .. } = submission(sheet);
    let (line, own, mut work) = find(sheet, &all, &student)?;
    fill_gaps(&mut work, answers);
    change_of(&format!("-{own}"), |it| it.keep_drafts_of(progress_of(&format!("-{current}"))));
    erase(&current);
    let name = if name.is_empty() { work.name.clone() } else { name };
    make_current(sheet, own, &Submission { student, name, ..work });
    Slot::Aside(&fingerprint).set(&all.replace(&format!("{line}\n"), ""));
    Some(())
}

/// Removes everything that is stored under this token.
fn erase(token: &str) {
    withdraw_drafts(token);
    let both = [window().local_storage(), window().session_storage()];
    for storage in both.into_iter().flatten().flatten() {
        let keys = (0..storage.length().unwrap_or(0)).filter_map(|at| storage.key(at).ok()?);
        let own: Vec<String> = keys.filter(|key| key.ends_with(&format!("-{token}"))).collect();
        own.iter().for_each(|key| _ = storage.remove_item(key));
    }
}

/// Deletes the current student's ID, name, answers and all other work on `sheet`.
pub fn delete(sheet: &Sheet) {
    erase(&token(sheet));
    make_current(sheet, &new_token(), &Submission::new(sheet));
    crate::app::forget_work();
}
