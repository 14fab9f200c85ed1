//! The parts of chapter 2 about elections: the first one, and the one after the leader's crash.

use super::Run;
use super::facts::cluster::{
    Crash, Win, candidacies, next_win, nodes_of, running_where, steps, until, wins,
};
use super::facts::requests::{Request, requests};
use super::wording::{USUAL_TIMEOUT, failover_time, keys, list, majority, name, term};
use crate::engine::algorithm::Line;
use crate::engine::machine::Action;
use crate::engine::message::Note;
use crate::engine::state::Role;
use crate::scene::{TIMER, cue};
use lesson::kit::words::count_in_words;
use lesson::live::duration;
use lesson::telling::{Telling, ToldPart};
use sim::Span;

pub(super) fn first_election(run: &Run, story: &mut Telling) -> Option<()> {
    let win = next_win(run, 0);
    candidate(run, story, win.map_or(u32::MAX, |win| win.at))?;
    let Some(win) = win else {
        endless_tie(run, story);
        return None;
    };
    failed_election(run, story, "first-vote-fails", 1, &win);
    elected(run, story, &win);
    Some(())
}

/// Adds a part to a run without any leader, if equal timers make every node a candidate.
fn endless_tie(run: &Run, story: &mut Telling) -> Option<()> {
    let at = first_defeat(run, 1)?;
    let rivals = nodes_of(run, until(&candidacies(run, 1), at));
    if has_random_timers(run) || rivals != run.settings.initial_voters() {
        return None;
    }
    story.part("first-vote-fails", at - 1, "A round of voting").say(
        "Every node has given its one vote to itself, so [[term 1]] gets no leader. With equal \
         timers, they all try again at about the same time. No election in this run has a winner.",
    );
    Some(())
}

/// Returns the first event at which a node gives up in the term `number`.
fn first_defeat(run: &Run, number: u32) -> Option<u32> {
    let (at, ()) = run.find_note_from(0, |note| match note {
        Note::SplitVote { term } | Note::StepsDown { term, .. } => (*term == number).then_some(()),
        _ => None,
    })?;
    Some(at)
}

fn has_random_timers(run: &Run) -> bool {
    let (shortest, longest) = run.settings.timeout_range();
    shortest < longest
}

/// Tells the candidacies of term 1, up to the event `end`.
fn candidate(run: &Run, story: &mut Telling, end: u32) -> Option<()> {
    let voters = run.settings.initial_voters();
    let all = candidacies(run, 1);
    let all = until(&all, end.saturating_add(1));
    let last = all.last()?;
    let votes = steps(run, &|note| *note == Note::Votes { term: 1, candidate: last.node });
    let at = until(&votes, end).get(voters.majority() - 1).unwrap_or(last).at;
    let first_timeout = *steps(run, &|note| matches!(note, Note::Stands { .. })).first()?;
    let part = story.part("candidate", at, "A candidate asks for votes").keep_cues();
    part.focus(keys(&[all[0].node]));
    if has_random_timers(run) {
        part.cues(&[TIMER, cue::VOTING]).say("Each node has an election timer of random length.");
        part.detail("The timers are random so that two nodes seldom become candidates at once.");
    } else {
        part.cues(&[TIMER]).say("In this run, all election timers are equally long.");
    }
    let nodes = list(nodes_of(run, all));
    if voters.count() == 1 {
        part.say(format!("When it runs out, {nodes} becomes a candidate and votes for itself."));
    } else if all.len() > 1 {
        part.say(format!("Those of {nodes} run out, so these nodes become rival candidates."));
    } else {
        let is_first = first_timeout.node == last.node && has_random_timers(run);
        let first = if is_first { " first" } else { "" };
        part.say(format!(
            "The timer of {nodes} runs out{first}, so it becomes a candidate and asks for votes."
        ));
    }
    part.say("Each election opens a new period, here [[term 1]].");
    if voters.count() == 1 {
        return Some(());
    }
    part.detail("A candidate votes for itself and sends RequestVote messages.");
    if run.settings.is_enabled(Line::AskFirst) {
        part.detail(
            "Before that, it asks the others whether it could win (PreVote). So a node that \
             reconnects cannot unseat a working leader.",
        );
    }
    Some(())
}

/// Adds a part if the election for the term `number` fails before `win`.
fn failed_election(run: &Run, story: &mut Telling, id: &'static str, number: u32, win: &Win) {
    let gives_up = first_defeat(run, number);
    let told = story.parts.last().map_or(0, |part| part.event);
    let Some(at) = gives_up.filter(|at| (told + 1..win.at).contains(at)) else {
        return;
    };
    if number >= win.term {
        return;
    }
    let rivals = nodes_of(run, until(&candidacies(run, number), at));
    let nodes = list(rivals);
    let part = story.part(id, at - 1, "A round of voting");
    let term = term(part, number);
    if rivals.count() > 1 {
        part.say(format!("{nodes} split the votes, so {term} gets no leader."));
    } else {
        part.say(format!("{nodes} collects too few votes in time, so {term} gets no leader."));
    }
    if run.settings.election < USUAL_TIMEOUT {
        part.say("A short “Min. timeout” makes such bad luck likelier.");
    } else if rivals.count() > 1 && has_random_timers(run) {
        part.say("By chance, their timers ran out close together.");
    }
    let rounds = count_in_words((win.term - number) as usize, "more term");
    part.say(format!("The nodes vote again, and need {rounds} to find a winner."));
}

