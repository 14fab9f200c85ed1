//! Released behavior that no name or digest shows: `Beat::predict` as in 0.4.0, whose tests had the
//! answers below, and `Action::SetParam` as in 0.5.0. It uses only released paths.
#![cfg(not(target_arch = "wasm32"))]

use patternscope::lesson::{
    About, AnyLesson, Arg, Beat, Card, CommandSpec, Cue, Entry, Lesson, Link, MessageRole, Metric,
    Moment, Params, Prediction, Preset, Run, Tone, Values, limits,
};
use patternscope::patterns::catalog;
use patternscope::patterns::failure_detector::FailureDetector;
use patternscope::patterns::federated_query::Federation;
use patternscope::patterns::lease::Lease;
use patternscope::patterns::quorum::Quorum;
use patternscope::patterns::state_machine_replication::Raft;
use patternscope::patterns::two_phase_commit::TwoPhaseCommit;
use patternscope::patterns::vector_clock::VectorClocks;
use patternscope::patterns::version_vector::VersionVectors;
use patternscope::session::{Action, Session};
use patternscope::sim::simulation::Priority;
use patternscope::sim::{
    Context, Delay, Input, Network, NodeId, Property, Protocol, Role, Simulation, Span, World,
};

fn settings<L: Lesson>(query: &str) -> Values {
    let link = Link::parse(&format!("{}?{query}", L::about().name));
    let (values, complaints) = L::params().resolve(&link.params);
    assert!(complaints.is_empty(), "{query}: {complaints:?}");
    values
}

/// Returns the ids of the parts that have a prediction, separated by spaces.
fn predicting<L: Lesson>(query: &str) -> String {
    let beats = L::new(&settings::<L>(query)).beats();
    let ids = beats.iter().filter(|beat| beat.predict.is_some()).map(|beat| beat.title);
    ids.collect::<Vec<_>>().join(" ")
}

