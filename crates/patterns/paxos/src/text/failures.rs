//! Tells the shared narrator of the proposals after which a robot did not paint.

use crate::Paxos;
use crate::engine::cast::{ROBOTS, person};
use crate::lesson::Shot;
use crate::story::facts::requests::{Fate, requests};

const FAILURES: [(Fate, &str); 3] = [
    (Fate::GaveUp, "failed in every try"),
    (Fate::Crashed, "ended when the robot crashed"),
    (Fate::Open, "still had no result at the end"),
];

/// Returns one sentence for each robot and kind of failure, with the event of the latest one.
pub fn sentences(end: &Shot<'_, Paxos>) -> Vec<(u32, String)> {
    let requests = requests(end);
    let mut all = Vec::new();
    for robot in ROBOTS {
        let own = requests.iter().filter(|request| request.id.at == robot);
        for (fate, words) in FAILURES {
            let failed = own.clone().filter(|request| request.fate == fate);
            let Some(event) = failed.clone().map(|request| request.ended).max() else { continue };
            let subject = match own.clone().count() {
                1 => format!("{}'s proposal", person(robot)),
                _ => format!("{} of {}'s proposals", failed.count(), person(robot)),
            };
            all.push((event, format!("{subject} {words}.")));
        }
    }
    all
}
