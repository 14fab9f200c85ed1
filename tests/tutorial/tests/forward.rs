//! Uses every key of `forward!` that writes a single method. The lab's patterns write those methods
//! themselves, but the keys are released.

use lesson::draw::Scene;
use lesson::lesson::narration::Narration;
use lesson::lesson::retelling::Retellings;
use lesson::lesson::storyboard::Storyboard;
use lesson::lesson::{About, Card, Lesson, Params, Preset, Study, Tone};
use lesson::sim::{Context, Delay, Input, Network, NodeId, Property, Protocol, Role, Span};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Star {
    hub: NodeId,
}

impl Protocol for Star {
    type Node = ();
    type Message = u8;
    type Timer = u8;
    type Command = String;
    type Note = u8;
    type History = ();

    fn cast(&self) -> Vec<Role> {
        Vec::new()
    }

    fn boot(&self, _: NodeId, _: Option<&()>) {}

    fn step(&self, _: &mut (), _: Input<Self>, _: &mut Context<'_, Self>) {}

    fn properties(&self) -> Vec<Property<Self>> {
        Vec::new()
    }
}

const ABOUT: About = About {
    name: "star",
    title: "",
    scenario: "",
    idea: "",
    omitted: "",
    trade_offs: &[],
    sources: &[],
};

static STORYBOARD: Storyboard =
    Storyboard { chapters: &[], settings: &[], value_names: &[], words: &[], suggested: &[] };

impl Lesson for Star {
    pieces::forward! {
        about: ABOUT,
        bulk_commands: &["rush"],
        exercises: "exercises",
        looks_at_seed: false,
        part_lines: &[("part", "line")],
        rests_on_time: true,
        retellings: Retellings::NONE,
        sending_parts: &["part"],
        settle: Span::ms(7),
        storyboard: &STORYBOARD,
        study: Study { compare: Some("hub"), measure: "" },
        sweeps: &[],
        topics: &[],
        trade_offs: lesson::kit::trade_offs::TradeOffs { settings: &[], happenings: &[] },
        worksheet: "worksheet",

        algorithm: |_| Default::default(),
        awaits: |_, _, _| None,
        badge: |_, _, _| (String::new(), Tone::Plain),
        beats: Vec::new,
        card: |_, _, _| Card::default(),
        command: |_, verb, _| Ok(verb.to_string()),
        commands: |_| Vec::new(),
        lasting: |_, _, _| Vec::new(),
        linked: |star, a, _| a == star.hub,
        message_title: |_, _, message| Some(message.to_string()),
        metrics: |_, _| Vec::new(),
        narration: Narration::default,
        network: |_| Network::calm(Delay::Constant(Span::ms(1))),
        new: |_| Star { hub: NodeId(0) },
        params: || Params::new(Vec::new()),
        poster: |_, _| Vec::new(),
        scene: |_, _, room| Scene::new(room),
        script: |_| Vec::new(),
        tell: |_, _| None,
        tell_note: |_, _, note| note.to_string(),
        theory: |_| Vec::new(),

        messages: |_| pieces::request("Ping", 1),
    }

    fn presets() -> &'static [Preset] {
        &[]
    }
}

#[test]
fn a_key_returns_its_constant() {
    assert_eq!(Star::about().name, "star");
    assert_eq!([Star::exercises(), Star::worksheet()], ["exercises", "worksheet"]);
    assert_eq!([Star::bulk_commands(), Star::sending_parts()], [["rush"], ["part"]]);
    assert_eq!([Star::looks_at_seed(), Star::rests_on_time()], [false, true]);
    assert_eq!(Star { hub: NodeId(0) }.settle(), Span::ms(7));
    assert!(Star::storyboard().is_some());
}

#[test]
fn a_key_passes_the_pattern_and_the_arguments_to_its_function() {
    let star = Star { hub: NodeId(2) };
    assert!(star.linked(NodeId(2), NodeId(0)));
    assert!(!star.linked(NodeId(0), NodeId(2)));
    assert_eq!(star.command("ping", &[]), Ok("ping".to_string()));
}
