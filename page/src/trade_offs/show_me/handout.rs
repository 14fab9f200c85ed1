//! The saved picture of **Show me**: all its sides at the position on the screen.

use crate::replay::clock::Clock;
use crate::replay::sides::{name, speaker, words};
use crate::stage::ring::Ring;
use session::Session;
use session::trade_offs::DemonstrationRun;
use std::rc::Rc;
use view::TopologyOptions;
use view::handout::{Block, Handout, Side, SidePicture};

/// The size of a ring of cards.
const RING_SIZE: (f64, f64) = (560.0, 400.0);

/// `remark` is the sentence below the title.
pub fn handout(session: &Session, clock: &Clock, remark: Option<&str>) -> Handout {
    let (playback, position) = (&*clock.playback.0, clock.position);
    let runs = &playback.demonstration.runs;
    let side = |(index, run): (usize, &DemonstrationRun)| {
        let (event, _) = playback.event_and_time(index, position);
        let picture = match playback.scene_at(index, position) {
            Some(scene) => SidePicture::Scene(Rc::unwrap_or_clone(scene)),
            None => {
                let (width, height) = RING_SIZE;
                let options = TopologyOptions { width, height, ..TopologyOptions::default() };
                let ring = Ring::get().map(|ring| (ring.topology)(&run.trace, event, &options));
                SidePicture::Ring(ring.unwrap_or_default())
            }
        };
        let time = playback.resting_time(index, position).unwrap_or(playback.time(position));
        let (name, time) = (name(playback, index).unwrap_or_default(), playback.format_time(time));
        let is_revealed = playback.is_outcome_revealed(index, position);
        Side {
            heading: format!("{name}: {}, at {time}", run.label),
            picture,
            outcome: if is_revealed { run.outcome.text.clone() } else { String::new() },
            is_worse: run.is_worse,
        }
    };
    let speaker = speaker(clock).map(|name| format!("{name}: ")).unwrap_or_default();
    let links: Vec<_> = runs.iter().map(|run| run.link.clone()).collect();
    Handout {
        title: playback.demonstration.title.clone(),
        blocks: vec![
            Block::Sides(runs.iter().enumerate().map(side).collect()),
            Block::Paragraph(speaker + &words(clock)),
        ],
        notes: vec![
            remark.unwrap_or_default().to_string(),
            session.settings().shared_settings(&links, &[]),
        ],
        ..Handout::default()
    }
}
