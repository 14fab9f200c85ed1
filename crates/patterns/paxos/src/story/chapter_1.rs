//! Chapter 1: with one phase, each robot gets a majority for its own color.

use super::Run;
use super::facts::requests::Request;
use super::further_runs::{FIRST_COLOR, KEEP_FIRST};
use crate::Paxos;
use crate::engine::algorithm::both;
use crate::engine::ballot::Paint;
use crate::engine::cast::{MIA, TOM};
use crate::settings::{Settings, Variant};
use lesson::telling::{Plot, Question, Telling};

pub(super) const PROBLEM: Plot<Paxos> =
    Plot::new("The problem", concat!("protocol=latest&", both!()), tell)
        .hiding_settings(&["q1", "q2", "backoff"])
        .further(&[FIRST_COLOR]);

const TOMS_HALF: Question = Question {
    text: "Now Tom proposes purple. What does he paint?",
    options: &["Gold", "Purple", "Nothing"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let Paxos(settings) = run.settings;
    one_car(settings, story);
    let mia = Request::first(run.end, MIA).filter(|it| it.painted() == Some(Paint::Gold))?;
    let tom = Request::first(run.end, TOM);
    if tom.is_some_and(|tom| tom.painted().is_some() && tom.ended < mia.ended) {
        return None;
    }
    mia_asks(settings, story, &mia);
    tom_asks(settings, story, &tom?)
}

fn one_car(settings: &Settings, story: &mut Telling) {
    let part = story.part("one-car", 0, "One car, two robots").focus(&["car"]);
    part.say(
        "[[Mia]] and [[Tom]] each run a robot that paints half a car. A wall separates them, but \
         the halves must match.",
    );
    match settings.n {
        1 => part.say(
            "With N = 1, a single server, called an acceptor, settles the color, but it might \
             crash.",
        ),
        n => part.say(format!(
            "One server might crash, so {n} servers, called acceptors, vote on the color."
        )),
    };
}

fn mia_asks(settings: &Settings, story: &mut Telling, mia: &Request) {
    let part = story.part("mia-asks", mia.ended, "Mia asks first").focus(&["robot-Mia"]);
    part.say(match settings.protocol {
        Variant::Latest => "Each acceptor keeps the latest color it receives.",
        Variant::First => "With “Protocol” set to first, each acceptor keeps its first color.",
        Variant::Paxos => "With “Protocol” set to paxos, a robot first asks for earlier colors.",
    });
    match settings.n {
        1 => part.say("The only one, A, accepts [[gold]], so [[Mia]] paints."),
        _ => part.say(format!("A {} accepts [[gold]], so [[Mia]] paints.", settings.quorum_word())),
    };
}

fn tom_asks(settings: &Settings, story: &mut Telling, tom: &Request) -> Option<()> {
    let text = match (settings.protocol, tom.painted()?) {
        (Variant::Latest, Paint::Purple) if settings.n == 1 => {
            "[[Purple]] overwrites [[gold]], so [[Tom]] paints too. The car is ruined.".to_string()
        }
        (Variant::Latest, Paint::Purple) => format!(
            "[[Purple]] overwrites [[gold]], so [[Tom]] gets a {} too. The car is ruined.",
            settings.quorum_word()
        ),
        (Variant::First, Paint::Gold) => {
            "[[Tom]] gets [[gold]] back, so the halves match. That is luck: a fault could have \
             blocked the vote."
                .to_string()
        }
        (Variant::Paxos, Paint::Gold) => {
            "[[Tom]] hears of [[gold]] and adopts it, so the halves match. The next chapter shows \
             how."
                .to_string()
        }
        _ => return None,
    };
    let part = story.part("tom-asks", tom.ended, "Tom asks next").focus(&["car"]).say(text);
    if settings.protocol == Variant::Latest {
        part.answer_question(TOMS_HALF, "Purple", "No rule protects gold.");
        story.offer(KEEP_FIRST);
    }
    Some(())
}
