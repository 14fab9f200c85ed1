//! Undo and redo. Each mode has its own steps, and a step is the link of an earlier run. Quick
//! changes of one setting, such as a drag, are one step. In free play without any steps, Undo takes
//! back the link's last action.

use crate::acting::free_play::time_text;
use crate::{Action, Mode, Read, Session};
use lesson::link::Link;
use lesson::link::intervention::split_time;

/// Maximum number of steps of a mode.
const STEPS_MAX: usize = 200;
/// The text of all steps ends once it is this long. It shares the browser's storage with drafts.
const TEXT_BYTES: usize = 300_000;
/// Changes of one setting are one step if they are less than this far apart, in ms.
const GESTURE_MS: f64 = 1_000.0;

/// The steps of one mode. The nearest step is the last of its list.
#[derive(Debug, Default)]
struct Steps {
    mode: Mode,
    earlier: Vec<Link>,
    /// The run that the mode showed last.
    current: Link,
    later: Vec<Link>,
}

/// The steps of all modes.
#[derive(Debug, Default)]
pub struct UndoHistory {
    open: Steps,
    /// The other modes, most recent first.
    others: Vec<Steps>,
    /// The setting that was changed last, and the time of that change in ms.
    gesture: Option<(&'static str, f64)>,
    /// Whether a pointer is down. A drag is one step, however slow it is.
    is_pressed: bool,
    /// Whether the latest change continued the step before it.
    is_dragging: bool,
    /// Whether that change returned to the start of its step, which removed the step.
    is_at_start: bool,
    /// The live run that an action on a story opened last.
    branch: Option<Link>,
}

impl UndoHistory {
    /// Returns the mode that is open.
    pub fn mode(&self) -> &Mode {
        &self.open.mode
    }

    /// Records that a link led to `next`. `mode` is given if the learner has returned to it.
    pub fn record_visit(&mut self, before: Option<&Session>, next: &Session, mode: Option<Mode>) {
        before.into_iter().for_each(|before| self.open.move_to(before));
        let mode = mode.unwrap_or_else(|| self.mode_of(next));
        if mode != self.open.mode {
            let known = self.others.iter().position(|steps| steps.mode == mode);
            let steps = known.map(|index| self.others.remove(index));
            let new = || Steps { mode, current: next.settings().own_link(), ..Steps::default() };
            let left = std::mem::replace(&mut self.open, steps.unwrap_or_else(new));
            self.others.insert(0, left);
        }
        self.gesture = None;
        let is_new = self.open.earlier.is_empty() || !self.open.shows(next);
        let stem = before.and_then(|it| next.acting().before_branch_from(it));
        if stem.is_some() {
            self.branch = Some(next.link.clone());
        }
        if let Some(stem) = stem.filter(|_| is_new) {
            if self.open.shows(next) {
                self.open.current = stem;
            } else {
                self.open.change_to(&stem);
            }
        }
        self.open.change_to(&next.settings().own_link());
    }

    /// Records that `action` made `next` of `before` at the time `now_ms`.
    pub fn record_action(
        &mut self,
        (before, next): (&Session, &Session),
        action: &Action,
        now_ms: f64,
    ) {
        let is_same = next.link.same_run(&before.link) && next.exercise() == before.exercise();
        if is_same {
            return;
        }
        if let Action::Open(_) | Action::Read(Read::BackToStory | Read::LeaveStory) = action {
            return self.record_visit(Some(before), next, None);
        }
        let setting = if let Action::Set(set) = action { set.first_name() } else { None };
        let continues = self.gesture.is_some_and(|(name, at)| {
            Some(name) == setting && (self.is_pressed || now_ms - at < GESTURE_MS)
        });
        (self.gesture, self.is_dragging) = (setting.map(|name| (name, now_ms)), continues);
        if std::mem::take(&mut self.is_at_start) || !continues {
            self.open.move_to(before);
            return self.open.change_to(&next.settings().own_link());
        }
        self.open.current = next.settings().own_link();
        self.is_at_start = self.open.earlier.pop_if(|it| it.same_run(&next.link)).is_some();
    }

    /// Whether the latest change of a setting continued the step before it.
    pub fn is_dragging(&self) -> bool {
        self.is_dragging
    }

    /// Records that a pointer went down at the time `now_ms`.
    pub fn record_pointer_down(&mut self, now_ms: f64) {
        self.is_pressed = true;
        self.gesture.take_if(|(_, at)| now_ms - *at >= GESTURE_MS);
    }

    /// Records that the pointer was released.
    pub fn record_pointer_up(&mut self) {
        self.is_pressed = false;
    }

    /// Whether [`undo`](Self::undo) has a step.
    pub fn can_undo(&self, session: &Session) -> bool {
        !self.open.earlier.is_empty() || has_own_action(&self.open.current, session)
    }

