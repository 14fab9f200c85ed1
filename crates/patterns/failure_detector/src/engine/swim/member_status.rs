//! An entry in a SWIM membership list: alive, suspect, dead or left. Decides which of two
//! conflicting updates wins.
//!
//! Each update describes one member and carries that member's *incarnation number*. The member
//! increments the number to refute a suspicion. After it restarts or is declared dead, it continues
//! as a new *instance*.
//!
//! Below, `a < b` means that update `b` overrides update `a`, and the incarnation number is in
//! parentheses. The updates about one instance are ordered like this:
//!
//! ```text
//! alive(0) < suspect(0) < alive(1) < suspect(1) < … < dead
//! ```
//!
//! The next instance follows after `dead`, and starts again at `alive(0)`. Any member may issue
//! `suspect` and `dead`, but only the member itself may issue `alive`.
//!
//! The order is total, so a merge keeps the greater of two updates. Duplicated, delayed or
//! reordered updates therefore do no harm.
//!
//! Within one instance, the order is that of the SWIM paper (Das, Gupta and Motivala 2002, section
//! 4.2). In the paper, alive(i) overrides alive(j) and suspect(j) for i > j. Likewise, suspect(i)
//! overrides alive(j) for i ≥ j, and suspect(j) for i > j. Dead overrides everything.
//!
//! Because dead overrides everything, a member that was declared dead cannot return under the same
//! identity. The paper gives such a member a new name. In the lab, the member keeps its name and
//! starts a new instance, whose number is stored on disk. Any update about a later instance
//! overrides all updates about an earlier instance. An instance also ends when the member leaves
//! voluntarily, and the state "left" overrides "dead".
//!
//! HashiCorp's memberlist library differs: dead(i) overrides alive(j) and suspect(j) only for
//! i ≥ j, and alive(j) overrides dead(i) for j > i. A dead member can thus return with a higher
//! incarnation number, so memberlist needs no instance numbers.

use std::cmp::Ordering;

/// A member's instance number and incarnation number. Only the member itself increments them.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Incarnation {
    /// The instance number, starting at 1. It is stored on disk.
    pub(crate) generation: u32,
    /// The incarnation number, which starts at 0 in each instance and grows with each refutation.
    pub(crate) number: u32,
}

impl Incarnation {
    /// The initial incarnation of every member.
    pub(crate) const FIRST: Incarnation = Incarnation { generation: 1, number: 0 };
}

/// A member's state in a membership list.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum State {
    /// The member answers probes.
    Alive,
    /// The member failed a probe and may still refute.
    Suspect,
    /// The member is considered crashed and is no longer probed regularly.
    Dead,
    /// The member has announced that it is leaving.
    Left,
}

/// An entry of a membership list: a state and the incarnation to which it applies.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub struct MemberStatus {
    /// The member's state.
    pub(crate) state: State,
    /// The incarnation to which the state applies.
    pub(crate) incarnation: Incarnation,
}

impl MemberStatus {
    /// Returns an alive entry for `incarnation`.
    pub(crate) fn alive(incarnation: Incarnation) -> MemberStatus {
        MemberStatus { state: State::Alive, incarnation }
    }

    /// Returns a suspect entry for `incarnation`.
    pub(crate) fn suspect(incarnation: Incarnation) -> MemberStatus {
        MemberStatus { state: State::Suspect, incarnation }
    }

    /// Returns a dead entry for `incarnation`.
    pub(crate) fn dead(incarnation: Incarnation) -> MemberStatus {
        MemberStatus { state: State::Dead, incarnation }
    }

    /// Returns an entry for a member that left in `incarnation`.
    pub(crate) fn left(incarnation: Incarnation) -> MemberStatus {
        MemberStatus { state: State::Left, incarnation }
    }

    /// Returns whether the member is alive or suspect, and therefore still probed.
    pub(crate) fn is_living(self) -> bool {
        matches!(self.state, State::Alive | State::Suspect)
    }

    /// Returns whether this update takes precedence over `known`. Any update overrides `None`.
    pub(crate) fn overrides(self, known: Option<MemberStatus>) -> bool {
        known.is_none_or(|known| self > known)
    }

    fn rank(self) -> (u32, State, u32, State) {
        let Incarnation { generation, number } = self.incarnation;
        match self.state {
            State::Alive | State::Suspect => (generation, State::Alive, number, self.state),
            // Dead and left override alive and suspect whatever their incarnation numbers, so the
            // state is compared before the number.
            State::Dead | State::Left => (generation, self.state, number, self.state),
        }
    }
}

