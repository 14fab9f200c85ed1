//! Tells the model checker which clinics (nodes) are interchangeable. The checker renames such
//! clinics to recognize equivalent states, which shortens its search.
//!
//! Versions and operation ids also name a clinic, but need no renaming. They always name a clinic
//! that has received a command, and the checker never renames such a clinic.

use crate::engine::algorithm::Line;
use crate::engine::coordinator::Op;
use crate::engine::message::Message;
use crate::engine::replica::Clinic;
use crate::{Handoff, Quorum};
use sim::{Renaming, Symmetry};

/// Returns the symmetry among the replicas, unless the settings make their order matter.
pub(crate) fn of(quorum: &Quorum) -> Option<Symmetry<Quorum>> {
    // The order of the replicas matters in two cases. A sloppy quorum assigns fallback nodes in
    // that order. And if version numbers can be reused, that order decides which of two equal
    // versions a read returns.
    let is_ordered = quorum.handoff == Handoff::Sloppy || !quorum.is_enabled(Line::NumberOnce);
    (!is_ordered).then(|| Symmetry {
        nodes: quorum.replicas().collect(),
        rename_node: rename_clinic,
        rename_message,
        rename_timer: |_, _| {},
        rename_history: |_, _| {},
    })
}

fn rename_clinic(clinic: &mut Clinic, names: &Renaming) {
    names.rename_keys(&mut clinic.hints);
    for Op { asked, heard, acks, first, near, .. } in clinic.ops.values_mut() {
        names.rename_set(asked);
        names.rename_keys(heard);
        names.rename_set(acks);
        first.iter_mut().chain(near).for_each(|id| names.rename_id(id));
    }
}

fn rename_message(message: &mut Message, names: &Renaming) {
    if let Message::Hint { owner, .. } | Message::Ack { owner, .. } = message {
        names.rename_id(owner);
    }
}
