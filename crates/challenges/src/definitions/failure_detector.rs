//! Failure detector: a server suspects those that have been down for a while, and no others that
//! have been running as long.

use super::*;
use crate::json;
use crate::protocol::Server;
use crate::scene::values::{cut, member, members, unquoted};
use lesson::draw::Color;
use lesson::kit::words::english_list;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: servers!("server", "Server": A B C),
        clients: &[],
        requests: &[],
        servers_allowed_down: 0..3,
        grace_period: Span::ms(1_500),
        faults: &[Kind::Clock],
        feature: Feature::Timely,
        guarantees: &[ACCURATE, COMPLETE],
    },
    judge: Judge::State(Watching { read, judge: suspicions, lasts: Span::ms(200), finding }),
    controls: Controls {
        cut: Cut::Lose("Lose a message", A, B),
        has_pause: false,
        outfit: Outfit::Casual,
        quantity: |_, _| None,
    },
    plan: Plan {
        end: 4_000,
        slowest: 300,
        changes_max: 0,
        late_death: None,
        steady: Vec::new,
        random: |_| {},
        costs: Costs {
            unit: "second",
            counted: None,
            references: &[(Messages, 212), (Lines, 190)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "List the servers that are down in `memory.suspects`. Notice a crash within 1.5 seconds, \
           and never accuse a server that has been running that long. There are no requests, \
           because the lab watches that list.",
    servers_text: "A, B and C",
    requests: &[],
    guarantees: &[
        "No suspect has been running for the last 1.5\u{a0}s, or since the run began.",
        "A server that has run for 1.5\u{a0}s suspects every server that has been down as long.",
    ],
    faults: &[
        (
            ActionStyle::NetworkFault,
            "Messages arrive up to 300\u{a0}ms late or arrive twice, and two in a row can be lost.",
        ),
        CRASHES,
        DEATH,
        CLOCKS,
    ],
    passed_text: "Every crash was noticed in time, and no healthy server was suspected.",
    why_it_works: "Your detector waits longer than a running server can stay silent, and less than \
        the deadline allows.",
    possible_saving: "Fewer messages mean longer silences, so they can fall only until those two \
        limits meet.",
    hints: [
        "How long can a healthy server stay silent if two heartbeats in a row are lost, and the \
         third is 300\u{a0}ms late?",
        "Note the time at which you last heard from each server. Use your own `now()`, because the \
         sender’s clock can show a different time.",
        "Choose a timeout above three heartbeat intervals plus 300\u{a0}ms. A last heartbeat can \
         also be 300\u{a0}ms late, so stay within 1.1\u{a0}s. Rebuild the list often, so that a \
         restarted server leaves it.",
    ],
    starter_code: include_str!("../texts/starters/failure-detector.js"),
};

fn read(_: &mut Watch, seen: &Seen<'_>) -> Result<Vec<NodeId>, Violation> {
    let memory = json::parse(&seen.step.memory);
    let value = memory.get("suspects");
    let all = value.and_then(Value::as_array);
    let all = all.and_then(|all| all.iter().map(|code| seen.server_called(code)).collect());
    all.ok_or_else(|| seen.malformed("memory.suspects", value, "an array of node names"))
}

fn finding(server: &Server, _: &str) -> Option<(String, Color)> {
    let suspects = members(member(&server.memory, "suspects")?);
    let names: Vec<_> = suspects.iter().take(3).map(|it| cut(unquoted(it.json), 6)).collect();
    Some(match names[..] {
        [] => ("suspects nobody".to_string(), Color::MutedText),
        _ => (format!("suspects {}", english_list(&names)), Color::Warn),
    })
}

fn suspicions(history: &History) -> Ruling {
    let (challenge, faults) = (history.challenge, &history.faults);
    let grace = challenge.spec().grace_period;
    let is_old = |since: Time| since.after(grace) < history.now;
    for (observer, (suspects, _)) in history.watch.named.iter() {
        let has_run_long = is_old(faults.changed(*observer).unwrap_or_default());
        for subject in challenge.servers() {
            let (status, since) = (faults.status(subject), faults.changed(subject));
            let is_suspect = suspects.contains(&subject);
            let names = || (challenge.node_name(*observer), challenge.node_name(subject));
            let violation = if is_suspect && status == Status::Up && since.is_none_or(is_old) {
                let text = format!("{} accuses {}, which is running.", names().0, names().1);
                Violation::new(ACCURATE, "A running server is suspected", &text)
            } else if !is_suspect
                && status == Status::Down
                && since.is_some_and(is_old)
                && has_run_long
            {
                let text = format!("{} had {grace} to suspect {}.", names().0, names().1);
                Violation::new(COMPLETE, "A crash went unnoticed", &text)
            } else {
                continue;
            };
            let exhibits = [status_of(history, subject), list_of(history, *observer, suspects)];
            return Err(violation.showing(exhibits).at(*observer));
        }
    }
    Ok(())
}

fn status_of(history: &History, server: NodeId) -> Exhibit {
    let since = history.faults.changed(server).map_or("the start".to_string(), clock);
    let label = format!("Since {since}, {} was", history.challenge.node_name(server));
    let value = if history.faults.status(server) == Status::Up { "running" } else { "down" };
    Exhibit { label, value: value.to_string(), request: None }
}

fn list_of(history: &History, observer: NodeId, suspects: &[NodeId]) -> Exhibit {
    let challenge = history.challenge;
    let label = format!("At {}, {} suspected", clock(history.now), challenge.node_name(observer));
    let names: Vec<&str> = suspects.iter().map(|node| challenge.node_name(*node)).collect();
    let value = if names.is_empty() { "no server".to_string() } else { english_list(&names) };
    Exhibit { label, value, request: None }
}