impl Ord for MemberStatus {
    fn cmp(&self, other: &Self) -> Ordering {
        self.rank().cmp(&other.rank())
    }
}

impl PartialOrd for MemberStatus {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(generation: u32, number: u32) -> Incarnation {
        Incarnation { generation, number }
    }

    /// Checks every pair in the paper's precedence table.
    #[test]
    fn precedence_matches_the_paper() {
        let (alive, suspect, dead) =
            (MemberStatus::alive, MemberStatus::suspect, MemberStatus::dead);
        for i in 0..4 {
            for j in 0..4 {
                let (one, two) = (of(1, i), of(1, j));
                assert_eq!(alive(one).overrides(Some(alive(two))), i > j);
                assert_eq!(alive(one).overrides(Some(suspect(two))), i > j);
                assert_eq!(suspect(one).overrides(Some(suspect(two))), i > j);
                assert_eq!(suspect(one).overrides(Some(alive(two))), i >= j);
                assert!(dead(one).overrides(Some(alive(two))));
                assert!(dead(one).overrides(Some(suspect(two))));
                assert!(!alive(one).overrides(Some(dead(two))));
                assert!(!suspect(one).overrides(Some(dead(two))));
                assert!(MemberStatus::left(one).overrides(Some(dead(two))));
                assert!(alive(of(2, i)).overrides(Some(MemberStatus::left(two))));
                assert!(alive(of(2, i)).overrides(Some(dead(two))), "a new instance");
                assert!(
                    !dead(one).overrides(Some(alive(of(2, j)))),
                    "an update about an old instance"
                );
            }
        }
        assert!(dead(of(1, 0)).overrides(None));
    }

    /// The cases of memberlist's `state_test.go`, as (test name, current entry, update, resulting
    /// entry). The last two follow the SWIM paper and differ from memberlist, as the module docs
    /// explain.
    #[test]
    fn updates_apply_as_in_memberlist() {
        let (alive, suspect, dead) = (
            |number| MemberStatus::alive(of(1, number)),
            |number| MemberStatus::suspect(of(1, number)),
            |number| MemberStatus::dead(of(1, number)),
        );
        for (test, known, update, expected) in [
            ("AliveNode_NewNode", None, alive(1), alive(1)),
            ("AliveNode_SuspectNode", Some(suspect(1)), alive(1), suspect(1)),
            ("AliveNode_SuspectNode", Some(suspect(1)), alive(2), alive(2)),
            ("AliveNode_Idempotent", Some(alive(1)), alive(2), alive(2)),
            ("SuspectNode", Some(alive(1)), suspect(1), suspect(1)),
            ("SuspectNode_DoubleSuspect", Some(suspect(1)), suspect(1), suspect(1)),
            ("SuspectNode_OldSuspect", Some(alive(10)), suspect(1), alive(10)),
            ("DeadNode", Some(alive(1)), dead(1), dead(1)),
            ("DeadNode_Double", Some(dead(1)), dead(1), dead(1)),
            ("DeadNode_AliveReplay", Some(dead(10)), alive(10), dead(10)),
            ("DeadNode_OldDead, where it stays alive", Some(alive(10)), dead(1), dead(1)),
            ("DeadNode, where it comes back", Some(dead(1)), alive(2), dead(1)),
        ] {
            let found = known.filter(|known| !update.overrides(Some(*known))).unwrap_or(update);
            assert_eq!(found, expected, "{test}");
        }
    }

    /// The order is total, so all members converge regardless of the order in which updates arrive.
    #[test]
    fn merging_is_order_independent() {
        let mut all = Vec::new();
        for generation in 1..3 {
            for number in 0..3 {
                for state in [State::Alive, State::Suspect, State::Dead, State::Left] {
                    all.push(MemberStatus { state, incarnation: of(generation, number) });
                }
            }
        }
        for a in &all {
            for b in &all {
                assert_eq!(a == b, a.cmp(b) == Ordering::Equal, "{a} {b}");
                for c in &all {
                    let merged = |updates: [&MemberStatus; 3]| {
                        updates.iter().fold(None, |known: Option<MemberStatus>, update| {
                            if update.overrides(known) { Some(**update) } else { known }
                        })
                    };
                    assert_eq!(merged([a, b, c]), merged([c, a, b]));
                    assert_eq!(merged([a, b, c]), merged([b, a, c]));
                }
            }
        }
    }
}
