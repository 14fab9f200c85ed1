//! Chapter 2: sessions keep a user from reading older data than they wrote or saw.

use super::Run;
use super::facts::requests::Request;
use super::facts::{
    Transit, gets_change, gets_resent_change, is_on, leader_waits, leader_waits_for_all,
    sessions_cover, status,
};
use super::pages::{anas_page, sees_twice, why_bens_pages};
use super::phrases::{confirmation_rule, key, keys, next_part, replication, role, session_gap};
use crate::engine::algorithm::Line;
use crate::engine::cast::{ANA, BEN, FIRST_LEADER, letter, name, replica};
use crate::scene::POSITIONS;
use crate::settings::{Reads, Replication};
use crate::{HOP, LeaderFollower};
use lesson::live::duration;
use lesson::telling::{Plot, Question, Telling, intern_all, intern_label};
use sim::{NodeId, Span, Status};

pub(super) const PATTERN: Plot<LeaderFollower> = Plot::new("The pattern", "", tell);

/// The longest lag with which the slow copy arrives before the script's first reload.
const SHORT_LAG: Span = Span::ms(124);

const ANAS_READ: &str = "read-waits-for-write";
const BENS_READS: &str = "reading-moves-session";
const COMPARES: &str = "It compares its position with her session";

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    positions(run, story);
    let fits = save_and_reloads(run, story);
    if fits.is_none() {
        lone_wait_ends(run, story);
    }
    fits
}

/// Tells the page of the only held read, in a run whose other reads have left the chapter.
fn lone_wait_ends(run: &Run, story: &mut Telling) -> Option<()> {
    let reads = [Request::reload(run, ANA, 0), Request::reload(run, BEN, 1)];
    let mut held = reads.iter().flatten().filter(|read| read.held.is_some());
    let read = held.next()?;
    if held.next().is_none() && read.shows_change()? && !read.is_slow(run) {
        let part = next_part(story, "both-see-elm", read.ended, "The wait ends");
        part.focus(keys(&[read.user])).say("The change arrives.").say(answers(run, &[read]));
    }
    Some(())
}

fn save_and_reloads(run: &Run, story: &mut Telling) -> Option<()> {
    let save = Request::anas_save(run)?;
    ana_saves(run, story, &save)?;
    let ana = Request::reload(run, ANA, 0);
    let told = ana.as_ref().and_then(|read| {
        copies_travel(run, story, &save, read.began - 1)?;
        ana_reloads(run, story, &save, read)
    });
    let first = Request::reload(run, BEN, 0)?;
    let second = Request::reload(run, BEN, 1)?;
    ben_reloads(run, story, &save, ana.as_ref(), [&first, &second])?;
    told?;
    catches_up(run, story, &save, [&ana?, &first, &second])
}

fn positions(run: &Run, story: &mut Telling) {
    let part = story.part("positions", 0, "Every change has a position").focus(&["node-A"]).say(
        "[[Ana]] and [[Ben]] need their current address, but followers copy it late. The leader \
         numbers each change with a position (a coin).",
    );
    let gap = [Line::RememberWrite, Line::RememberRead].into_iter().find(|it| !is_on(run, *it));
    match (run.settings.reads, gap) {
        (Reads::Any, _) => part.say(
            "With reads at any node, the apps ignore positions, so a follower cannot tell that it \
             is behind.",
        ),
        (Reads::Leader, _) => part.say(
            "With reads at the leader, every reload uses that log, and the followers only keep \
             copies.",
        ),
        (Reads::Session, Some(rule)) => {
            let verb = if matches!(rule, Line::RememberWrite) { "wrote" } else { "saw" };
            part.say(format!(
                "Each app’s session keeps one position, but with a rule switched off it ignores \
                 what its user {verb}."
            ))
        }
        (Reads::Session, None) => part
            .focus(&["inset"])
            .cues(&[POSITIONS])
            .say("Each app’s session remembers the highest position that its user wrote or saw."),
    };
}

fn ana_saves(run: &Run, story: &mut Telling, save: &Request) -> Option<()> {
    let confirmed = save.prompt_confirmation(run);
    let at = confirmed.or(gets_change(run, FIRST_LEADER))?;
    let part = story.part("remembers-position", at, "Ana saves her new address");
    part.focus(&["phone-Ana"]).say("[[Elm St]] gets position 2.");
    if confirmed.is_none() {
        part.focus(&["node-A"]).say("[[Leader A]] sends each follower a copy to acknowledge.");
        part.say(confirmation_rule(run));
    } else if run.settings.reads == Reads::Leader {
        part.say("[[Leader A]] tells [[Ana]] “Saved” and makes the new address visible to reads.");
    } else if is_on(run, Line::RememberWrite) {
        part.title = "The app remembers the position";
        part.say("The leader’s reply carries that number, so [[Ana]]’s session moves to 2.");
    } else {
        part.say("The leader’s “Saved” carries that number, but [[Ana]]’s app does not keep it.");
    }
    Some(())
}

