//! Draws the small label that announces a SWIM member's latest decision, such as suspecting another
//! member.

use super::{Group, add_chip, swim_note};
use crate::engine::swim::member_status::State;
use crate::engine::swim::{Note, Source};
use crate::scene::cue;
use crate::text::swim::{member, member_number};
use lesson::draw::{Color, Point, Rect, Room, Scene, Sign, things};
use sim::{NodeId, Span};

/// How long the chip stays in free play.
const LIVE_DECISION_SPAN: Span = Span::ms(600);

/// The text, color and pictogram of the chip that announces a member's decision.
type Decision = (String, Color, Sign);

/// Returns the chip for a note that reports a member's own decision.
fn decision(group: &Group<'_>, note: &Note) -> Option<Decision> {
    let room = group.ring.room;
    let member_name =
        |id| if room == Room::Narrow { member_number(id).to_string() } else { member(id) };
    let dead = |about| (format!("Declares {} dead", member_name(about)), Color::Bad, Sign::Cross);
    Some(match note {
        Note::Learns { about, is, from: Source::Silence | Source::Unrefuted(_), .. } => {
            if is.state == State::Dead {
                dead(*about)
            } else {
                (format!("Suspects {}", member_name(*about)), Color::Warn, Sign::Alert)
            }
        }
        Note::Misses { about, .. } => dead(*about),
        Note::Confirmed { .. } => ("Suspicion confirmed".to_string(), Color::Warn, Sign::Alert),
        Note::Refutes { .. } if group.shot.has_cue(cue::OBJECTION) => {
            let text = if room == Room::Narrow { "I am alive" } else { "Objects: I am alive" };
            (text.to_string(), Color::Answer, Sign::Check)
        }
        Note::Refutes { of } => {
            (format!("Refutes: incarnation {}", of.number), Color::Answer, Sign::Check)
        }
        Note::Begins { of } => (format!("Instance {}", of.generation), Color::Answer, Sign::Disk),
        Note::Asleep { .. } => ("Was paused itself".to_string(), Color::Warn, Sign::Pause),
        _ => return None,
    })
}

impl Group<'_> {
    /// Returns the member that has just decided something, and its decision.
    pub(super) fn latest_decision(&self) -> Option<(NodeId, Decision)> {
        let shot = self.shot;
        let is_latest = |event: u32| {
            if self.is_live() {
                shot.now().since(shot.trace.record(event).time) < LIVE_DECISION_SPAN
            } else {
                event == shot.event
            }
        };
        let latest = shot.notes().iter().rev().take_while(|it| is_latest(it.0));
        let decided =
            latest.filter_map(|(_, id, note)| Some((*id, decision(self, swim_note(note)?)?)));
        decided.last()
    }

    /// Adds a chip with the decision of member `id` at a free place near that member.
    pub(super) fn add_decision(
        &self,
        id: NodeId,
        (text, color, icon): Decision,
        scene: &mut Scene,
    ) {
        let (at, center) = (self.ring.position(id), self.ring.center);
        let half = things::chip_width(&text, Some(icon)) / 2.0;
        let (beside, apart) = (half + self.ring.radius + 10.0, self.ring.radius + 18.0);
        let (inward, outward) = ((center.x - at.x).signum(), (at.y - center.y).signum());
        let mut candidates = Vec::new();
        let outside = [(0.0, apart), (half - 20.0, apart), (-beside, 0.0), (-30.0, -apart)];
        for (dx, dy) in outside.into_iter().chain([(beside, 0.0), (0.0, -apart)]) {
            candidates.push(at.offset(dx * inward, dy * outward));
        }
        candidates.extend([0.4, 0.7, 1.0].map(|share| at.toward(center, share)));
        // Prefer the places that leave the line of the message that has just arrived in view.
        if let Some(message) = self.shot.trace.record(self.shot.event).message {
            let track = self.ring.track(self.shot.trace.messages[message as usize].name.from, id);
            let is_clear = |center: &Point| {
                let chip = things::chip("", *center, &text, color, Some(icon)).bounds.grown(6.0);
                let point = |step: u8| Rect::around(track.at(f64::from(step) / 32.0), 1.0, 1.0);
                !(0..=32).any(|step| chip.overlaps(point(step)))
            };
            let (clear, covering): (Vec<Point>, Vec<Point>) =
                candidates.into_iter().partition(is_clear);
            candidates = [clear, covering].concat();
        }
        add_chip(scene, "decision", &candidates, (&text, color, Some(icon)));
    }
}
