//! The runs that follow chapter 3, in which leases stop each of its two problems. The reader can
//! change their settings too.

use super::facts::crowd::{Crowd, Load};
use super::facts::race::{Fate, LateSet, delayed_fill, overtaking_sale};
use super::{Run, no_cache};
use crate::Caching;
use crate::engine::algorithm::Line;
use lesson::telling::{Further, Telling};

pub(super) const FILL_WITH_LEASES: &str = "fill-with-leases";
pub(super) const CROWD_WITH_LEASES: &str = "crowd-with-leases";

pub(super) const FURTHER_RUNS: &[Further<Caching>] = &[
    Further::new(
        FILL_WITH_LEASES,
        48,
        "See the slow fill with leases",
        "leases=on&skip=all\
         &do=0.delay.A-C.2.500ms~100ms.read.A~400ms.write.B.30~1s.read.B~7s.rush.A.8",
        fill_with_leases,
    )
    .opening_with("This is a new run, with the same slow fill and with leases."),
    Further::new(
        CROWD_WITH_LEASES,
        48,
        "See the crowd with leases",
        "leases=on&skip=all&do=100ms.rush.A.8",
        crowd_with_leases,
    )
    .opening_with("This is a new run, with the same crowd and with leases.")
    .starting_after(8),
];

fn fill_with_leases(run: &Run, story: &mut Telling) -> Option<()> {
    if !run.settings.cache {
        return no_cache::bens_read(run, story, FILL_WITH_LEASES);
    }
    let fill = delayed_fill(run)?;
    let sale = overtaking_sale(run, &fill)?;
    let set = LateSet::find(run, &fill, &sale)?;
    let title = if run.settings.leases { "The slow fill, with leases" } else { "The slow fill" };
    let part = story.part(FILL_WITH_LEASES, set.at, title).focus(&["cache"]);
    if run.settings.leases {
        part.say("In this run, a miss grants a [[lease]]: a token that permits one fill.");
    }
    let cause = match set.fate {
        Fate::Rejected(notice) => {
            let notice = notice.name();
            part.say(format!("{notice} revokes the token, so the [[cache]] rejects the late Set."));
            return Some(());
        }
        Fate::StillLeased if sale.notice.is_none() => {
            "But with “On a write” set to nothing, the sale does not revoke it"
        }
        Fate::StillLeased => "But a Delete now leaves the token valid",
        Fate::Unchecked => "But tokens are no longer checked",
        Fate::Undoes(_) | Fate::Unopposed => "With “Leases” off, nothing stops the late Set",
    };
    part.say(format!("{cause}, so the [[cache]] stores the [[stale]] $40."));
    Some(())
}

fn crowd_with_leases(run: &Run, story: &mut Telling) -> Option<()> {
    let crowd = Crowd::find(run)?;
    match crowd.load {
        Load::OneLease { others_hit } => {
            let part = story.part(CROWD_WITH_LEASES, crowd.at, "The crowd, with leases");
            part.focus(&["database"]).say(
                "The [[cache]] grants one [[lease]] at a time. The other 7 reads wait and ask \
                 again, so the [[database]] gets 1 query.",
            );
            if others_hit {
                part.say("Play on to see them hit.");
            }
            if run.settings.is_on(Line::LeaseExpiry) {
                part.detail(
                    "Waiting has a price. If the server with the lease crashes, no read is \
                     answered until its token expires after 1\u{a0}s.",
                );
            }
        }
        Load::Stampede { .. } => {
            let cause = if run.settings.leases { "waiting switched" } else { "“Leases”" };
            story.part(CROWD_WITH_LEASES, crowd.at, "The crowd").focus(&["database"]).say(format!(
                "With {cause} off, no read is told to wait. All 8 miss and query the \
                 [[database]], which is a stampede."
            ));
        }
        Load::Uncached => return no_cache::crowd(run, story, CROWD_WITH_LEASES),
        Load::Hits { .. } => return None,
    }
    Some(())
}