/// Tells the state at the event `at`, which is the last before Ana reloads.
fn copies_travel(run: &Run, story: &mut Telling, save: &Request, at: u32) -> Option<()> {
    gets_change(run, FIRST_LEADER).filter(|appended| *appended <= at)?;
    let mut followers = vec![replica(1), run.settings.last_replica()];
    followers.dedup();
    let arrived = Transit::Arrived.followers(run, at).len();
    let behind = usize::from(run.settings.followers()) - arrived;
    let title = match behind {
        0 => "The followers keep up",
        1 => "One follower falls behind",
        _ => "The followers fall behind",
    };
    let part = next_part(story, "falls-behind", at, title).focus(keys(&followers));
    if behind == 0 {
        let cause = if gets_resent_change(run, run.settings.last_replica()) {
            format!(
                "The leader resends after {}, half the timeout, so",
                run.settings.resend_interval()
            )
        } else if run.settings.lag <= SHORT_LAG {
            format!("With an average lag of {},", run.settings.lag)
        } else {
            "This time,".to_string()
        };
        part.say(cause).say("even the slowest follower reaches position 2 before [[Ana]] reloads.");
    } else {
        for follower in followers {
            part.say(state_of_copy(run, follower, at)?);
        }
    }
    part.say(state_of_save(run, save, at));
    Some(())
}

fn state_of_copy(run: &Run, follower: NodeId, at: u32) -> Option<String> {
    let node = role(follower);
    let lag = run.settings.lag;
    Some(match Transit::at(run, follower, at)? {
        Transit::Arrived => format!("{node} reaches position 2."),
        _ if status(run, follower, at) == Status::Paused => format!("{node} is paused."),
        _ if status(run, follower, at) == Status::Down => format!("{node} is down."),
        _ if run.is_cut_off(FIRST_LEADER, follower, at) => {
            format!("A cut blocks {node}’s copy.")
        }
        Transit::Lagging => format!("With an average lag of {lag}, {node} has no copy yet."),
        Transit::Slow => format!("{node}’s copy is much slower than the average lag."),
        Transit::Lost => format!("{node}’s copy is lost on the way."),
    })
}

fn state_of_save(run: &Run, save: &Request, at: u32) -> String {
    if run.settings.replication == Replication::Async {
        let whom = if run.settings.followers() == 2 { "either one" } else { "a follower" };
        return format!(
            "This is asynchronous replication: the leader confirmed without waiting for {whom}."
        );
    }
    let (state, session) = if save.is_confirmed_by(at) {
        (format!("“Saved” arrives after {}", duration(save.wait(run))), "moves to 2")
    } else {
        ("“Saved” has not arrived yet".to_string(), "stays at 1")
    };
    if sessions_cover(run, Line::RememberWrite) {
        return format!("{state}, so [[Ana]]’s session {session}.");
    }
    format!("{state}.")
}

fn ana_reloads(run: &Run, story: &mut Telling, save: &Request, read: &Request) -> Option<()> {
    let node = role(read.node);
    let title = intern_label(format!("Ana’s read reaches {}", node.trim_matches(['[', ']'])));
    let Some(held) = read.held else {
        let text = anas_page(run, save, read)?;
        next_part(story, ANAS_READ, read.ended, title).focus(keys(&[ANA, read.node])).say(text);
        return Some(());
    };
    let letter = letter(read.node);
    let text = intern_label(format!(
        "Ana reloads at Follower {letter} now. How can {letter} tell that its address is too old?"
    ));
    let options = &[COMPARES, "It checks how long ago she saved", "It asks the leader"];
    let reason = format!(
        "Her read carries position 2, and {letter} is at position 1. It needs no clock and no \
         message to the leader."
    );
    next_part(story, ANAS_READ, held, title)
        .focus(intern_all([&key(read.node), "inset"]))
        .say(format!(
            "[[Ana]]’s read asks for position 2 or later. {node} is only at position 1, so it \
             holds the read instead of returning [[Oak St]]."
        ))
        .detail(
            "A fixed wait would only be a guess, because the lag has no upper limit. Sending her \
             reads to the leader works too, but then the followers take none of that load.",
        )
        .button("See every read go to the leader", "reads=leader")
        .answer_question(Question { text, options }, COMPARES, reason);
    Some(())
}

