//! Free play: its buttons, clicks and Traffic, and its feed, scoreboard and tasks.

use crate::Caching;
use crate::engine::commands::Command;
use crate::engine::message::{Dollars, Note, Source};
use crate::engine::protocol::{CACHE, DATABASE, SERVER_A, SERVER_B, database};
use lesson::kit::names::named;
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Figure, Journal, Play, ScoreSpec,
    Setup, TryThisTask, duration,
};
use lesson::{Arg, Moment, Shot, Tone};
use pieces::free_play::{FeedObserver, FeedWording, RequestResult, disable_if_down};
use sim::{Intervention, NodeId, Span, Status, Time, World};

const CROWD: u32 = 8;
/// Number of Traffic's reads from one of its writes to the next.
const READS_PER_WRITE: u32 = 16;

const HITS: ScoreSpec = ScoreSpec { id: "hits", label: "Hits" };
const QUERIES: ScoreSpec = ScoreSpec { id: "queries", label: "Database queries" };
const STALE: ScoreSpec = ScoreSpec { id: "stale", label: "Stale reads" };
const SLOWEST: ScoreSpec = ScoreSpec { id: "slowest", label: "Slowest read" };

const GET_HITS: TryThisTask = TryThisTask {
    id: "hits",
    title: "Get 8 hits",
    hint: "Read the price once. Then send a crowd before the copy expires.",
};
const STAMPEDE: TryThisTask = TryThisTask {
    id: "stampede",
    title: "Start a stampede",
    hint: "Send a crowd while the cache is empty, for example right after a change of the price.",
};
const SHOW_STALE: TryThisTask = TryThisTask {
    id: "stale",
    title: "Show a stale price",
    hint: "Set “On a write” to nothing, or click the cache and block Server B. Then read the \
           price, change it, and read it again.",
};

const WORDING: FeedWording<Caching> = FeedWording {
    crash: |_, node| match node {
        CACHE => "Its memory is erased. Reads now wait 300\u{a0}ms, and then query.".into(),
        DATABASE => "The price is safe on disk, but the queries in line are lost.".into(),
        _ => "It forgets its open reads and writes.".into(),
    },
    recovery_consequence: |_, _| "The node handles messages again.".into(),
    message_fault: |_, message, _| format!("The message is “{message}”."),
    waiting_status: |note| match note {
        Note::Writes(..) => "Waiting for the database",
        _ => "Waiting for the price",
    },
    request_result: result,
    loss_reason: |now, request| {
        let is_down = now.world.slot(request.node).status == Status::Down;
        is_down.then(|| "The server crashed before it had a reply.".into())
    },
    batch_result: |batch| match batch.bad_count {
        0 => format!(
            "All {} reads show the price within {}.",
            batch.count,
            duration(batch.time_to_finish)
        ),
        bad => format!("Of {} reads, {bad} failed or showed a stale price.", batch.count),
    },
};

fn result(now: &Moment<'_, Caching>, note: &Note, wait: Span) -> RequestResult {
    let wait = duration(wait);
    match *note {
        Note::Shown(_, price, _) if now.world.history().stale_read.is_some() => {
            RequestResult::bad(format!("The page shows ${price}, which is stale."))
        }
        Note::Shown(_, price, Source::Cache) => {
            RequestResult::good(format!("A hit shows ${price} after {wait}."))
        }
        Note::Shown(_, price, Source::Database) => {
            RequestResult::good(format!("The database returns ${price} after {wait}."))
        }
        Note::Confirmed(_, price) => {
            RequestResult::good(format!("The database has saved ${price}."))
        }
        _ => RequestResult::bad(format!("The read fails after {wait}.")),
    }
}

#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    observer: FeedObserver,
    /// Number of reads that Traffic has made.
    turns: u32,
}