fn elected(run: &Run, story: &mut Telling, win: &Win) {
    let part = story.part("elected", win.at, "The votes are counted").keep_cues();
    part.focus(keys(&[win.node]));
    let winner = name(win.node);
    let votes = majority(run, part);
    let is_alone = run.settings.initial_voters().count() == 1;
    if is_alone {
        part.say(format!("{winner} wins with its own vote, because {votes} is a majority."));
    } else {
        let wins =
            if win.term > 1 { format!("wins {}", term(part, win.term)) } else { "wins".into() };
        part.say(format!(
            "{winner} {wins} with {votes} votes, a majority. Each node votes once per term, so \
             there is only one winner."
        ));
    }
    if !run.settings.is_enabled(Line::EmptyEntry) {
        part.say("In this run, it logs nothing to mark its term.");
        return;
    }
    part.cues(&[cue::NO_OP]).say("It logs an empty entry, the [[no-op]], to mark its term.").detail(
        "No-op is short for no operation. An earlier leader may have crashed before it had copied \
         its last entries. The new leader sends those leftover entries along with its no-op.",
    );
}

/// Appends a part that begins with the result of a later election.
pub(super) fn takeover<'t>(
    run: &Run,
    story: &'t mut Telling,
    [id, title]: [&'static str; 2],
    win: &Win,
) -> &'t mut ToldPart {
    let part = story.part(id, win.at, title).focus(keys(&[win.node]));
    let term = term(part, win.term);
    let votes = majority(run, part);
    part.say(format!("{} wins {term} with {votes} votes.", name(win.node)))
}

pub(super) fn failover(run: &Run, story: &mut Telling, crash: &Crash) -> Option<()> {
    let is_lost = |request: &Request| {
        matches!(request.ask, Action::Reading(..))
            && request.op.node == run.settings.sensor(1)
            && request.loss(run).is_some_and(|it| it.at > crash.at && it.node == crash.node)
    };
    let lost = requests(run).into_iter().find(is_lost);
    leader_fails(run, story, crash, lost)?;
    let win = next_win(run, crash.at)?;
    failed_election(run, story, "next-vote-fails", wins(run, 0, crash.at).last()?.term + 1, &win);
    let part = takeover(run, story, ["new-leader", "The next election"], &win);
    if run.settings.is_enabled(Line::CompareLogs) {
        part.cues(&[cue::UP_TO_DATE]);
        part.say("A node never votes for a candidate whose log is behind its own.").detail(
            "To compare two logs, a voter looks at their last entries. The higher term is ahead, \
             and with equal terms the longer log is ahead.",
        );
    } else {
        part.say(
            "The voters do not compare logs, so a node could win even if it lacked a \
             committed entry.",
        );
    }
    if run.settings.preserves_committed_entries() {
        part.say("So the winner always has every committed entry.");
    }
    part.say(failover_time(run, crash.at, win.at));
    if lost.is_some_and(|it| it.appends(run, u32::MAX).iter().any(|it| it.node == win.node)) {
        part.detail(
            "Sensor 1 got no reply to its lost reading, so it sends it again to the new leader.",
        );
    }
    Some(())
}

fn leader_fails(
    run: &Run,
    story: &mut Telling,
    crash: &Crash,
    lost: Option<Request>,
) -> Option<()> {
    let followers = running_where(run, crash.at, &|it| it.role == Role::Follower(Some(crash.node)));
    let timeouts = steps(run, &|note| matches!(note, Note::Stands { .. }));
    let timeout = timeouts.iter().find(|it| it.at > crash.at && followers.has(it.node))?;
    let timer = run.trace.countdown(timeout.node, timeout.at - 1)?;
    // The chart of the timers rounds down.
    let silence = duration(Span::ms(timer.due.since(timer.start).0 / 1_000));
    let is_lost = lost.and_then(|it| it.loss(run)).is_some_and(|loss| loss.at < timeout.at);
    let loss = if is_lost { " and a reading is lost" } else { "" };
    let part = story.part("leader-fails", timeout.at, "The leader crashes");
    part.focus(keys(&[crash.node, timeout.node])).cues(&[TIMER, cue::SILENCE]).say(format!(
        "A leader sends regular heartbeats, which reset the election timers. Now {} crashes, so \
         the heartbeats stop{loss}. The timer of {} runs out {silence} after its last heartbeat.",
        name(crash.node),
        name(timeout.node)
    ));
    part.detail(
        "A follower cannot tell a crashed leader from a slow one, so it relies on its timer.",
    );
    let (shortest, longest) = run.settings.timeout_range();
    let heartbeat = run.settings.heartbeat;
    if shortest < longest && heartbeat.0 * 2 + run.settings.delay.0 < shortest.0 {
        part.detail(format!(
            "Here a heartbeat is sent every {}, and a timer runs for {} to {}\u{a0}ms, so one lost \
             heartbeat starts no election.",
            duration(heartbeat),
            shortest.0 / 1_000,
            longest.0 / 1_000
        ));
    }
    part.detail(
        "Shorter timers would replace a crashed leader sooner, but would raise more false alarms.",
    );
    Some(())
}