fn ben_reloads(
    run: &Run,
    story: &mut Telling,
    save: &Request,
    ana: Option<&Request>,
    [first, second]: [&Request; 2],
) -> Option<()> {
    let focus = keys(&[BEN, second.node]);
    let Some(held) = second.held else {
        let sees = sees_twice(first, second)?;
        let reason = why_bens_pages(run, save, [first, second])?;
        let part = next_part(story, BENS_READS, second.ended, "Ben reloads twice");
        part.focus(focus).say(format!("[[Ben]] {sees} {reason}"));
        return Some(());
    };
    let [fast, slow] = [first.node, second.node].map(role);
    let how =
        if ana.is_some_and(|read| read.held.is_some()) { "as well" } else { "for the change" };
    next_part(story, BENS_READS, held, "Ben’s session remembers what he saw")
        .focus(focus)
        .say(format!(
            "[[Ben]] saw [[Elm St]] at {fast}, so his session moved to position 2. His next read \
             goes to {slow} and waits {how}."
        ))
        .detail(format!(
            "A session protects only its own user. Before Ben saw Elm St, his session was at \
             position 1, so Follower {} would have shown him Oak St. Ana’s second device has its \
             own session, so it can show Oak St too.",
            letter(second.node)
        ));
    Some(())
}

fn catches_up(run: &Run, story: &mut Telling, save: &Request, reads: [&Request; 3]) -> Option<()> {
    let slow = run.settings.last_replica();
    let held: Vec<&Request> = reads.into_iter().filter(|read| read.held.is_some()).collect();
    let ended = reads.iter().fold(save.ended, |last, read| last.max(read.ended));
    if !save.is_confirmed_by(ended) {
        return None;
    }
    let (title, text) = if held.is_empty() {
        ("How the reads went", without_waiting(run, reads))
    } else if held.iter().all(|read| read.page().is_some()) {
        (intern_label(format!("Follower {} catches up", letter(slow))), answers(run, &held))
    } else {
        ("The wait ends", gives_up(run, &held)?)
    };
    let part = next_part(story, "both-see-elm", ended, title);
    part.focus(&["phone-Ana", "phone-Ben"]).say(text);
    // If both reads waited, an earlier part has told the confirmation.
    if leader_waits(run) && held.len() < 2 {
        let wait = duration(save.wait(run));
        part.say(format!("With {}, [[Ana]] waited {wait} for “Saved”.", replication(run)));
    }
    Some(())
}

/// Tells the pages of the `held` reads, of which there is at least one.
fn answers(run: &Run, held: &[&Request]) -> String {
    let which = if held.len() == 2 { "both reads" } else { "the waiting read" };
    let mut text = format!("{} answers {which}.", role(held[0].node));
    for read in held {
        text += match read.user {
            ANA => " [[Ana]] sees her own change, which is called read-your-writes.",
            _ => " [[Ben]] never goes back in time, which is called monotonic reads.",
        };
    }
    match held.iter().find(|read| read.is_slow(run)) {
        Some(read) => format!("{text} The price was a wait of {}.", duration(read.wait(run))),
        None => text + " The price was a short wait.",
    }
}

/// Tells that the `held` reads time out, if that is because the change comes too late.
fn gives_up(run: &Run, held: &[&Request]) -> Option<String> {
    let arrived = gets_change(run, held[0].node);
    if !held.iter().all(|read| read.has_timed_out() && is_too_late(run, arrived, read)) {
        return None;
    }
    let who_gets = match held {
        [read] => format!("[[{}]] gets no", name(read.user)),
        _ => "neither user gets a".to_string(),
    };
    Some(format!(
        "{} does not catch up within the timeout of {}, so {who_gets} page. A session gives \
         no answer rather than an older one.",
        role(held[0].node),
        run.settings.timeout
    ))
}

/// Whether a reply that is sent at the event `ready`, or never, misses the timeout of `request`.
fn is_too_late(run: &Run, ready: Option<u32>, request: &Request) -> bool {
    ready.is_none_or(|ready| ready > request.ended || run.time_between(ready, request.ended) <= HOP)
}

/// Sums up a run in which no node holds a read.
fn without_waiting(run: &Run, [ana, first, second]: [&Request; 3]) -> String {
    let went_back = second.page().is_some_and(|page| page.went_back_from.is_some());
    let has_sessions = session_gap(run, Line::RememberWrite).is_none();
    let but = match (ana.is_stale(), went_back) {
        _ if run.settings.reads == Reads::Leader => {
            " or was stale, but the leader answered all three. The followers took none of that load"
        }
        (true, true) => {
            ". But [[Ana]] missed her own change, which breaks read-your-writes, and [[Ben]] went \
             back in time, which breaks monotonic reads"
        }
        (true, false) => ". But [[Ana]] missed her own change, which breaks read-your-writes",
        (false, true) => ". But [[Ben]] went back in time, which breaks monotonic reads",
        _ if first.is_stale() || second.is_stale() => ", but [[Ben]] missed a saved change",
        _ if has_sessions => {
            ". Sessions delay a read only if its user would miss their own saved change \
             (read-your-writes) or go back in time (monotonic reads)"
        }
        _ if leader_waits_for_all(run) => ", and none missed a change that was already confirmed",
        _ => " or was stale, but only by luck. A follower can still lack a saved change",
    };
    format!("No read waited{but}.")
}
