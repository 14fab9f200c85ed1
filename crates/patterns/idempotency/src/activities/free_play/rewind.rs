//! The clicks that rewind free play to the moment at which a charge was saved or a parcel shipped.

use crate::Idempotency;
use crate::engine::message::{ChargeId, Note};
use crate::engine::protocol::{ANA, SERVICE, WAREHOUSE, phone, service};
use crate::scene::PARCELS_MAX;
use lesson::Shot;
use lesson::live::ClickEffect;
use sim::NodeId;

type Now<'s> = Shot<'s, Idempotency>;
/// The event that saved a charge or shipped its parcel, and that charge.
type Done = (u32, ChargeId);

/// Returns the effect of a click on the part `key`. A stopped node keeps its own click.
pub(super) fn click(shot: &Now<'_>, key: &str) -> Option<ClickEffect> {
    let (parent, part) = key.strip_prefix('/')?.strip_suffix('/')?.split_once('/')?;
    match (parent, part) {
        ("inset", "charges") => of_purchase(shot, charges(shot)).map(to_charge),
        ("inset", "parcels") => of_purchase(shot, parcels(shot)).map(to_parcel),
        ("service", _) if shot.world.is_up(SERVICE) => match part.split_once('-')? {
            ("charge", id) => {
                let id: ChargeId = id.parse().ok()?;
                charges(shot).rfind(|it| it.1 == id).map(to_charge)
            }
            ("charges", _) => charges(shot).next_back().map(to_charge),
            _ => None,
        },
        ("warehouse", _) if shot.world.is_up(WAREHOUSE) => {
            let index: usize = part.strip_prefix("parcel-")?.parse().ok()?;
            shelf(shot).get(index).copied().map(to_parcel)
        }
        _ => None,
    }
}

/// Returns the lines of a node's menu: its latest charge, or the parcels on its shelf.
pub(super) fn menu(shot: &Now<'_>, node: NodeId) -> Vec<ClickEffect> {
    match node {
        SERVICE => Vec::from_iter(charges(shot).next_back().map(to_charge)),
        WAREHOUSE => shelf(shot).into_iter().map(to_parcel).collect(),
        _ => Vec::new(),
    }
}

fn charges(shot: &Now<'_>) -> impl DoubleEndedIterator<Item = Done> {
    shot.notes().iter().filter_map(|(event, _, note)| match note {
        Note::Charges(_, id) => Some((*event, *id)),
        _ => None,
    })
}

fn parcels(shot: &Now<'_>) -> impl DoubleEndedIterator<Item = Done> {
    shot.notes().iter().filter_map(|(event, _, note)| match note {
        Note::Ships(id) => Some((*event, *id)),
        _ => None,
    })
}

/// Returns the parcels that the warehouse shows: the latest ones, oldest first.
fn shelf(shot: &Now<'_>) -> Vec<Done> {
    let mut latest: Vec<Done> = parcels(shot).rev().take(PARCELS_MAX as usize).collect();
    latest.reverse();
    latest
}

/// Returns the last of `all` that belongs to Ana's latest purchase, which the inset counts.
fn of_purchase(shot: &Now<'_>, mut all: impl DoubleEndedIterator<Item = Done>) -> Option<Done> {
    let purchase = phone(shot.world, ANA).purchases.last()?.id();
    let own = service(shot.world).charges().filter(|(_, key)| key.purchase == purchase);
    let own: Vec<ChargeId> = own.map(|(id, _)| id).collect();
    all.rfind(|(_, id)| own.contains(id))
}

fn to_charge((event, id): Done) -> ClickEffect {
    ClickEffect::Rewind(format!("Rewind to charge {id}"), event)
}

fn to_parcel((event, id): Done) -> ClickEffect {
    ClickEffect::Rewind(format!("Rewind to the parcel of charge {id}"), event)
}