    /// Whether the last action of `session` is the one that left the story, so that taking it back
    /// returns there.
    pub fn returns_to_story(&self, session: &Session) -> bool {
        self.branch.as_ref().is_some_and(|branch| branch.same_run(&session.link))
    }

    /// Whether [`redo`](Self::redo) has a step.
    pub fn can_redo(&self) -> bool {
        !self.open.later.is_empty()
    }

    /// Goes one step back from `session`, and returns the link to open.
    pub fn undo(&mut self, session: &Session) -> Option<Link> {
        self.open.move_to(session);
        let Steps { earlier, current, later, .. } = &mut self.open;
        let link = earlier.pop().or_else(|| without_last_action(current, session))?;
        later.push(std::mem::replace(current, link.clone()));
        self.gesture = None;
        Some(link)
    }

    /// Goes one step forward from `session`, and returns the link to open.
    pub fn redo(&mut self, session: &Session) -> Option<Link> {
        self.open.move_to(session);
        let Steps { earlier, current, later, .. } = &mut self.open;
        let link = later.pop()?;
        earlier.push(std::mem::replace(current, link.clone()));
        self.gesture = None;
        Some(link)
    }

    /// Returns the most recent steps as text. A line with `=` has a mode and its run. It is
    /// followed by that mode's earlier (`<`) and later (`>`) steps, the nearest first.
    pub fn text(&self) -> String {
        let mut text = String::new();
        let all = [&self.open].into_iter().chain(&self.others);
        for Steps { mode, earlier, current, later } in all.filter(|it| !it.mode.0.is_empty()) {
            let earlier = earlier.iter().rev().map(|link| format!("<{link}\n"));
            let later = later.iter().rev().map(|link| format!(">{link}\n"));
            for line in
                [format!("={}\t{current}\n", mode.0)].into_iter().chain(earlier).chain(later)
            {
                if text.len() > TEXT_BYTES {
                    return text;
                }
                text += &line;
            }
        }
        text
    }

    /// Reads the result of [`text`](Self::text). Skips any other line.
    pub fn read(text: &str) -> UndoHistory {
        let mut others: Vec<Steps> = Vec::new();
        for (sign, rest) in text.lines().filter_map(|line| line.split_at_checked(1)) {
            match (sign, rest.split_once('\t'), others.last_mut()) {
                ("=", Some((mode, link)), _) => {
                    let (mode, current) = (Mode(mode.to_string()), Link::parse(link));
                    others.push(Steps { mode, current, ..Steps::default() });
                }
                ("<", _, Some(steps)) => steps.earlier.insert(0, Link::parse(rest)),
                (">", _, Some(steps)) => steps.later.insert(0, Link::parse(rest)),
                _ => {}
            }
        }
        UndoHistory { others, ..UndoHistory::default() }
    }

    /// Returns the mode of `next`. A step may lead to the run of a chapter or of an experiment,
    /// and still belongs to the mode in which it was made.
    fn mode_of(&self, next: &Session) -> Mode {
        let (open, pattern) = (&self.open.mode, &next.link.pattern);
        let mode = next.mode_of(&next.link, open);
        let stays = mode.is_told(pattern) && open.is_told(pattern) && self.open.shows(next);
        if stays { open.clone() } else { mode }
    }
}

impl Steps {
    fn shows(&self, session: &Session) -> bool {
        self.current.same_run(&session.link)
    }

    /// Takes the moment of `session`, if it shows the current run.
    fn move_to(&mut self, session: &Session) {
        if self.shows(session) {
            self.current = session.settings().own_link();
            // The menu of a selection would open again, and hold the clock.
            self.current.select.take_if(|_| session.live().is_some());
        }
    }

    fn change_to(&mut self, link: &Link) {
        let left = std::mem::replace(&mut self.current, link.clone());
        if !left.same_run(link) {
            self.earlier.push(left);
            self.earlier.drain(..self.earlier.len().saturating_sub(STEPS_MAX));
            self.later.clear();
        }
    }
}

/// Whether `link`, a run of the free play in `session`, ends with an action of the learner.
fn has_own_action(link: &Link, session: &Session) -> bool {
    let is_found =
        link.notes.iter().any(|note| note.starts_with(fault_search::FINDING_NOTE_PREFIX));
    session.live().is_some()
        && !is_found
        && link.interventions.len() > session.free_play.inherited().unwrap_or(0)
}

/// Returns the moment before the last action of `link`.
fn without_last_action(link: &Link, session: &Session) -> Option<Link> {
    let mut link = has_own_action(link, session).then(|| link.clone())?;
    let action = link.interventions.pop()?;
    let cursor_event = split_time(&action).map(|(time, _)| time_text(time)).or(link.cursor_event);
    Some(Link { cursor_event, ..link })
}
