//! Free play: its buttons, clicks and Traffic, and its feed, scoreboard and tasks.

use crate::Paxos;
use crate::checks::guarantees::has_overlap;
use crate::engine::ballot::{Car, FIRST_CAR, LAST_CAR, Paint, Vote};
use crate::engine::cast::{MIA, ROBOTS, TOM, acceptors, is_robot, person};
use crate::engine::message::{Message, Note};
use crate::engine::proposer::TRIES_MAX;
use crate::engine::protocol::attempt;
use crate::text::captions::message_title;
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, EntryId, Journal, Play, ScoreSpec,
    Setup, TryThisTask, duration,
};
use lesson::{Arg, Moment, Shot, Tone};
use pieces::free_play::{FeedObserver, FeedWording, RequestResult, disable_if_down};
use sim::{Intervention, MessageFault, NodeId, Span, Status, Time, World};

/// Maximum time between Traffic's two proposals for a car.
const GAP_MAX_MS: u64 = 80;

const FINISHED: ScoreSpec = ScoreSpec { id: "finished", label: "Finished cars" };
const RUINED: ScoreSpec = ScoreSpec { id: "ruined", label: "Ruined cars" };
const BALLOTS: ScoreSpec = ScoreSpec { id: "ballots", label: "Ballots" };

const ADOPT: TryThisTask = TryThisTask {
    id: "adopt",
    title: "Make Tom adopt gold",
    hint: "Let Mia paint her half. Then let Tom propose for the same car.",
};
const REJECT: TryThisTask = TryThisTask {
    id: "reject",
    title: "Cause a Reject",
    hint: "Press “Next car”, and let Tom propose before Mia has her promises. You can pause the \
           clock for that.",
};
const RUIN: TryThisTask = TryThisTask {
    id: "ruin",
    title: "Ruin a car",
    hint: "Set Q1 to 1, crash Acceptor A, and let Mia paint the next car. Then repair A, and let \
           Tom propose.",
};

const WAITING: &str = "Waiting for a quorum";

const WORDING: FeedWording<Paxos> = FeedWording {
    crash,
    recovery_consequence: recovery,
    message_fault,
    waiting_status: |_| WAITING,
    request_result: result,
    loss_reason: |now, request| {
        let is_down = now.world.slot(request.node).status == Status::Down;
        let choice = || unknown_choice(now, request.number);
        is_down.then(|| format!("The robot crashed before it could paint.{}", choice()))
    },
    batch_result: |batch| format!("Of {} proposals, {} went wrong.", batch.count, batch.bad_count),
};

fn crash(now: &Moment<'_, Paxos>, node: NodeId) -> String {
    if is_robot(node) {
        return "It forgets any open proposal, but the acceptors keep their votes.".into();
    }
    running_acceptors(now)
}

fn recovery(now: &Moment<'_, Paxos>, node: NodeId) -> String {
    if is_robot(node) { "The robot takes proposals again.".into() } else { running_acceptors(now) }
}

fn running_acceptors(now: &Moment<'_, Paxos>) -> String {
    let Paxos(settings) = now.protocol;
    let running = acceptors(settings.n).filter(|id| now.world.is_up(*id)).count();
    let needed = settings.largest_quorum();
    format!("Running acceptors: {running} of {}. A new proposal needs {needed}.", settings.n)
}

fn message_fault(now: &Moment<'_, Paxos>, message: &Message, _: MessageFault) -> String {
    let title = message_title(&now.protocol.0, *message).unwrap_or_else(|| message.to_string());
    format!("The message is “{title}”.")
}

fn result(now: &Moment<'_, Paxos>, note: &Note, wait: Span) -> RequestResult {
    let wait = duration(wait);
    let Vote { ballot, color } = match *note {
        Note::Painted(vote) => vote,
        Note::GaveUp(ballot) => {
            let text = format!("The robot gives up after {TRIES_MAX} tries and {wait}.");
            return RequestResult::bad(text + &unknown_choice(now, ballot.car));
        }
        _ => unreachable!("no other note completes a proposal"),
    };
    if now.world.history().car(ballot.car).is_ruined() {
        let cause = has_overlap(now.protocol).err().unwrap_or("a rule is switched off".into());
        return RequestResult::bad(format!(
            "The robot paints {color}, which ruins the car: {cause}."
        ));
    }
    RequestResult::good(format!("The robot paints {color} after {wait}."))
}

/// Returns a sentence, with a leading space, if a robot leaves `car` although a color is chosen.
fn unknown_choice(now: &Moment<'_, Paxos>, car: Car) -> String {
    match now.world.history().car(car).choices(now.protocol.0.q2)[..] {
        [] => String::new(),
        [vote] => format!(" It has not learned that {} is chosen.", vote.color),
        _ => " It has not learned that both colors are chosen.".into(),
    }
}

#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    observer: FeedObserver,
    /// The car of the learner's latest proposal. Only that car completes tasks.
    own_car: Option<Car>,
    /// The car and the feed's entry of each robot's latest proposal, until it adopts a color.
    entries: [Option<(Car, EntryId)>; 2],
    /// Traffic's second proposal for its latest car, with its delay, until it is scheduled.
    rival: Option<(Span, AnyIntervention)>,
}

