//! The facts of a SWIM run: who suspects a member, who declares it dead, and whether it objects.

use super::{Facts, NEVER, Outage, Trouble};
use crate::engine::message;
use crate::engine::swim::member_status::State;
use crate::engine::swim::{Note, Source};
use sim::{NodeId, Span};

pub(crate) const M2: NodeId = NodeId(1);
pub(crate) const M3: NodeId = NodeId(2);

/// A note that the member `by` reports at event `at`.
#[derive(Copy, Clone)]
pub(crate) struct Report<'r> {
    pub(crate) at: u32,
    pub(crate) by: NodeId,
    pub(crate) note: &'r Note,
}

/// The fate of a paused member.
#[derive(Copy, Clone)]
pub(crate) enum Fate<'r> {
    /// It resumes at this event, and is never suspected.
    Unnoticed(u32),
    /// It objects at this event, and stays in the group.
    Objects(u32),
    DeclaredDead(Report<'r>),
}

/// Returns the member that the reporter of `note` declares dead by its own decision.
pub(crate) fn declared_dead(note: &Note) -> Option<NodeId> {
    match note {
        Note::Learns { about, is, from: Source::Silence | Source::Unrefuted(_), .. } => {
            (is.state == State::Dead).then_some(*about)
        }
        Note::Misses { about, .. } => Some(*about),
        _ => None,
    }
}

impl Report<'_> {
    /// Returns the time that the suspect had to object, if this report declares it dead.
    pub(crate) fn time_to_object(&self) -> Option<Span> {
        let Note::Learns { from: Source::Unrefuted(span), .. } = self.note else { return None };
        Some(*span)
    }
}

impl<'r> Facts<'r> {
    /// Returns the members' notes from event `from` on.
    pub(crate) fn reports(&self, from: u32) -> impl Iterator<Item = Report<'r>> + use<'r> {
        self.run.notes(from).iter().filter_map(|(at, by, note)| match note {
            message::Note::Swim(note) => Some(Report { at: *at, by: *by, note }),
            _ => None,
        })
    }

    /// Returns the first report from event `from` on that is `wanted`.
    pub(crate) fn report(
        &self,
        from: u32,
        wanted: &dyn Fn(NodeId, &Note) -> bool,
    ) -> Option<Report<'r>> {
        self.reports(from).find(|it| wanted(it.by, it.note))
    }

    /// Returns the first outage of this kind that `member` has.
    pub(crate) fn outage_of(&self, member: NodeId, kind: Trouble) -> Option<Outage> {
        self.outages.iter().find(|it| (it.node, it.kind) == (member, kind)).copied()
    }

    /// Returns the first suspicion of the member that has this outage, since it began.
    pub(crate) fn suspicion(&self, outage: &Outage) -> Option<Report<'r>> {
        self.report(outage.from, &|_, note| {
            matches!(note, Note::Learns { about, is, from: Source::Silence, .. }
                if *about == outage.node && is.state == State::Suspect)
        })
    }

    /// Returns the first declaration from event `from` on that `member` is dead.
    pub(crate) fn death(&self, member: NodeId, from: u32) -> Option<Report<'r>> {
        self.report(from, &|_, note| declared_dead(note) == Some(member))
    }

    /// Returns the event at which `member` next joins the group after a restart.
    pub(crate) fn rejoining(&self, member: NodeId, from: u32) -> Option<u32> {
        let joins = |by, note: &Note| by == member && matches!(note, Note::Joined { .. });
        Some(self.report(from, &joins)?.at)
    }

    /// Returns `None` if the member also crashes, or if the run ends before its fate is decided.
    pub(crate) fn fate(&self, pause: &Outage) -> Option<Fate<'r>> {
        let member = pause.node;
        let objects = |by, note: &Note| by == member && matches!(note, Note::Refutes { .. });
        let (at, fate) = match (self.death(member, 0), self.suspicion(pause)) {
            (Some(death), _) => (death.at, Fate::DeclaredDead(death)),
            (None, Some(suspicion)) => {
                let objection = self.report(suspicion.at, &objects)?;
                (objection.at, Fate::Objects(objection.at))
            }
            (None, None) => (pause.to, Fate::Unnoticed(pause.to)),
        };
        let is_only_paused = self.trouble(member, 0, at) == Some(Trouble::Pause);
        (is_only_paused && pause.from < at && at != NEVER).then_some(fate)
    }
}
