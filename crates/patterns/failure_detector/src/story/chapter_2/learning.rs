//! The opening of chapter 2: the monitor's model, the gaps that it learns, and the meaning of φ.

use crate::Model;
use crate::engine::algorithm::Line;
use crate::engine::gaps::Gaps;
use crate::scene::cue::{LEARNING, SCALE, SERVICE_2};
use crate::scene::seconds;
use crate::story::chapters::MONITOR;
use crate::story::facts::{Facts, S2, gaps_in};
use crate::story::phrases::{every, exact, is_held_wide};
use lesson::telling::Telling;

const LEARNS: &str =
    "It learns the usual gap between each service's [[heartbeats]], or “I am alive” messages.";

pub(super) fn introduce_model(facts: &Facts, story: &mut Telling) {
    let settings = facts.settings;
    let part = story.part("no-fixed-timeout", 0, "No fixed timeout");
    part.focus(MONITOR).cues(&[SERVICE_2]);
    part.say("Clients of a crashed service wait until the [[monitor]] notices.");
    match settings.model {
        Model::Timeout => {
            part.title = "A fixed timeout";
            part.keep_cues().say(format!(
                "{}, each service sends a [[heartbeat]]. With Model set to Fixed timeout, it \
                 counts as dead after {} without one.",
                every(settings.heartbeat),
                exact(settings.timeout),
            ));
            return;
        }
        Model::Adaptive => part.say(format!(
            "With Model set to Adaptive timeout, it learns a timeout for each service: the \
             longest usual gap between two [[heartbeats]], plus a margin of {}%.",
            settings.margin,
        )),
        _ if !settings.is_enabled(Line::FirstHeartbeat) => part.say(LEARNS),
        _ => part
            .cues(&[SERVICE_2, LEARNING])
            .say(LEARNS)
            .say("For [[Service 2]], it starts from two guesses, the hollow dots."),
    };
    let guesses: Vec<String> = Gaps::around(settings.heartbeat).iter().map(exact).collect();
    part.detail(format!(
        "A gap is also called an inter-arrival time. Before the monitor has measured any, it \
         assumes two gaps for each service: {}.",
        guesses.join(" and "),
    ));
}

/// Tells what the monitor has learned about Service 2 before the network slows down.
pub(super) fn learn(facts: &Facts, story: &mut Telling, slowdown: u32) -> Option<()> {
    let model = facts.settings.model;
    if model == Model::Timeout {
        return Some(());
    }
    let heard = facts.last_heartbeat_of(S2, slowdown)?;
    let gaps = facts.run.at(heard, |shot| gaps_in(shot.world, S2))?;
    (gaps.iter().len() > 2 && facts.is_steady(&gaps)).then_some(())?;
    learn_normal(facts, story, heard, &gaps);
    if model.is_graded() {
        suspicion_number(facts, story, facts.last_heartbeat(slowdown)?, &gaps);
    }
    Some(())
}

fn learn_normal(facts: &Facts, story: &mut Telling, heard: u32, gaps: &Gaps) {
    let settings = facts.settings;
    let usual = exact(settings.heartbeat);
    let part = story.part("learn-normal", heard, "Learn what is normal");
    part.focus(MONITOR).cues(&[SERVICE_2]).keep_cues();
    part.say(if matches!(settings.model, Model::Normal | Model::Logistic) {
        "Each measured gap of [[Service 2]] becomes a filled dot. The bell curve shows which gaps \
         the monitor expects."
            .to_string()
    } else {
        format!("The measured gaps of [[Service 2]] are all close to {usual}.")
    });
    match settings.model {
        Model::Adaptive | Model::Timeout => part.say(format!(
            "The longest gap on record is still a starting guess, {}, so the timeout is {}.",
            seconds(gaps.quantile(100)),
            seconds(facts.limit(gaps)),
        )),
        Model::Exponential => part.say(
            "But the exponential model learns only their average, not how steady they are. So it \
             still expects some gaps to be several times longer.",
        ),
        _ if is_held_wide(settings, gaps) => {
            part.say("It gets no narrower, because “Minimum spread (σ)” holds it at this width.")
        }
        _ => part
            .cues(&[SERVICE_2, LEARNING])
            .say(format!("It gets narrower, because the measured gaps are all close to {usual}.")),
    };
}

fn suspicion_number(facts: &Facts, story: &mut Telling, at: u32, gaps: &Gaps) {
    let settings = facts.settings;
    // A wide curve leaves no room on the axis for the labels of the scale.
    let has_room = settings.crossing(gaps, 2.0) < settings.heartbeat.times(2);
    let part = story.part("suspicion-number", at, "Suspicion is a number");
    let cues: &[&str] = if has_room { &[SERVICE_2, LEARNING, SCALE] } else { &[SERVICE_2] };
    part.focus(MONITOR).cues(cues).keep_cues();
    part.say(
        "The monitor rates the silence of [[Service 2]] with a suspicion level, [[φ]] (phi). A \
         silence as rare as 1 gap in 10 gets φ\u{a0}=\u{a0}1. One as rare as 1 in 100 gets \
         φ\u{a0}=\u{a0}2.",
    );
    part.detail(format!(
        "The curve predicts that 1 gap in 10 exceeds {}, so φ reaches 1 after that much silence. \
         Each further step of φ is 10 times rarer. φ is not the probability that the service has \
         crashed. This method is called a φ accrual failure detector.",
        seconds(settings.crossing(gaps, 1.0)),
    ));
}
