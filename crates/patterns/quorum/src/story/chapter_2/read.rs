//! The parts of chapter 2 about Doctor 2's read: its replies, its answer, the reason for that
//! answer, and read repair.

use crate::engine::message::OpKind;
use crate::scene::cue::{APART, NO_OVERLAP, NO_REPAIR, REPAIR};
use crate::story::Run;
use crate::story::chapter_scripts::stale_read_query;
use crate::story::facts::{Clinics, Cluster, Repair, Request, takes_newest};
use crate::story::phrases::{
    OVERLAP, SLOPPY_CAVEAT, all_clinics, back_again, counted, every, few_lack, focus_on, form,
    letters, moved_reader, named, ordinal, replies, setting, spelled, subject,
};
use crate::{Handoff, Quorum};
use lesson::kit::words::capitalize;
use lesson::telling::{Question, Telling, ToldPart, intern_label};

const COMPARED: &str = "The quorums are compared";
const STALE_WITH_STAND_INS: &str = "handoff=sloppy&do=0.split.A,F,G~100ms.heal&note=chapter.2";

/// Tells the read from its start to its answer.
pub(super) fn tell(run: &Run, story: &mut Telling, write: &Request, read: &Request) -> Option<()> {
    let is_confirmed = write.ends_before(Some(read)) && write.is_confirmed(run)?;
    let cluster = read.at_begin(run);
    begins(run, story, read, &cluster);
    let next = story.parts.len();
    replies_disagree(run, story, read);
    let answered = ends(run, story, write, read, &cluster);
    // The question is asked only if R and W decide its answer, not how far the write has got.
    let must_overlap = is_confirmed && run.settings.quorums_overlap() && !cluster.old.is_empty();
    let cannot_miss = must_overlap && cluster.old.len() < run.settings.r;
    let can_fill = cluster.reachable.len() >= run.settings.r;
    if cluster.can_miss(run.settings.r) || (cannot_miss && can_fill) {
        could_all_be_old(story.parts.get_mut(next)?, &cluster, run.settings.r);
    }
    answered
}

fn begins(run: &Run, story: &mut Telling, read: &Request, cluster: &Cluster) {
    let title = form(run.settings.n, "A read asks the clinic", "A read asks every clinic");
    let part = story.part("asks-every-clinic", read.begin, title).focus(&["reader"]);
    let back = back_again(run, read, cluster);
    if let Some(back) = &back {
        part.say(format!("{back} is back with its old chart."));
    }
    part.say(moved_reader(run).unwrap_or_default());
    let own_copy = match back {
        _ if !cluster.old.has(read.op.node) => "",
        Some(_) => ", whose copy is old, too",
        None => ", whose copy is old",
    };
    part.say(format!(
        "[[Doctor 2]] opens the chart at {}{own_copy}. Her coordinator asks {}.",
        named(Clinics::only(read.op.node)),
        all_clinics(run)
    ));
}

fn could_all_be_old(part: &mut ToldPart, cluster: &Cluster, r: u16) {
    const SEVERAL: &[&str] = &["Yes, if the old clinics are fastest", "No"];
    const ONE: &[&str] = &["Yes, if an old clinic is fastest", "No"];
    let which = if r == 1 { "the first reply".into() } else { format!("{} replies", every(r)) };
    let question = Question {
        text: intern_label(format!("Could {which} say “No allergies”?")),
        options: if r == 1 { ONE } else { SEVERAL },
    };
    let old = cluster.old;
    if old.len() >= r {
        let reason = format!(
            "{} {} {} the write, and the read needs only {}.",
            form(old.len(), "Clinic", "Clinics"),
            letters(old, "and"),
            form(old.len(), "lacks", "lack"),
            replies(r)
        );
        part.answer_question(question, question.options[0], reason);
    } else {
        let reason = format!(
            "{} the write. Any {} must include one from {}.",
            capitalize(&few_lack(old)),
            replies(r),
            letters(cluster.holders, "or")
        );
        part.answer_question(question, "No", reason);
    }
}

