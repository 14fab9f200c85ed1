//! The script for each value of the **Workload** setting: when the users Ana and Ben save or reload
//! the delivery address, and which faults occur. This includes the delay of the slow follower.

use super::adaptive::Now;
use crate::engine::address::Address;
use crate::engine::cast::{ANA, BEN, FIRST_LEADER, name, replica};
use crate::engine::message::{Command, Message};
use crate::engine::note::Note;
use crate::settings::Workload;
use crate::{HOP, LeaderFollower};
use lesson::Cue;
use lesson::kit::story::command_at;
use sim::random::{Random, StreamPurpose, uniform_below};
use sim::{Fault, Intervention, MessageFault, Span, Time};

type Script = Vec<Cue<LeaderFollower>>;

/// The time between "Saved" and the reload in the `reload` workload.
pub(crate) const THINK_TIME: Span = Span::ms(100);
/// The time between two saves in the `writes` workload.
pub(crate) const WRITE_INTERVAL: Span = Span::ms(50);
/// In the `writes` workload, Ana keeps saving for a random duration between `WRITE_PERIOD` and
/// twice that.
pub(crate) const WRITE_PERIOD: Span = Span::seconds(1);

pub(crate) fn script(config: &LeaderFollower) -> Script {
    match config.workload {
        Workload::Story => slow_follower(config),
        Workload::Reload => save_and_reload(),
        Workload::Writes => writes_until_failover(config),
    }
}

fn slow_follower(config: &LeaderFollower) -> Script {
    let (fast, slow) = (replica(1), config.last_replica());
    vec![
        command_at(Span::ms(100), ANA, Command::Save(Address::Elm)),
        Cue::sent(
            move |_, to, message| to == slow && matches!(message, Message::Replicate { .. }),
            MessageFault::Delay(Span(config.lag.0 * 5 / 2)),
            format!("the copy for {} is slow", name(slow)),
        ),
        command_at(Span::ms(420), ANA, Command::Reload(Some(slow))),
        command_at(Span::ms(470), BEN, Command::Reload(Some(fast))),
        command_at(Span::ms(520), BEN, Command::Reload(Some(slow))),
    ]
}

fn save_and_reload() -> Script {
    let is_saved = |now: &Now<'_>| now.notes().any(|(_, note)| matches!(note, Note::Saved { .. }));
    vec![
        command_at(Span::ms(100), ANA, Command::Save(Address::Elm)),
        Cue::after_condition(
            is_saved,
            THINK_TIME,
            Intervention::Command(ANA, Command::Reload(None)),
        ),
    ]
}

fn writes_until_failover(config: &LeaderFollower) -> Script {
    let mut random = Random::stream(config.seed, StreamPurpose::Test, [0; 3]);
    let stop = WRITE_PERIOD.0 + uniform_below(&mut random, WRITE_PERIOD.0);
    let times = (0..=stop).step_by(WRITE_INTERVAL.0 as usize);
    let addresses = [Address::Elm, Address::Pine].into_iter().cycle();
    let saves =
        times.zip(addresses).map(|(us, address)| command_at(Span(us), ANA, Command::Save(address)));
    // Cut the leader off from the followers and the failover manager, but not from Ana, so that she
    // receives every confirmation that it sends.
    let others = config.peers(FIRST_LEADER).chain([config.manager()]);
    let cut = others.flat_map(|id| [(FIRST_LEADER, id), (id, FIRST_LEADER)]).collect();
    let failure = [
        Cue::at(Time(stop + HOP.0), Intervention::Fault(Fault::Cut(cut))),
        command_at(Span(stop + HOP.times(10).0), config.manager(), Command::Failover),
    ];
    saves.chain(failure).collect()
}
