//! The buttons of an exercise's action bar: one for each kind of intervention that it allows.
//!
//! A button of free play has a preset target and preset arguments, which could give away the answer
//! or waste the budget. So a button here acts at once only if the exercise leaves no choice.

use crate::stage::choices::{Choice, fault_time, message_choices, node_choices, status};
use crate::widgets::node_picker::nodes;
use patternscope::exercise::is_repair;
use patternscope::live::{Act, Button, Style};
use patternscope::run::trace::Message;
use patternscope::session::{NodeId, Session, Span, Status, Time};
use patternscope::sim::fault::MessageFault;
use patternscope::sim::time::TRUE_RATE_PPM;
use patternscope::view::Target;

/// Maximum length of a list of messages or connections.
const PICKS_MAX: usize = 30;

const WHICH_NODE: &str = "choose a node";
const WHICH_MESSAGE: &str = "choose a message";

/// The verb, label, second line and style of the button of each fault.
const FAULTS: [(&str, &str, &str, Style); 10] = [
    ("crash", "Crash a node", WHICH_NODE, Style::Crash),
    ("pause", "Pause a node", WHICH_NODE, Style::Pause),
    ("split", "Split the network", "choose a node to cut off", Style::Split),
    ("cut", "Cut a connection", "choose a direction", Style::Split),
    ("clock", "Change a clock", WHICH_NODE, Style::Pause),
    ("disk", "Change a disk", WHICH_NODE, Style::Pause),
    ("drop", "Drop a message", WHICH_MESSAGE, Style::Crash),
    ("dup", "Duplicate a message", WHICH_MESSAGE, Style::Split),
    ("hold", "Hold a message", WHICH_MESSAGE, Style::Pause),
    ("delay", "Delay a message", WHICH_MESSAGE, Style::Pause),
];
const REPAIR: &str = "repair";

/// A button of the bar.
pub struct Offer {
    /// Its look. Its `id` is the verb, and it has no action.
    pub button: Button,
    /// The ways to use it. Without any, it is disabled.
    pub picks: Vec<Pick>,
}

/// One way to use a button.
#[derive(Clone)]
pub struct Pick {
    pub label: String,
    /// The node or the message that it affects.
    pub target: Option<Target>,
    /// The intervention and its time. With `None`, the target's menu asks for the arguments.
    pub act: Option<(Act, Option<Time>)>,
}

/// Returns the buttons that the exercise allows. `usual` is the action bar of free play.
pub fn offers(session: &Session, usual: &[Button]) -> Vec<Offer> {
    let commands = session.declared.commands.iter().map(|spec| {
        let does_it = |it: &&Button| it.action.as_ref().is_some_and(|act| act.verb() == spec.verb);
        let same = usual.iter().find(does_it);
        // The usual label may name the preset arguments.
        let label = same.filter(|_| spec.args.is_empty()).map(|it| it.label.clone());
        let style = same.map_or(Style::Request, |it| it.style);
        (Button::new(spec.verb, label.unwrap_or(spec.label.into()), style), "choose where")
    });
    let faults = FAULTS.map(|(verb, label, which, style)| (Button::new(verb, label, style), which));
    let mut all: Vec<_> = commands.chain(faults).filter(|(it, _)| session.offers(it.id)).collect();
    if ["restart", "resume", "heal", "deliver"].iter().any(|verb| session.offers(verb)) {
        all.push((Button::new(REPAIR, "Repair", Style::Repair), "choose what"));
    }
    let offer = |(button, which): (Button, &str)| {
        let has_room = button.id == REPAIR || session.has_room_for(button.id);
        let picks = if has_room { picks(session, button.id) } else { Vec::new() };
        let detail = match &picks[..] {
            [] if button.id == REPAIR => "no fault of yours",
            [] if has_room => "not at this moment",
            [] => "none left",
            [only] => &only.label,
            _ => which,
        };
        Offer { button: Button { detail: detail.to_string(), ..button }, picks }
    };
    all.into_iter().map(offer).collect()
}

