//! Triggers for the story parts about the freshness bound: that it applies, that a result exceeds
//! it, and that it is too loose to keep old prices out.

use super::market::misleading_feed;
use super::planning::planned;
use super::wording::{self, Aging};
use super::{Now, computed_result};
use crate::engine::algorithm::Line;
use crate::engine::answer::Read;
use crate::{Federation, Moment};
use lesson::Switch;

/// Whether sources reject a sub-query if their data is older than the bound.
fn is_enforced(it: &Federation) -> bool {
    it.centralised == Switch::Off && it.cut == Moment::Latest && it.is_enabled(Line::RejectOld)
}

pub(super) fn applies(now: &Now) -> Option<String> {
    let it = now.protocol;
    planned(now).filter(|_| is_enforced(it) && it.replicas > 1)?;
    it.freshness.map(wording::bound)
}

pub(super) fn exceeded(now: &Now) -> Option<String> {
    let (it, result) = (now.protocol, computed_result(now)?);
    let counts_from = |read: &Read| {
        if it.is_enabled(Line::AgeOfData) { read.as_of } else { read.received_at }
    };
    let stale = result.reads.iter().filter(|read| result.stale.contains(&read.source));
    let age = result.finished_at.since(stale.map(counts_from).min()?);
    let aging = if it.centralised == Switch::On {
        Aging::InCopy
    } else if is_enforced(it) && !now.world.history().skewed {
        Aging::OnTheWay
    } else {
        Aging::Unchecked
    };
    Some(wording::over_bound(age, it.freshness?, aging))
}

pub(super) fn too_loose(now: &Now) -> Option<String> {
    let (it, result) = (now.protocol, computed_result(now)?);
    let ((feed, age), bound) = (misleading_feed(now, result)?, it.freshness?);
    let is_true_age = it.is_enabled(Line::TimeAtSource) && !now.world.history().skewed;
    (is_true_age && age <= bound && !result.stale.contains(&feed))
        .then(|| wording::within_bound(bound))
}