/// Tells the first reply that differs from the earlier ones, if the read has to wait for more.
fn replies_disagree(run: &Run, story: &mut Telling, read: &Request) {
    let mut new = Clinics::default();
    let mut old = Clinics::default();
    for reply in read.replies.iter().take(usize::from(run.settings.r - 1)) {
        if reply.is_new {
            new.insert(reply.from);
        } else {
            old.insert(reply.from);
        }
        if !new.is_empty() && !old.is_empty() {
            let part = story.part("replies-disagree", reply.event, "The replies disagree");
            part.focus(&["read-row"]).say(format!(
                "{} with v2, and {} with v1. That is {} out of the {} required, so [[Doctor 2]] \
                 keeps waiting.",
                subject(new, "replies", "reply"),
                named(old),
                replies(new.len() + old.len()),
                spelled(run.settings.r)
            ));
            return;
        }
    }
}

fn ends(
    run: &Run,
    story: &mut Telling,
    write: &Request,
    read: &Request,
    cluster: &Cluster,
) -> Option<()> {
    let Quorum { r, w, .. } = *run.settings;
    let sees_allergy = read.sees_allergy(run)?;
    // Only a clinic that has lost its copy can acknowledge the write and then deny it.
    (sees_allergy || read.quorum().among(write.quorum()).is_empty()).then_some(())?;
    let picks_newest = sees_allergy && r > 1 && takes_newest(run.settings);
    let title = if picks_newest { "The newest version wins" } else { "The read is answered" };
    let part = story.part("newest-wins", read.end, title);
    part.focus(&["reader", "read-row"]).cues(&[NO_OVERLAP, NO_REPAIR]);
    if !sees_allergy {
        misses_allergy(run, part, write, read, cluster);
    } else if r == 1 {
        part.say(format!(
            "The read needs one reply (R\u{a0}=\u{a0}1), so {} alone forms the [[read quorum]]. It \
             has v2, and [[Doctor 2]] sees the allergy.",
            named(read.quorum())
        ));
    } else if !picks_newest {
        part.say(
            "The [[read quorum]] is complete. A rule is off, so the coordinator returns the first \
             reply instead of the newest. By luck, that reply has v2.",
        );
    } else if read.writes_back.is_some() {
        part.say(format!(
            "The [[read quorum]] is complete, and its newest version is v2. Write-back is on, so \
             the coordinator has stored v2 at {} before [[Doctor 2]] sees it.",
            counted(w, "clinic")
        ));
    } else {
        part.say(format!(
            "The {} reply completes the [[read quorum]]. The coordinator returns the newest \
             version among the replies. Even one v2 would beat {} v1 {}.",
            ordinal(r),
            spelled(r - 1),
            form(r - 1, "reply", "replies")
        ));
    }
    Some(())
}

fn misses_allergy(
    run: &Run,
    part: &mut ToldPart,
    write: &Request,
    read: &Request,
    cluster: &Cluster,
) {
    let quorum = run.settings;
    let slow = read.obstacles(run, cluster.holders, read.end);
    let is_slowed = cluster.holders == slow.delayed.with(slow.late);
    if is_slowed && !slow.delayed.is_empty() {
        part.say("In this run, every reply with v2 is slow.");
    }
    part.say(format!(
        "{} first, with v1. Because {}, the read stops waiting. [[Doctor 2]] sees \
         [[“No allergies”]] and may prescribe penicillin.",
        subject(read.quorum(), "replies", "reply"),
        setting('R', quorum.r)
    ));
    let overlap_suffices = quorum.overlap_rules_enabled() && quorum.handoff != Handoff::Sloppy;
    if write.is_confirmed(run) == Some(true) && overlap_suffices {
        part.detail(format!(
            "An answer that misses a confirmed write is called stale. Slow messages are enough to \
             cause it, and any network has them. With {OVERLAP}, they could only make the read \
             wait longer, because too few clinics would have the old chart to form a read quorum."
        ));
    }
}