impl Play<Paxos> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all",
        opens_at: Time(0),
        slowdown_tenths: 200,
        greeting: "The first car is waiting for its paint.",
        traffic_interval_and_text: Some((
            20,
            "A car now arrives every {}, and both robots propose a color.",
        )),
        tasks: &[ADOPT, REJECT, RUIN],
        scores: &[FINISHED, RUINED, BALLOTS],
        request_bars_label: "Wait for each proposal",
    };

    fn buttons(Paxos(settings): &Paxos, shot: &Shot<'_, Paxos>) -> Vec<Button> {
        let crash = Button::new("crash", "Crash an acceptor", ActionStyle::Crash);
        let crash = match acceptors(settings.n).find(|id| shot.status(*id) != Status::Down) {
            Some(id) => crash.with_action(AnyIntervention::crash(id), shot.trace.name(id)),
            None => crash.unavailable("all are down"),
        };
        vec![propose_button(shot, MIA), propose_button(shot, TOM), next_car_button(shot), crash]
    }

    fn click_effect(_: &Paxos, shot: &Shot<'_, Paxos>, key: &str) -> Option<ClickEffect> {
        let robot = ROBOTS.into_iter().find(|robot| person(*robot) == key)?;
        let label = format!("Propose {} as {key}", favorite(robot));
        Some(ClickEffect::Intervention(label, propose_button(shot, robot).action?))
    }

    fn feed_title(_: &Paxos, _: &World<Paxos>, action: &Intervention<Paxos>) -> Option<String> {
        let Intervention::Command(robot, command) = action else { return None };
        Some(format!("asked {}'s robot to {command}", person(*robot)))
    }

    fn traffic(
        &mut self,
        _: &Paxos,
        world: &World<Paxos>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let Some(car) = next_car(world) else { return Vec::new() };
        let [first, second] = if dice.one_in(2) { [MIA, TOM] } else { [TOM, MIA] };
        self.rival = Some((Span::ms(dice.between(0, GAP_MAX_MS)), order(second, car)));
        vec![order(first, car)]
    }

    fn observe(&mut self, now: &Moment<'_, Paxos>, journal: &mut Journal) {
        self.observer.observe(now, journal, &WORDING);
        if let Some((delay, proposal)) = self.rival.take() {
            journal.schedule_follow_up(delay, proposal);
        }
        for (node, note) in now.notes() {
            self.observe_note(now.world, node, *note, journal);
        }
        let tally = &now.world.history().tally.0;
        journal.set_count(FINISHED, tally.finished_cars.into(), Tone::Good);
        journal.set_count(RUINED, tally.ruined_cars.into(), Tone::Bad);
        journal.set_count(BALLOTS, tally.ballots.into(), Tone::Plain);
    }
}

impl FreePlay {
    fn observe_note(
        &mut self,
        world: &World<Paxos>,
        at: NodeId,
        note: Note,
        journal: &mut Journal,
    ) {
        let is_own = |car| self.own_car == Some(car);
        match note {
            Note::Proposes(request, _) if journal.action_entry().is_some() => {
                self.own_car = Some(request.number);
                self.entries[at.index()] =
                    journal.action_entry().map(|entry| (request.number, entry));
            }
            Note::Busy | Note::AlreadyPainted => {
                journal.add_sentence(journal.action_entry(), &note.to_string())
            }
            Note::Adopted(ballot, report) if is_own(ballot.car) => {
                journal.complete_task_if(ADOPT, at == TOM && report.color == Paint::Gold);
                if let Some((_, entry)) = self.entries[at.index()].take_if(|it| it.0 == ballot.car)
                {
                    journal.add_sentence(
                        entry,
                        &format!("A promise reports {report}, so the robot adopts it."),
                    );
                    journal.set_pending(entry, WAITING);
                }
            }
            Note::Rejected(request, _) => {
                journal.complete_task_if(REJECT, is_own(request.ballot().car))
            }
            Note::Painted(Vote { ballot, .. }) if is_own(ballot.car) => {
                journal.complete_task_if(RUIN, world.history().car(ballot.car).is_ruined());
            }
            _ => {}
        }
    }
}

fn propose_button(shot: &Shot<'_, Paxos>, robot: NodeId) -> Button {
    let id = if robot == MIA { "mia" } else { "tom" };
    let button = Button::new(id, format!("{} proposes", person(robot)), ActionStyle::Request);
    let car = shot.world.history().current_car();
    if shot.world.history().car(car).halves[robot.index()].is_some() {
        return button.unavailable(format!("has painted car {car}"));
    }
    if attempt(shot.world, robot, car).is_some() {
        return button.unavailable(format!("is busy with car {car}"));
    }
    let button =
        button.with_action(order(robot, car), format!("{} for car {car}", favorite(robot)));
    disable_if_down(button, shot.status(robot), shot.trace.name(robot))
}

fn next_car_button(shot: &Shot<'_, Paxos>) -> Button {
    let button = Button::new("next", "Next car", ActionStyle::Request);
    let Some(car) = next_car(shot.world) else { return button.unavailable("no car is left") };
    let button = button.with_action(order(MIA, car), format!("Mia starts car {car}"));
    disable_if_down(button, shot.status(MIA), shot.trace.name(MIA))
}

fn next_car(world: &World<Paxos>) -> Option<Car> {
    let next = world.history().cars.last_key_value().map_or(FIRST_CAR, |(car, _)| car + 1);
    (next <= LAST_CAR).then_some(next)
}

fn favorite(robot: NodeId) -> Paint {
    if robot == MIA { Paint::Gold } else { Paint::Purple }
}

fn order(robot: NodeId, car: Car) -> AnyIntervention {
    AnyIntervention::command(
        robot,
        "order",
        [Arg::Word(favorite(robot).to_string()), Arg::Number(car.into())],
    )
}
