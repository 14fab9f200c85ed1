//! The end of chapter 3: whether the second read still finds the allergy, why, and what helps.

use super::{PLAY_WRITE_BACK, WRITE_BACK_FIRST, WRITE_BACK_QUERY, reply_first};
use crate::engine::message::Message;
use crate::engine::record::Copy;
use crate::story::Run;
use crate::story::chapter_scripts::write_back_query;
use crate::story::choices::{NEEDS_CLINICS, overlapping_r, survive};
use crate::story::facts::{Clinics, Request, is_original, takes_newest, would_succeed};
use crate::story::further_runs::{WRITE_BACK_TITLE, write_back_fixes};
use crate::story::phrases::{
    OVERLAP, counted, few_lack, form, r_and_w, replies, setting, spelled, subject,
    why_no_old_quorum,
};
use crate::{Handoff, Quorum};
use lesson::telling::{Question, Telling, ToldPart, intern_label};

/// The reason for the second read's answer.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Cause {
    /// It misses a write that has failed.
    FailedWrite,
    /// It misses a confirmed write, because R + W ≤ N.
    SmallQuorums,
    /// It must find a confirmed write, because R + W > N.
    Overlap,
    /// It must find any write, because R = N.
    ReadsAll,
    /// The write happened to reach enough clinics.
    WideWrite,
    /// This mechanism has since brought the write to enough clinics.
    Spread(&'static str),
    /// It could have missed the write, but a clinic with v2 replied in time.
    LuckyReply,
}

impl Cause {
    fn find(run: &Run, write: &Request, read: &Request) -> Option<Cause> {
        let quorum = run.settings;
        let is_confirmed = write.is_confirmed(run)?;
        let is_guaranteed = is_confirmed && quorum.quorums_overlap();
        let old = write.at_end(run).old;
        if !read.sees_allergy(run)? {
            // A clinic that has lost its copy is another cause.
            read.quorum().without(old).is_empty().then_some(())?;
            return match (is_confirmed, read.writes_back) {
                (false, None) => Some(Cause::FailedWrite),
                (true, _) if !is_guaranteed => Some(Cause::SmallQuorums),
                _ => None,
            };
        }
        if !takes_newest(quorum) || (read.writes_back.is_some() && !is_guaranteed) {
            return None;
        }
        Some(if is_guaranteed {
            Cause::Overlap
        } else if quorum.r == quorum.n {
            Cause::ReadsAll
        } else if old.len() < quorum.r {
            Cause::WideWrite
        } else if read.at_begin(run).old.len() < quorum.r {
            Cause::Spread(spreader(run, old)?)
        } else {
            Cause::LuckyReply
        })
    }
}

/// Names the mechanism that first brings the write to one of the `old` clinics.
fn spreader(run: &Run, old: Clinics) -> Option<&'static str> {
    run.end.deliveries().filter(|(_, sent)| old.has(sent.to)).find_map(|(_, sent)| {
        match sent.message {
            Message::Repair { .. } => Some("read repair"),
            Message::Replay { .. } => Some("handoff"),
            Message::Sync { copy, .. } if *copy != Copy::default() => Some("anti-entropy"),
            Message::Write { .. } => Some("a late message"),
            _ => None,
        }
    })
}

pub(super) fn tell(
    run: &Run,
    story: &mut Telling,
    write: &Request,
    first: &Request,
    second: &Request,
) -> Option<()> {
    let cause = Cause::find(run, write, second)?;
    let part = story.part("disappears-again", second.end, "The second read");
    part.focus(&["reader", "second-read-row"]);
    if matches!(cause, Cause::FailedWrite | Cause::SmallQuorums) {
        misses(run, part, second, cause);
    } else {
        part.say("[[Doctor 2]] reads again and still sees the allergy.");
        part.say(why_still_seen(run, second, cause));
    }
    // While v2 is still spreading, the answer depends on timing.
    let is_settled = write.at_end(run).holders == second.at_end(run).holders;
    // A fault after the question may have changed its answer.
    let can_miss = first.at_end(run).can_miss(run.settings.r);
    if is_settled && can_miss == second.at_end(run).can_miss(run.settings.r) {
        sure_to_see_again(run, part, first, cause);
    }
    if cause == Cause::FailedWrite && is_original(run.settings) {
        story.offer(WRITE_BACK_FIRST);
    } else {
        let (title, text) = lesson(run, write, cause);
        let part = story.part(WRITE_BACK_FIRST, second.end, title).focus(&["reader"]).say(text);
        if cause == Cause::FailedWrite {
            part.button(PLAY_WRITE_BACK, remedy_query(run.settings));
        }
    }
    Some(())
}

/// Returns the number of clinics that a write must reach so that no read can miss it.
fn enough_clinics(quorum: &Quorum) -> String {
    counted(quorum.n - quorum.r + 1, "clinic")
}

fn misses(run: &Run, part: &mut ToldPart, read: &Request, cause: Cause) {
    part.say(format!(
        "[[Doctor 2]] reads again. Now {}, and she sees [[“No allergies”]].",
        reply_first(run, read)
    ));
    part.say(if cause == Cause::FailedWrite {
        format!(
            "A read can miss any write that has not reached {}, whether it failed or is still \
             running.",
            enough_clinics(run.settings)
        )
    } else {
        format!(
            "With {}, the quorums need not overlap, so a read can miss even a confirmed write.",
            r_and_w(run.settings)
        )
    });
    part.detail(
        "Some systems let a spare server store a write in place of a clinic that is down. This is \
         called a sloppy quorum. Reads do not ask the spare, so they can miss even a confirmed \
         write.",
    );
}

