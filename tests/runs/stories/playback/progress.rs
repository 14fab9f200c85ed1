//! Reads chapters by each control that leads from part to part, and checks the saved progress.

use super::*;
use saved_work::progress::Progress;
use session::{Move, Play};

/// Returns the action that a control sends.
type Control = fn(&Session) -> Action;

/// Presses `control` until the chapter has ended, and saves the progress during every clip.
fn is_read_by(link: &Link, control: Control) -> bool {
    let (mut session, mut progress) = (open(link.clone()), Progress::default());
    session.record_position(&mut progress);
    while !session.story().ends_chapter() {
        let (clips, end) = watch(&session, control(&session));
        clips.iter().chain([&end]).for_each(|it| it.record_position(&mut progress));
        session = end;
    }
    let (index, _) = session.chapter().expect("a chapter");
    Progress::lists_chapter(&progress.text(), &link.pattern, index)
}

/// Moves the event slider on by one, or else goes to a part that it cannot reach.
fn slide(session: &Session) -> Action {
    if session.story().has_next_part_elsewhere() || session.cursor() == session.trace.last() {
        return Action::Move(Move::Part(1));
    }
    Action::Move(Move::To(session.cursor() + 1))
}

#[test]
fn a_chapter_counts_as_read_by_every_control() {
    let controls: [(&str, Control); 4] = [
        ("Step", |_| Action::Play(Play::Step)),
        ("Next part", |_| Action::Play(Play::NextPart)),
        ("Play", |_| Action::Play(Play::Toggle)),
        ("the next part at once", |_| Action::Move(Move::Part(1))),
    ];
    check_patterns(|lesson| {
        let mut faults = Vec::new();
        for link in chapters(lesson) {
            let turn = controls.into_iter().cycle().skip(link.to_string().len());
            let some = turn.take(effort::by_level(1, controls.len(), controls.len()));
            for (name, control) in some.chain([("the slider", slide as Control)]) {
                faults.extend((!is_read_by(&link, control)).then(|| format!("{link} by {name}")));
            }
        }
        faults
    });
}
