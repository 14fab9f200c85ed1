//! Checks the claims of each chapter's texts against a changed run, and swaps its numbers.

use crate::engine::feed::VersionOrder;
use crate::engine::message::{Comparison, Note};
use crate::engine::slot::{likes, server};
use crate::kit::words::{capitalize, counted, listed, spelled};
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::settings::USERS;
use crate::sim::NodeId;
use crate::{Merge, VectorClocks};

type Now<'s> = Shot<'s, VectorClocks>;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
/// Maximum number of users that fit into the inset that announces their likes.
const SETUP_USERS_MAX: u16 = 5;

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &VectorClocks, now| retell(it, part, now))?
    },
    self_placed: &[],
    layout_cues: &[],
};

fn retell(it: &VectorClocks, part: &str, now: &Now) -> Option<Retold> {
    let (told, given) = (Retold::new(), now.world.history().likes());
    let (is_pair, adds) = (it.servers == 2, it.merge == Merge::Add);
    let keeps_last = it.merge == Merge::LastWriterWins;
    let clock = |id: NodeId| &now.world.node(id).feed.post.clock;
    let both_show = |likes: i128| count(now, S1) == likes && count(now, S2) == likes;
    let concurrent = compared(now, S2, VersionOrder::Concurrent);
    let last_user = told.clone().swap("D", USERS[usize::from(it.users) - 1]);
    match part {
        "two-servers" => {
            let all: Vec<String> = it.ids().map(|id| format!("[[{}]]", server(id))).collect();
            let told = told.swap("[[Server 1]] and [[Server 2]]", listed(&all));
            Some(told.swap("two", spelled(all.len())).cues_if(keeps_last))
        }
        "two-likes" => {
            let told = told.swap_if(!is_pair, "Each server counts", "Each of the two counts");
            told.quiz_if(keeps_last && is_pair && it.users == 3).when(given == 2 && both_show(1))
        }
        "later-write" => told.when(keeps_last && given == 2 && concurrent.is_some()),
        "lost-like" => {
            let is_replaced = compared(now, S1, VersionOrder::Newer).is_some();
            told.when(keeps_last && given == 2 && is_replaced && both_show(1))
        }
        "counters" => Some(told),
        "own-entry" => told.swap("[1, 0]", clock(S1)).when(given == 1),
        "other-entry" => told.swap("[0, 1]", clock(S2)).when(given == 2 && both_show(1)),
        "travels" => {
            let told = told.swap("[1, 0]", clock(S1)).swap("[0, 1]", clock(S2));
            let told = told.swap("one like", counted(clock(S1).sum() as usize, "like"));
            let has_heard = now.notes().iter().any(|(.., note)| matches!(note, Note::Compared(_)));
            told.quiz_if(clock(S2).sum() > 0).when(!has_heard)
        }
        "compare" => told.when(concurrent?.from == S1),
        "maximum" => {
            let merged = concurrent.filter(|_| it.merge == Merge::PerSlotMax)?;
            let told = told.swap("[1, 1]", &merged.clock).swap("2 likes", likes(merged.count));
            let is_even = is_pair && merged.count == 2;
            Some(told.swap_if(!is_even, "One like from each server", "Their sum"))
        }
        "catch-up" => {
            let newer = compared(now, S1, VersionOrder::Newer)?;
            let more = (newer.theirs.sum() - newer.mine.sum()) as usize;
            let told = told.swap("[1, 0]", &newer.mine).swap("[1, 1]", &newer.theirs);
            told.swap("one more like", counted(more, "more like")).when(!adds)
        }
        "repeat" => {
            let same = compared(now, S2, VersionOrder::Same)?;
            let told = told.swap("[1, 1]", &same.theirs).swap("2 likes", likes(same.count));
            let told = told.swap_if(!is_pair, "Both phones", "All phones");
            let told = told.swap_if(!is_pair, "other server", "other servers");
            told.when(it.ids().all(|id| count(now, id) == same.count))
        }
        "add-totals" => {
            let likers = capitalize(&spelled(usize::from(it.users) - 1));
            told.swap("Three", likers)
                .cues_if(it.users <= SETUP_USERS_MAX)
                .when(adds && it.users > 2)
        }
        "shared-like" => last_user.when(given == 1 && both_show(1)),
        "two-more" => {
            let told = told.swap_if(!is_pair, "Each server", "Each of the two");
            told.quiz_if(adds && it.users == 4).when(given == 3 && both_show(2))
        }
        "counted-twice" => last_user.when(adds && concurrent.is_some()),
        "safe-merge" => told.when(it.merge == Merge::PerSlotMax && concurrent?.count == 3),
        _ => None,
    }
}

fn count(now: &Now, id: NodeId) -> i128 {
    now.world.node(id).feed.post.likes.count()
}

/// Returns the comparison that `server` makes now, if it has this result.
fn compared<'s>(now: &Now<'s>, server: NodeId, order: VersionOrder) -> Option<&'s Comparison> {
    now.note_now(|node, note| match note {
        Note::Compared(it) if node == server && it.found == order => Some(it),
        _ => None,
    })
}