impl Play<Caching> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all&ttl=2s",
        opens_at: Time(0),
        slowdown_tenths: 80,
        greeting: "The shop is open.",
        traffic_interval_and_text: Some((
            2,
            "A shopper now reads every {}, and the price changes every 4\u{a0}s.",
        )),
        tasks: &[GET_HITS, STAMPEDE, SHOW_STALE],
        scores: &[HITS, QUERIES, STALE, SLOWEST],
        request_bars_label: "Wait for each request",
    };

    fn buttons(settings: &Caching, shot: &Shot<'_, Caching>) -> Vec<Button> {
        let at =
            |server, button| disable_if_down(button, shot.status(server), shot.trace.name(server));
        let read = Button::new("read", "Read the price", ActionStyle::Read);
        let write = Button::new("write", "Change the price", ActionStyle::Request);
        let crowd = Button::new("crowd", "Send a crowd", ActionStyle::Read);
        let rush = AnyIntervention::command(SERVER_A, "rush", [Arg::Number(CROWD.into())]);
        let price = next_price(shot.world);
        vec![
            at(SERVER_A, read.with_action(read_at(SERVER_A), "Ana, at Server A")),
            at(SERVER_B, write.with_action(change_to(price), format!("to ${price}, at Server B"))),
            at(SERVER_A, crowd.with_action(rush, format!("{CROWD} reads at Server A"))),
            cache_button(settings, shot),
        ]
    }

    fn click_effect(_: &Caching, _: &Shot<'_, Caching>, key: &str) -> Option<ClickEffect> {
        let (name, server) = match key {
            "shopper-A" => ("Ana", SERVER_A),
            "shopper-B" => ("Ben", SERVER_B),
            _ => return None,
        };
        Some(ClickEffect::Intervention(format!("Read the price as {name}"), read_at(server)))
    }

    fn node_menu_items(_: &Caching, shot: &Shot<'_, Caching>, node: NodeId) -> Vec<ClickEffect> {
        if node == CACHE && shot.world.is_link_intact(SERVER_B, CACHE) {
            let block = AnyIntervention::cut_connections([SERVER_B], [CACHE]);
            return vec![ClickEffect::Intervention(
                "Block the messages from Server B".into(),
                block,
            )];
        }
        Vec::new()
    }

    fn command_style(command: &Command) -> ActionStyle {
        if matches!(command, Command::Write(_)) { ActionStyle::Request } else { ActionStyle::Read }
    }

    fn feed_title(
        _: &Caching,
        _: &World<Caching>,
        action: &Intervention<Caching>,
    ) -> Option<String> {
        let Intervention::Command(server, command) = action else { return None };
        Some(format!("asked {} to {command}", named("Server", *server)))
    }

    fn traffic(
        &mut self,
        _: &Caching,
        world: &World<Caching>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        self.turns += 1;
        let server = if dice.one_in(2) { SERVER_A } else { SERVER_B };
        let mut interventions = vec![read_at(server)];
        if self.turns.is_multiple_of(READS_PER_WRITE) {
            interventions.push(change_to(next_price(world)));
        }
        interventions
    }

    fn observe(&mut self, now: &Moment<'_, Caching>, journal: &mut Journal) {
        let finished = self.observer.observe(now, journal, &WORDING);
        let is_own = finished.iter().any(|request| !request.is_background);
        let history = now.world.history();
        let tally = history.tally.0;
        for (_, note) in now.notes() {
            match *note {
                Note::Shown(..) if history.stale_read.is_some() => {
                    journal.complete_task_if(SHOW_STALE, is_own)
                }
                Note::Shown(.., Source::Cache) => {
                    journal.complete_task_if(GET_HITS, is_own && tally.hits >= 8)
                }
                Note::Queued(_, place) => {
                    journal.complete_task_if(STAMPEDE, now.protocol.cache && place >= 4)
                }
                _ => {}
            }
        }
        journal.set_count(HITS, tally.hits.into(), Tone::Good);
        journal.set_count(QUERIES, tally.queries.into(), Tone::Plain);
        journal.set_count(STALE, tally.stale_reads.into(), Tone::Bad);
        journal.set_score(SLOWEST, tally.slowest.map_or(Figure::None, Figure::Span), Tone::Plain);
    }
}

/// Returns the button that restarts the cache in two presses: one crashes it, and one starts it.
fn cache_button(settings: &Caching, shot: &Shot<'_, Caching>) -> Button {
    let crash = Button::new("cache", "Crash the cache", ActionStyle::Crash);
    if !settings.cache {
        return crash.unavailable("there is no cache");
    }
    if shot.status(CACHE) == Status::Down {
        let restart = Button::new("cache", "Restart the cache", ActionStyle::Repair);
        return restart.with_action(AnyIntervention::restart(CACHE), "it starts empty");
    }
    crash.with_action(AnyIntervention::crash(CACHE), "erases its memory")
}

/// Returns the next price of the cycle $40, $30, $20, $10, $50.
fn next_price(world: &World<Caching>) -> Dollars {
    let price = database(world).price.dollars;
    if price > 10 { price - 10 } else { 50 }
}

fn read_at(server: NodeId) -> AnyIntervention {
    AnyIntervention::command(server, "read", [])
}

fn change_to(price: Dollars) -> AnyIntervention {
    AnyIntervention::command(SERVER_B, "write", [Arg::Number(price.into())])
}
