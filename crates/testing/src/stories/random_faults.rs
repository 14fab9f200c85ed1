//! Draws seeded faults of every kind, and adds them to a chapter as the page does.

use super::Subject;
use super::checks::shown_parts;
use super::what_if::has_ineffective_addition;
use rand_pcg::Pcg32;
use session::{Edit, Move, Session};
use sim::random::uniform_below;

/// The verbs of the faults, in the order in which the cases take them.
pub(super) const VERBS: [&str; 7] = ["crash", "cut", "disk", "split", "pause", "drop", "delay"];

/// A chapter with one or two faults.
pub(super) struct Case {
    pub session: Session,
    /// The faults, as a link writes them without their times.
    pub faults: Vec<String>,
}

impl Subject {
    /// Returns the case with this number, unless one of its faults has no effect. A quarter of
    /// the cases have a second fault, and another quarter repair the first if they can.
    pub(super) fn random_case(&self, starts: &[Session], number: u64) -> Option<Case> {
        let mut rng = Pcg32::new(number, 1);
        let start = Case { session: pick(&mut rng, starts)?.clone(), faults: Vec::new() };
        let case = self.with_fault(start, VERBS[number as usize % VERBS.len()], &mut rng)?;
        match number % 4 {
            0 => self.with_fault(case, pick(&mut rng, &VERBS)?, &mut rng),
            1 => {
                let session = self.repaired_later(&case.session, &mut rng).unwrap_or(case.session);
                Some(Case { session, faults: case.faults })
            }
            _ => Some(case),
        }
    }

    fn with_fault(&self, mut case: Case, verb: &str, rng: &mut Pcg32) -> Option<Case> {
        let before = self.at_later_part(&case.session, rng);
        let trace = &before.trace;
        let coming: Vec<_> =
            trace.messages.iter().filter(|it| it.sent_at > before.intervention_time()).collect();
        let message = pick(rng, &coming).copied().or(trace.messages.last())?.name;
        let [from, to] = [message.from, message.to].map(|node| &trace.cast[node.index()].code);
        let node = &pick(rng, &trace.cast)?.code;
        let span = pick(rng, &["50ms", "500ms", "2s"])?;
        let fault = match verb {
            "cut" => format!("cut.{from}-{to}"),
            "drop" => format!("drop.{from}-{to}.{}", message.ordinal),
            "delay" => format!("delay.{from}-{to}.{}.{span}", message.ordinal),
            "disk" => format!("disk.{node}.{span}"),
            _ => format!("{verb}.{node}"),
        };
        let link = before.link_with_fault(&self.catalog(), &Edit::Add(fault.clone()))?;
        case.session = self.open(link);
        case.faults.push(fault);
        let has_effect =
            case.session.story().has_what_if() && !has_ineffective_addition(&before, &case.session);
        has_effect.then_some(case)
    }

    fn repaired_later(&self, session: &Session, rng: &mut Pcg32) -> Option<Session> {
        self.with_offer_taken(&self.at_later_part(session, rng))
    }

    fn at_later_part(&self, session: &Session, rng: &mut Pcg32) -> Session {
        let mut events: Vec<u32> = shown_parts(session).iter().map(|(event, _)| *event).collect();
        events.retain(|event| *event >= session.cursor());
        let event = pick(rng, &events).copied().unwrap_or(session.cursor());
        session.update(&self.catalog(), Move::To(event))
    }
}

fn pick<'i, T>(rng: &mut Pcg32, items: &'i [T]) -> Option<&'i T> {
    items.get(uniform_below(rng, items.len().max(1) as u64) as usize)
}
