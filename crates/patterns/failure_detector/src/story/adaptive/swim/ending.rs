//! The last part of the SWIM story: false deaths, the first crash, and whether the running members
//! agree at the end. The wording is in `wording/ending.rs`.

use super::members;
use super::wording::ending as text;
use crate::FailureDetector;
use crate::checks::swim::guarantees::LIVE;
use crate::checks::swim::history::History;
use crate::engine::swim::member_status::State;
use lesson::narration::{Epilogue, FinishedRun};

pub(crate) fn ending(run: &FinishedRun<'_, FailureDetector>) -> Epilogue {
    let (history, mut epilogue) = (&run.world.history().swim, Epilogue::default());
    if let Some((_, about)) = history.offences.false_death {
        epilogue.set_violation_text(&[LIVE], &text::false_deaths(about, history.false_deaths));
    } else if history.refutations > 0 && history.crash.is_none() {
        // After a crash, a member may have been declared dead, or have refuted its real crash.
        epilogue.add_final_state(text::NO_FALSE_DEATH.to_string());
    }
    if let Some(sentence) = first_crash(history) {
        epilogue.add_final_state(sentence);
    }
    let running: Vec<_> = members(run.world).collect();
    let agree = running.iter().all(|(id, member)| {
        let is_alive = |other| member.roster.get(other).is_some_and(|it| it.state == State::Alive);
        running.iter().all(|(other, _)| other == id || is_alive(other))
    });
    epilogue.add_final_state(if agree {
        text::agreement(running.len())
    } else {
        text::DISCORD.to_string()
    });
    epilogue
}

/// Describes the detection of the first crash, unless the member may have been declared dead for
/// another reason.
fn first_crash(history: &History) -> Option<String> {
    let crash = history.crash.as_ref()?;
    let was_false_death = history.offences.false_death.is_some_and(|(_, about)| about == crash.who);
    let is_clear =
        !was_false_death && history.false_deaths < 2 && !crash.crashed_later.contains(&crash.who);
    is_clear.then(|| text::crash(crash.who, crash.declared.map(|time| time.since(crash.at))))
}