fn why_still_seen(run: &Run, read: &Request, cause: Cause) -> String {
    let quorum = run.settings;
    let r = setting('R', quorum.r);
    let old = read.at_begin(run).old;
    match cause {
        Cause::Overlap if quorum.handoff == Handoff::Sloppy => format!(
            "No stand-in has confirmed this write. Only for that reason do {} make every read \
             find it.",
            r_and_w(quorum)
        ),
        Cause::Overlap => format!(
            "With {}, every read quorum includes a clinic that confirmed the write.",
            r_and_w(quorum)
        ),
        Cause::ReadsAll => {
            format!("With {r}, a read waits for every clinic, so it finds even a failed write.")
        }
        Cause::WideWrite => format!(
            "With {r}, she cannot miss it, because {} v2. That is luck: nothing guaranteed that \
             the write would reach {}.",
            few_lack(old),
            enough_clinics(quorum)
        ),
        Cause::Spread(mechanism) => format!(
            "Since the write, {mechanism} has spread v2, and now {} it. That is lucky timing: an \
             earlier read could have missed it.",
            few_lack(old)
        ),
        _ => why_no_old_quorum(run, read).unwrap_or_else(|| {
            format!(
                "That is luck: {} with v2, but {} had the old chart, enough for a read quorum.",
                subject(read.new_replies(), "replies", "reply"),
                counted(old.len(), "clinic")
            )
        }),
    }
}

fn sure_to_see_again(run: &Run, part: &mut ToldPart, first: &Request, cause: Cause) {
    const OPTIONS: &[&str] =
        &["No", "Yes, because quorums overlap", "Yes, because she has seen it"];
    let quorum = run.settings;
    let rule = if quorum.quorums_overlap() { format!(", and {OVERLAP}") } else { String::new() };
    let text = format!("Doctor 2 has seen the allergy{rule}. Is her next read sure to show it?");
    let question = Question { text: intern_label(text), options: OPTIONS };
    let cluster = first.at_end(run);
    if cluster.can_miss(quorum.r) {
        let reason = format!(
            "The write reached only {}. The other {} can form a read quorum without {}.",
            counted(cluster.holders.len(), "clinic"),
            spelled(cluster.old.len()),
            form(cluster.holders.len(), "it", "them")
        );
        part.answer_question(question, OPTIONS[0], reason);
    } else if cause == Cause::Overlap && cluster.old.len() < quorum.r {
        let reason = format!(
            "The write is confirmed, and {} it. Any {} must include one with v2.",
            few_lack(cluster.old),
            replies(quorum.r)
        );
        part.answer_question(question, OPTIONS[1], reason);
    }
}

/// Returns the title and the text of the part that follows the second read.
fn lesson(run: &Run, write: &Request, cause: Cause) -> (&'static str, String) {
    let quorum = run.settings;
    let r = setting('R', quorum.r);
    match cause {
        Cause::FailedWrite if quorum.quorums_overlap() => {
            (WRITE_BACK_TITLE, write_back_fixes(quorum))
        }
        Cause::FailedWrite => {
            let text = format!(
                "First, the quorums must overlap, which takes {} with this W. Second, a read must \
                 store what it found at {} before it answers. This is called write-back.",
                setting('R', overlapping_r(quorum)),
                counted(quorum.w, "clinic")
            );
            ("Two things to fix", text)
        }
        Cause::SmallQuorums if !would_succeed(run, overlapping_r(quorum), quorum.w) => {
            ("Choosing R for this W", NEEDS_CLINICS.to_string())
        }
        Cause::SmallQuorums => {
            let text = format!(
                "{} let [[Doctor 1]] keep working during the outage. To be sure of finding her \
                 write, raise R to {}, so that {OVERLAP}. Then {}.",
                setting('W', quorum.w),
                overlapping_r(quorum),
                survive("reads", quorum.w - 1)
            );
            ("Choosing R for this W", text)
        }
        Cause::Overlap | Cause::ReadsAll | Cause::WideWrite => {
            let mut text = format!("With {r}, {}.", survive("reads", quorum.n - quorum.r));
            let up = quorum.n - write.at_begin(run).down.len();
            if up < quorum.r {
                text += &format!(
                    " During the outage, only {} could reply, so no doctor could have opened the \
                     chart.",
                    counted(up, "clinic")
                );
            }
            ("The price of a large read quorum", text)
        }
        Cause::Spread(_) | Cause::LuckyReply => {
            let text = format!(
                "With {r}, a read can miss any write that has not reached {}. In another run, \
                 [[Doctor 2]] could see the allergy first and [[“No allergies”]] a moment later.",
                enough_clinics(quorum)
            );
            ("The risk remains", text)
        }
    }
}

/// Returns the link of a run with write-back, with these clinics and quorums that overlap.
fn remedy_query(quorum: &Quorum) -> &'static str {
    match (quorum.n, quorum.r.max(overlapping_r(quorum)), quorum.w) {
        (5, 3, 3) => WRITE_BACK_QUERY,
        (n, r, w) => write_back_query(n, r, w),
    }
}