fn picks(session: &Session, verb: &'static str) -> Vec<Pick> {
    let trace = &session.trace;
    let at_nodes = |pick: &dyn Fn(NodeId) -> Option<Pick>| nodes(trace).filter_map(pick).collect();
    let at = |node, act| Pick {
        label: trace.name(node).to_string(),
        target: Some(Target::Node(node)),
        act,
    };
    let in_menu = |node, act: Act| session.accepts(&act).then(|| at(node, None));
    if let Some(spec) = session.declared.commands.iter().find(|spec| spec.verb == verb) {
        return at_nodes(&|node| {
            let act = Act::command(node, verb, []);
            // The menu of a crashed node has no form for the arguments.
            let is_offered = spec.args.is_empty() || status(session, node) != Status::Down;
            (is_offered && trace.cast[node.index()].kind == spec.to && session.accepts(&act))
                .then(|| at(node, spec.args.is_empty().then_some((act, None))))
        });
    }
    match verb {
        REPAIR => repairs(session),
        "cut" => cuts(session),
        "clock" => at_nodes(&|node| in_menu(node, Act::Clock(node.into(), 0, TRUE_RATE_PPM))),
        "disk" => at_nodes(&|node| in_menu(node, Act::Disk(node.into(), None))),
        "crash" | "pause" | "split" => {
            at_nodes(&|node| Some(at(node, Some(find(node_choices(session, node), verb)?))))
        }
        _ => messages(session, verb),
    }
}

fn find(choices: Vec<Choice>, verb: &str) -> Option<(Act, Option<Time>)> {
    choices.into_iter().find(|it| it.act.verb() == verb).map(|it| (it.act, it.time))
}

fn cuts(session: &Session) -> Vec<Pick> {
    let trace = &session.trace;
    let pairs = nodes(trace).flat_map(|from| nodes(trace).map(move |to| (from, to)));
    let pick = |(from, to): (NodeId, NodeId)| {
        let act = Some(Act::cut([from], [to])).filter(|act| from != to && session.accepts(act))?;
        let label = format!("{} to {}", trace.name(from), trace.name(to));
        Some(Pick { label, target: Some(Target::Node(from)), act: Some((act, None)) })
    };
    pairs.filter_map(pick).take(PICKS_MAX).collect()
}

/// Returns the messages that have not arrived yet, or else the first ones of the run.
fn messages(session: &Session, verb: &str) -> Vec<Pick> {
    let (trace, now) = (&session.trace, session.act_time());
    let mut senders: Vec<Option<bool>> = vec![None; trace.cast.len()];
    let mut all: Vec<_> = (0..).zip(&trace.letters).filter(|it| it.1.copy_of.is_none()).collect();
    let fault = match verb {
        "drop" => MessageFault::Drop,
        "dup" => MessageFault::Duplicate,
        "hold" => MessageFault::Hold,
        _ => MessageFault::Delay(Span(1)),
    };
    // A budget depends only on the sender.
    all.retain(|(_, it)| {
        let is_allowed = || session.accepts(&Act::Message(it.name, fault));
        *senders[it.name.from.index()].get_or_insert_with(is_allowed)
    });
    if all.iter().any(|(_, it)| trace.end_time(it).is_none_or(|end| end > now)) {
        all.retain(|(_, it)| trace.end_time(it).is_none_or(|end| end > now));
    }
    let pick = |(id, message): (u32, &Message)| Pick {
        label: describe(session, message),
        target: Some(Target::Letter(id)),
        act: (verb != "delay")
            .then(|| (Act::Message(message.name, fault), fault_time(session, id, message))),
    };
    all.into_iter().take(PICKS_MAX).map(pick).collect()
}

/// Names a message: "ACK, Clinic B to Clinic A, sent at 12 ms".
fn describe(session: &Session, message: &Message) -> String {
    let (trace, sent) = (&session.trace, crate::text::time(message.sent));
    let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
    format!("{}, {from} to {to}, sent at {sent}", trace.message_title(message))
}

/// Returns the repairs of the learner's own faults.
fn repairs(session: &Session) -> Vec<Pick> {
    let (trace, mut all) = (&session.trace, Vec::<Pick>::new());
    for node in nodes(trace) {
        for Choice { label, act, .. } in node_choices(session, node) {
            let target = (act != Act::Heal).then_some(Target::Node(node));
            let label = target.map_or(label.clone(), |_| format!("{label} {}", trace.name(node)));
            if is_repair(act.verb()) && all.iter().all(|it| it.label != label) {
                all.push(Pick { label, target, act: Some((act, None)) });
            }
        }
    }
    for (id, message) in trace.in_flight(session.cursor).filter(|(_, it)| it.held.is_some()) {
        let label = format!("Deliver {}", describe(session, message));
        let act = find(message_choices(session, id, message), "deliver");
        all.extend(act.map(|act| Pick { label, target: Some(Target::Letter(id)), act: Some(act) }));
    }
    all
}
