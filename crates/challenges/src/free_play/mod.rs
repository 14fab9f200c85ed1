//! The live controls of a challenge: Traffic and Chaos here, and the action bar in `buttons.rs`.
//! Every fault that they make lies within the challenge's assumptions.

mod buttons;
#[cfg(test)]
pub(crate) mod quickjs_tests;

use crate::challenge::{Challenge, Feature, Kind};
use crate::protocol::{ChallengeProtocol, Node};
use crate::requests::RequestKind;
use lesson::live::{AnyIntervention, Button, Dice, Journal, Play, Setup};
use lesson::{Moment, Shot};
use sim::{NodeId, Span, Time, World};

#[derive(Clone, Default)]
pub(crate) struct FreePlay;

impl Play<ChallengeProtocol> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "",
        opens_at: Time(0),
        slowdown_tenths: 500,
        greeting: "Your code started.",
        traffic_interval_and_text: Some((4, "The clients now keep making requests.")),
        tasks: &[],
        scores: &[],
        request_bars_label: "",
    };

    fn buttons(protocol: &ChallengeProtocol, shot: &Shot<'_, ChallengeProtocol>) -> Vec<Button> {
        buttons::all(protocol.challenge, shot)
    }

    fn traffic(
        &mut self,
        protocol: &ChallengeProtocol,
        world: &World<ChallengeProtocol>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        random_request(protocol.challenge, world, dice).into_iter().collect()
    }

    /// Makes one fault at a time. It lasts long enough for the usual timeouts to expire.
    fn chaos_episode(
        protocol: &ChallengeProtocol,
        world: &World<ChallengeProtocol>,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let challenge = protocol.challenge;
        if !world.cut_links().is_empty() || challenge.servers().any(|node| !world.is_up(node)) {
            return Vec::new();
        }
        let last = challenge.spec().servers.len() as u64 - 1;
        let node = NodeId(dice.between(0, last) as u16);
        let fault = match dice.between(0, 2) {
            0 if !challenge.has(Feature::Timely) => AnyIntervention::partition([node]),
            1 if challenge.suffers(Kind::Pause) => AnyIntervention::pause(node),
            _ => AnyIntervention::crash(node),
        };
        let repair = fault.inverse();
        let (least, most) = if challenge.is_judged_by_state() { (500, 1_800) } else { (100, 500) };
        vec![(Span(0), fault), (Span::ms(dice.between(least, most)), repair)]
    }

    /// The page lists the run from its trace, with `RunEntries`.
    fn observe(&mut self, _: &Moment<'_, ChallengeProtocol>, _: &mut Journal) {}
}

fn is_waiting(world: &World<ChallengeProtocol>, client: NodeId) -> bool {
    matches!(world.node(client), Node::Client(state) if !state.open_requests.is_empty())
}

/// Returns a request with fresh values. `route` is its client and its server.
fn next_request(
    world: &World<ChallengeProtocol>,
    kind: &RequestKind,
    route: (NodeId, NodeId),
) -> AnyIntervention {
    kind.act(route, world.history().of_kind(kind.verb).count())
}

fn random_request(
    challenge: Challenge,
    world: &World<ChallengeProtocol>,
    dice: &mut Dice,
) -> Option<AnyIntervention> {
    let is_free = |client: &NodeId| world.is_up(*client) && !is_waiting(world, *client);
    let clients: Vec<NodeId> = challenge.clients().filter(is_free).collect();
    let kind = dice.pick(challenge.spec().requests)?;
    let mut servers = kind.servers(challenge);
    servers.retain(|server| world.is_up(*server));
    Some(next_request(world, kind, (*dice.pick(&clients)?, *dice.pick(&servers)?)))
}