/// Explains the read's answer.
pub(super) fn compare_quorums(
    run: &Run,
    story: &mut Telling,
    write: &Request,
    read: &Request,
) -> Option<()> {
    let Quorum { n, r, w, .. } = *run.settings;
    let sees_allergy = read.sees_allergy(run)?;
    let cluster = read.at_begin(run);
    if !write.is_confirmed(run)? {
        return failed_write(run, story, read, &cluster);
    }
    let is_sloppy = run.settings.handoff == Handoff::Sloppy;
    let shared = write.quorum().among(read.quorum());
    let part = story.part("quorums-overlap", read.end, COMPARED).cues(&[NO_REPAIR]);
    if run.settings.quorums_overlap() {
        part.title = "The quorums overlap";
        part.focus(focus_on(&[], "overlap", shared)).say(format!(
            "{} {} the write (W), and {} replied to the read (R).",
            capitalize(&counted(w, "clinic")),
            if cluster.holders.len() == w { "stored" } else { "confirmed" },
            spelled(r),
        ));
        if is_sloppy {
            part.say("This time, at least one is in [[both]] quorums.").say(SLOPPY_CAVEAT);
            part.button("See a stale read with stand-ins", STALE_WITH_STAND_INS);
        } else {
            part.say(format!(
                "There are only {} (N), so at least one is in [[both]] quorums. This holds \
                 whenever {OVERLAP}.",
                spelled(n)
            ));
            part.button("See a stale read with R = 1 and W = 1", "r=1&w=1&seed=2");
        }
        return Some(());
    }
    if sees_allergy {
        part.focus(&["write-row", "read-row"]).say(format!(
            "[[Doctor 2]] saw the allergy by luck. Among {} clinics (N), a [[write quorum]] of {} \
             (W) and a [[read quorum]] of {} (R) can miss each other.",
            spelled(n),
            spelled(w),
            spelled(r)
        ));
        part.button("See them miss each other", stale_read_query(run.settings)?);
    } else {
        part.cues(&[APART, NO_REPAIR]).say(format!(
            "The [[write quorum]] has {} (W), and the [[read quorum]] has {} (R). Among {} (N), \
             they fit side by side, with no clinic in common.",
            counted(w, "clinic"),
            spelled(r),
            spelled(n)
        ));
        part.focus(&["result-0"]);
    }
    part.say(if is_sloppy {
        format!("With stand-ins, even {OVERLAP} does not guarantee an overlap.")
    } else {
        format!("Only {OVERLAP} guarantees an overlap.")
    });
    Some(())
}

fn failed_write(run: &Run, story: &mut Telling, read: &Request, cluster: &Cluster) -> Option<()> {
    let sees_allergy = read.sees_allergy(run)?;
    let holders = read.at_end(run).holders;
    (!holders.is_empty()).then_some(())?;
    let part = story.part("quorums-overlap", read.end, "What a failed write leaves behind");
    part.focus(focus_on(&["reader"], "clinic", holders)).cues(&[NO_OVERLAP, NO_REPAIR]);
    part.say(if !sees_allergy {
        format!("[[Doctor 2]] missed the allergy, although {} it.", subject(holders, "has", "have"))
    } else if cluster.old.len() >= run.settings.r || !takes_newest(run.settings) {
        "[[Doctor 2]] sees the allergy only because a clinic with v2 replied in time.".to_string()
    } else {
        format!("[[Doctor 2]] sees the allergy, because {} it.", few_lack(cluster.old))
    });
    part.say("A failed write is not undone, but quorums guarantee nothing about it.");
    Some(())
}

pub(super) fn repairs(run: &Run, story: &mut Telling, read: &Request) {
    // The scene shows only the latest read.
    let limit = Request::find(run, OpKind::Read, 1).map_or(u32::MAX, |next| next.begin);
    let Some(Repair { event, first, later, missed }) = Repair::find(run, read, limit) else {
        return;
    };
    let stale = first.with(later);
    let part = story.part("read-repairs", event, "The read repairs old copies");
    part.focus(focus_on(&[], "clinic", stale.without(missed))).cues(&[NO_OVERLAP, REPAIR]);
    if read.new_replies().is_empty() {
        part.say(format!(
            "A late reply brings v2, and the coordinator sends it on to {}. This is called read \
             repair. It helps the next reader, but [[Doctor 2]] already has her answer.",
            named(stale)
        ));
    } else {
        let others = format!(", and so did {} a little later", named(later));
        part.say(format!(
            "{} replied with the old chart{}. The coordinator of the read sends v2 to {}. This is \
             called read repair.",
            named(first),
            if later.is_empty() { "" } else { &others },
            form(stale.len(), "it", "them")
        ));
    }
    if !missed.is_empty() {
        part.say(format!("The repair does not reach {}.", named(missed)));
    }
}