/// Simulates the pattern's script, and calls `visit` after each step.
fn simulate<L: Lesson>(lesson: &L, seed: u64, mut visit: impl FnMut(&Moment<'_, L>)) {
    let mut simulation = Simulation::new(lesson, lesson.network(), seed, limits(lesson.settle()));
    let mut cues = lesson.script();
    for cue in &cues {
        if let Cue::At(time, intervention) = cue {
            simulation.post((*time, Priority::Script), intervention.clone(), 0, None);
        }
    }
    while let Ok(step) = simulation.step() {
        let (world, flights) = (simulation.world(), simulation.flights());
        let moment = Moment { protocol: lesson, world, step: &step, flights };
        visit(&moment);
        let due: Vec<_> = cues.iter().filter_map(|cue| cue.due(&moment)).collect();
        cues.retain(|cue| cue.due(&moment).is_none());
        for (intervention, delay) in due {
            let time = step.time.after(delay);
            simulation.post((time, Priority::Script), intervention, 0, Some(step.index));
        }
    }
}

/// Returns the predictions that the story asks and settles, in order, each as `id=option`.
fn answers<L: Lesson>(query: &str) -> String {
    let values = settings::<L>(query);
    let lesson = L::new(&values);
    let mut untold = lesson.beats();
    let mut asked: Vec<(&str, Prediction<L>, Option<usize>)> = Vec::new();
    simulate(&lesson, values.number("seed").unsigned_abs(), |moment| {
        for (_, prediction, answer) in &mut asked {
            *answer = answer.or_else(|| (prediction.settle)(moment));
        }
        for beat in untold.extract_if(.., |beat| (beat.when)(moment).is_some()) {
            if let Some(prediction) = beat.predict.filter(|it| (it.premise)(moment)) {
                asked.push((beat.title, prediction, None));
            }
        }
    });
    let settled = asked.iter().filter_map(|(id, _, answer)| Some(format!("{id}={}", (*answer)?)));
    settled.collect::<Vec<_>>().join(" ")
}

#[test]
fn the_released_parts_have_predictions() {
    assert_eq!(predicting::<FailureDetector>(""), "slows crash suspected");
    assert_eq!(
        predicting::<FailureDetector>("detector=swim"),
        "member-crash ask-others suspect pause"
    );
    assert_eq!(predicting::<Federation>("hedge=p95"), "split hedge update-lost sells");
    assert_eq!(predicting::<Federation>("hedge=p95&off=count-once"), "split update-lost sells");
    assert_eq!(predicting::<Lease>(""), "holds update crash old-token");
    assert_eq!(predicting::<Quorum>(""), "write restart read");
    assert_eq!(predicting::<Raft>(""), "stands appends alert restart leader-crash");
    assert_eq!(predicting::<TwoPhaseCommit>(""), "order yes votes crash doubt");
    assert_eq!(predicting::<VectorClocks>(""), "sends merge again overtakes");
    assert_eq!(predicting::<VersionVectors>(""), "apart sends agree two-clerks");
}

#[test]
fn the_run_settles_the_released_predictions() {
    assert_eq!(answers::<FailureDetector>(""), "slows=1 crash=1 suspected=0");
    assert_eq!(
        answers::<FailureDetector>("detector=swim"),
        "member-crash=0 ask-others=1 suspect=0 pause=0"
    );
    assert_eq!(answers::<Federation>(""), "split=0 update-lost=0 sells=1");
    assert_eq!(answers::<Federation>("execution=sequential"), "split=1 update-lost=0 sells=1");
    assert_eq!(answers::<Federation>("freshness=3s"), "split=0 update-lost=1 sells=0");
    let hedged = "join=hash&service=tail&hedge=p95&latency=constant&rows=40&workload=probe";
    assert_eq!(answers::<Federation>(hedged), "split=0 hedge=0");
    assert_eq!(answers::<Lease>(""), "holds=0 update=0 crash=1");
    assert_eq!(answers::<Quorum>(""), "write=0 restart=0 read=0");
    assert_eq!(answers::<Quorum>("r=2&seed=2"), "write=0 restart=0 read=1");
    assert_eq!(answers::<Raft>(""), "stands=0 appends=1 alert=1 restart=0 leader-crash=0");
    assert_eq!(answers::<TwoPhaseCommit>(""), "order=0 yes=0 votes=0");
    assert_eq!(answers::<VectorClocks>(""), "sends=2 merge=1 again=0");
    assert_eq!(answers::<VectorClocks>("merge=add"), "sends=2 merge=2 again=0");
    assert_eq!(answers::<VersionVectors>(""), "apart=1 sends=0 agree=0");
    assert_eq!(answers::<VersionVectors>("scheme=last-writer-wins"), "apart=2 sends=1");
}

/// A user's own pattern: one node, which sends itself a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Echo;

impl Protocol for Echo {
    type Node = ();
    type Message = u8;
    type Timer = u8;
    type Command = u8;
    type Note = u8;
    type History = ();

    fn cast(&self) -> Vec<Role> {
        vec![Role { name: "Node A".to_string(), code: "A".to_string(), kind: "node" }]
    }

    fn boot(&self, _: NodeId, _: Option<&()>) {}

    fn step(&self, (): &mut (), input: Input<Echo>, io: &mut Context<'_, Echo>) {
        if let Input::Boot = input {
            io.send(io.me(), 1);
        }
    }

    fn properties(&self) -> Vec<Property<Echo>> {
        Vec::new()
    }
}

impl Lesson for Echo {
    fn about() -> About {
        About { name: "echo", ..Quorum::about() }
    }

    fn params() -> Params {
        Params::new(Vec::new())
    }

    fn new(_: &Values) -> Echo {
        Echo
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Uniform(Span::ms(3), Span::ms(7)))
    }

    fn script(&self) -> Vec<Cue<Echo>> {
        Vec::new()
    }

    fn beats(&self) -> Vec<Beat<Echo>> {
        let predict = Some(Prediction {
            question: "Will it arrive?",
            premise: |_| true,
            options: &["No", "Yes"],
            settle: |moment| moment.arrived().map(|_| 1),
        });
        vec![Beat { title: "Sent", when: |_| Some("A sends.".to_string()), absent: "", predict }]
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

    fn card(&self, _: &World<Echo>, _: NodeId) -> Card {
        Card::default()
    }

    fn badge(&self, _: &World<Echo>, _: NodeId) -> (String, Tone) {
        (String::new(), Tone::Plain)
    }

    fn look(_: &u8) -> MessageRole {
        MessageRole::Request
    }

    fn bytes(_: &u8) -> u64 {
        1
    }

    fn metrics(&self, _: &Run<'_, Echo>) -> Vec<Metric> {
        Vec::new()
    }
}

#[test]
fn the_prediction_of_a_users_own_pattern_is_asked() {
    let trace = Entry::<Echo>::new().run(&Link::parse("echo"));
    let asked = trace.beats[0].predict.as_ref().expect("a question");
    assert_eq!(asked.question, "Will it arrive?");
    assert_eq!(asked.answer, Some((1, 1)));
}

/// Returns the link of `start` after a setting has been set to `text`.
fn after_setting(start: &str, name: &'static str, text: &str) -> Link {
    let session = Session::open(&catalog(), Link::parse(start)).expect("a known pattern");
    let session = session.update(&catalog(), Action::SetParam(name, Some(text.to_string())));
    assert!(session.trace.complaints.is_empty(), "{start}: {name}={text}");
    session.link
}

#[test]
fn set_param_clamps_its_value() {
    assert_eq!(after_setting("quorum", "w", "99").param("w"), Some("5"));
    assert_eq!(after_setting("quorum", "w", "0").param("w"), Some("1"));
}

#[test]
fn set_param_moves_dependent_settings() {
    let link = after_setting("quorum?n=9&w=9", "n", "7");
    assert_eq!((link.param("n"), link.param("w")), (Some("7"), Some("7")));
}

#[test]
fn set_param_ignores_text_that_is_no_value() {
    assert_eq!(after_setting("quorum?w=4", "w", "many").param("w"), Some("4"));
}
