//! An outside pattern with a static chapter and `Retellings`, as 0.6.0 taught it. It uses only
//! released paths.
#![cfg(not(target_arch = "wasm32"))]

use patternscope::lesson::retelling::{Retellings, Retold};
use patternscope::lesson::storyboard::{Chapter, Part, Quiz, Storyboard};
use patternscope::lesson::{
    About, Arg, Beat, Card, Catalog, CatalogEntry, CommandSpec, Cue, Lesson, Link, MessageRole,
    Metric, Param, Params, Preset, Run, Tone, Value, Values,
};
use patternscope::run::Trace;
use patternscope::session::{Action, Session};
use patternscope::sim::{
    Context, Delay, Input, Network, NodeId, Property, Protocol, Role, Span, World,
};

/// Runners pass a baton around a ring, once.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Relay {
    runners: u16,
}

const FIRST: NodeId = NodeId(0);

impl Protocol for Relay {
    type Node = ();
    type Message = u8;
    type Timer = u8;
    type Command = u8;
    type Note = u8;
    type History = ();

    fn cast(&self) -> Vec<Role> {
        let role =
            |code: char| Role { code: code.into(), name: format!("Runner {code}"), kind: "runner" };
        ('A'..).take(self.runners.into()).map(role).collect()
    }

    fn boot(&self, _: NodeId, _: Option<&()>) {}

    fn step(&self, (): &mut (), input: Input<Relay>, io: &mut Context<'_, Relay>) {
        let next = NodeId((io.me().0 + 1) % self.runners);
        match input {
            Input::Boot if io.me() == FIRST => io.send(next, 1),
            Input::Message { .. } if io.me() != FIRST => io.send(next, 1),
            _ => {}
        }
    }

    fn properties(&self) -> Vec<Property<Relay>> {
        Vec::new()
    }
}

const PARTS: &[Part] = &[
    Part::new("start", 0, "A ring of 3", "There are 3 runners, and no more than 30."),
    Part::new("second", 1, "The first pass", "Runner B has the baton.").with_quiz(Quiz {
        question: "Does the lap take under 45 ms?",
        options: &["No", "Yes"],
        answer: 1,
        reason: "Each pass takes 10 ms.",
    }),
    Part::new("back", 3, "A full lap", "The baton is back after 3 passes."),
];

static STORYBOARD: Storyboard = Storyboard {
    chapters: &[Chapter {
        title: "One lap",
        query: "",
        cues: &[],
        hidden_settings: &[],
        hides_mechanism: false,
        parts: PARTS,
    }],
    settings: &[("runners", "Runners")],
    value_names: &[],
    words: &[],
    suggested: &[],
};

fn retell(id: &str, trace: &Trace, event: u32) -> Option<Retold> {
    let runners = trace.cast.len();
    let told = Retold::new().swap("3", runners);
    match id {
        "second" => told.quiz_if(runners < 5).when(runners > 2),
        "back" => told.when(event > 0 && trace.record(event).node == Some(FIRST)),
        _ => Some(told),
    }
}

impl Lesson for Relay {
    fn about() -> About {
        About {
            name: "relay",
            title: "Relay",
            scenario: "A race",
            idea: "Runners pass a baton.",
            omitted: "",
            trade_offs: &[],
            sources: &[],
        }
    }

    fn params() -> Params {
        let runners = Param::number("runners", "Runners", 0, "").range(|_| (2, 5));
        Params::new(vec![runners.default(|_| Value::Number(3))])
    }

    fn new(values: &Values) -> Relay {
        Relay { runners: values.count("runners") as u16 }
    }

    fn storyboard() -> Option<&'static Storyboard> {
        Some(&STORYBOARD)
    }

    fn retellings() -> Retellings {
        Retellings { retell, self_placed: &["back"], layout_cues: &[] }
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(Span::ms(10)))
    }

    fn script(&self) -> Vec<Cue<Relay>> {
        Vec::new()
    }

    fn beats(&self) -> Vec<Beat<Relay>> {
        vec![Beat {
            title: "Passed",
            when: |moment| moment.arrived().map(|_| "The baton changes hands.".to_string()),
            absent: "",
            predict: None,
        }]
    }

    fn presets() -> &'static [Preset] {
        &[]
    }

    fn commands(&self) -> Vec<CommandSpec> {
        Vec::new()
    }

    fn command(&self, verb: &str, _: &[Arg]) -> Result<u8, String> {
        Err(format!("there is no command {verb}"))
    }

    fn card(&self, _: &World<Relay>, _: NodeId) -> Card {
        Card::default()
    }

    fn badge(&self, _: &World<Relay>, _: NodeId) -> (String, Tone) {
        (String::new(), Tone::Plain)
    }

    fn look(_: &u8) -> MessageRole {
        MessageRole::Request
    }

    fn bytes(_: &u8) -> u64 {
        1
    }

    fn metrics(&self, _: &Run<'_, Relay>) -> Vec<Metric> {
        Vec::new()
    }
}

fn after(actions: impl IntoIterator<Item = Action>) -> Session {
    let catalog = Catalog::new(vec![CatalogEntry::new::<Relay>()]);
    let start = Session::open(&catalog, Link::parse("relay")).expect("the pattern");
    actions.into_iter().fold(start, |session, action| session.update(&catalog, action))
}

fn runners(count: u8) -> Action {
    Action::SetParam("runners", Some(count.to_string()))
}

fn texts(session: &Session) -> Vec<(u32, &str)> {
    session.trace.beats.iter().filter_map(|part| Some((part.at?, part.text.as_str()))).collect()
}

#[test]
fn a_retold_part_moves_to_its_event_and_swaps_whole_words() {
    let session = after([runners(4)]);
    let expected = [
        (0, "There are 4 runners, and no more than 30."),
        (1, "Runner B has the baton."),
        (4, "The baton is back after 4 passes."),
    ];
    assert_eq!(texts(&session), expected);
    assert_eq!(session.trace.beats[0].title, "A ring of 4");
}

#[test]
fn the_reader_stays_at_their_part() {
    assert_eq!(after([Action::Go(3), runners(5)]).cursor, 5);
}

#[test]
fn a_quiz_stays_only_if_the_pattern_vouches_for_it() {
    let answer = |count| after([runners(count)]).trace.beats[1].predict.as_ref()?.answer;
    assert_eq!([answer(4), answer(5)], [Some((1, 4)), None]);
}

#[test]
fn a_rejected_part_gets_the_text_of_the_adaptive_story() {
    assert_eq!(texts(&after([runners(2)]))[1], (1, "The baton changes hands."));
}

#[test]
fn no_static_text_follows_a_fault_of_the_reader() {
    let session = after([Action::Go(1), Action::AddAct("crash.B".to_string())]);
    let fault = session.trace.acts[0].event.expect("a crash");
    let is_written = |(_, text): &(u32, &str)| PARTS.iter().any(|part| part.text == *text);
    let written: Vec<u32> = texts(&session).into_iter().filter(is_written).map(|it| it.0).collect();
    assert_eq!(written, [0, 1]);
    assert!(texts(&session).iter().any(|(event, _)| *event == fault));
}
