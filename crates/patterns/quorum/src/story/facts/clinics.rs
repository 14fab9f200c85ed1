//! Sets of clinics, and the state of all clinics at one event.

use crate::engine::record::Copy;
use crate::story::Run;
use sim::{NodeId, Status};

/// A set of clinics, with one bit for each.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Clinics(u16);

impl Clinics {
    pub(crate) fn only(id: NodeId) -> Clinics {
        Clinics(1 << id.0)
    }

    /// Returns the N replicas.
    pub fn all(run: &Run) -> Clinics {
        Clinics((1 << run.settings.n) - 1)
    }

    /// Returns the replicas that are `wanted`.
    pub(crate) fn matching(run: &Run, wanted: &dyn Fn(NodeId) -> bool) -> Clinics {
        let mut clinics = Clinics::default();
        run.settings.replicas().filter(|id| wanted(*id)).for_each(|id| clinics.insert(id));
        clinics
    }

    pub(crate) fn insert(&mut self, id: NodeId) {
        self.0 |= Clinics::only(id).0;
    }

    pub(crate) fn has(self, id: NodeId) -> bool {
        !self.among(Clinics::only(id)).is_empty()
    }

    pub fn len(self) -> u16 {
        self.0.count_ones() as u16
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the union.
    pub(crate) fn with(self, other: Clinics) -> Clinics {
        Clinics(self.0 | other.0)
    }

    /// Returns the intersection.
    pub(crate) fn among(self, other: Clinics) -> Clinics {
        Clinics(self.0 & other.0)
    }

    /// Returns the difference.
    pub(crate) fn without(self, other: Clinics) -> Clinics {
        Clinics(self.0 & !other.0)
    }

    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        (0..16).map(NodeId).filter(move |id| self.has(*id))
    }
}

/// The clinics just after one event.
pub(crate) struct Cluster {
    /// The clinics that have stored a write.
    pub(crate) holders: Clinics,
    /// The clinics that still have v1.
    pub(crate) old: Clinics,
    pub(crate) down: Clinics,
    /// The clinics that are running and connected to the coordinator.
    pub(crate) reachable: Clinics,
}

impl Cluster {
    pub(crate) fn at(run: &Run, event: u32, coordinator: NodeId) -> Cluster {
        run.at(event, |shot| {
            let old = Clinics::matching(run, &|id| shot.world.node(id).copy == Copy::default());
            let is_reachable = |id| shot.status(id) == Status::Up && !shot.is_cut(coordinator, id);
            Cluster {
                holders: Clinics::all(run).without(old),
                old,
                down: Clinics::matching(run, &|id| shot.status(id) == Status::Down),
                reachable: Clinics::matching(run, &is_reachable),
            }
        })
    }

    /// Whether `r` clinics with the old chart could reply to a read.
    pub(crate) fn can_miss(&self, r: u16) -> bool {
        self.old.among(self.reachable).len() >= r
    }
}
