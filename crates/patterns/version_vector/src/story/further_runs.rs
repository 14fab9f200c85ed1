//! The run that follows chapter 3, in which one warehouse takes both orders. The reader can change
//! its settings too.

use super::Run;
use super::facts::{A, Movement, has_vectors};
use super::phrases::{AT_A, with_opening_stock};
use crate::VersionVectors;
use crate::scene::cue::{ABSORBED, LEADER, NO_ACKS};
use lesson::telling::{Further, Telling};

pub(super) const COORDINATE: &str = "coordinate";

pub(super) const FURTHER_RUNS: &[Further<VersionVectors>] = &[Further::new(
    COORDINATE,
    14,
    "Send both orders to Warehouse A",
    "opening=1&sync=off&skip=all&do=10ms.ship.A.1~12ms.sync.A~30ms.ship.A.1",
    coordinate,
)
.opening_with("This is a new run, in which both orders go to Warehouse A.")];

fn coordinate(run: &Run, story: &mut Telling) -> Option<()> {
    let first = Movement::first(run, A, -1)?;
    let second = Movement::find(run, first.at + 1, A, -1)?;
    if second.base != first.stock || second.stock < 0 {
        return None;
    }
    let part = story.part(COORDINATE, second.at, "What can be done");
    part.focus(AT_A).cues(&[LEADER, NO_ACKS, ABSORBED]).keep_cues();
    if run.settings.opening == 1 {
        part.say(if has_vectors(run) {
            "Version vectors detect conflicts but cannot prevent them."
        } else {
            "Timestamps can neither detect conflicts nor prevent them."
        });
        part.say("To avoid selling an item twice, send every order to one warehouse, the leader.");
    } else {
        let result = match second.write {
            Some(_) => format!("fills both in turn and correctly records {}", second.stock),
            None => "has nothing to sell and rejects both".to_string(),
        };
        let setting = with_opening_stock(run);
        part.say(format!("Both orders go to [[Warehouse A]], the leader. {setting}, it {result}."));
    }
    part.say("The drawback is that orders fail while the leader cannot be reached.").detail(
        "A leader can be chosen with a lease or with Raft, which have their own lessons. Another \
         way, called escrow, gives each warehouse its own share of the stock to sell. A company \
         can also accept the risk, and refund the second order.",
    );
    Some(())
}
