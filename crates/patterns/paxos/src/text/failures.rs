//! Tells the shared narrator of the proposals after which a robot did not paint. One whose color is
//! chosen has not failed.

use crate::Paxos;
use crate::engine::ballot::Paint;
use crate::engine::cast::{ROBOTS, person};
use crate::settings::Settings;
use crate::story::facts::requests::{Fate, Request, requests};
use lesson::Shot;
use lesson::kit::words::capitalize;

/// Each fate, with its words for a proposal that is not chosen, and for the robot of one that is.
const UNPAINTED: [(Fate, &str, &str); 3] = [
    (Fate::GaveUp, "failed in every try", "gave up without learning that"),
    (Fate::Crashed, "ended when the robot crashed", "crashed without learning that"),
    (Fate::Open, "still had no result at the end", "had not learned that by the end"),
];

/// Returns one sentence for each robot, fate and chosen color, with its latest event.
pub(crate) fn sentences(settings: &Settings, end: &Shot<'_, Paxos>) -> Vec<(u32, String)> {
    let requests = requests(end);
    let of_robot = |robot| {
        let own: Vec<&Request> = requests.iter().filter(|it| it.id.node == robot).collect();
        sentences_about(person(robot), &own, settings, end)
    };
    ROBOTS.into_iter().flat_map(of_robot).collect()
}

fn sentences_about(
    name: &str,
    own: &[&Request],
    settings: &Settings,
    end: &Shot<'_, Paxos>,
) -> Vec<(u32, String)> {
    let finality = if settings.is_safe() { " for good" } else { "" };
    let mut all = Vec::new();
    for (fate, failure, ignorance) in UNPAINTED {
        for chosen in [None, Some(Paint::Gold), Some(Paint::Purple)] {
            let alike =
                own.iter().filter(|it| it.fate == fate && it.chosen(end, settings.q2) == chosen);
            let Some(event) = alike.clone().map(|request| request.ended).max() else { continue };
            let some = format!("{} of {name}'s proposals", alike.count());
            let sentence = match (chosen, own.len()) {
                (None, 1) => format!("{name}'s proposal {failure}."),
                (None, _) => format!("{some} {failure}."),
                (Some(color), 1) => {
                    format!("{color} is chosen{finality}, but {name}'s robot {ignorance}.")
                }
                (Some(color), _) => {
                    format!("For {some}, {color} is chosen, but the robot {ignorance}.")
                }
            };
            all.push((event, capitalize(&sentence)));
        }
    }
    all
}
