//! The middle of chapter 2: the monitor reacts to the silence of Service 2, and then the late
//! heartbeat arrives. A low failover threshold turns this into a false alarm.

use crate::Model;
use crate::scene::cue::{ENDED_SILENCE, SPARED, TRAFFIC, WIDENED};
use crate::scene::seconds;
use crate::settings::PHI_TENTHS;
use crate::story::chapter_1::{USUAL_DELAY, gap_and_timeout, lateness};
use crate::story::chapters::MONITOR;
use crate::story::facts::{Delay, Facts, Reaction, S2};
use crate::story::false_alarms;
use crate::story::phrases::{alert_settings, exact, failover_settings, level};
use crate::text::odds;
use lesson::draw::Color;
use lesson::telling::{Question, Telling, ToldPart};
use sim::Span;

const ALERT: &str = "Send an alert, but move no traffic";
const FAIL_OVER: &str = "Fail over to the standby";
const NOTHING: &str = "Nothing";
const REACTION: Question = Question {
    text: "The heartbeat will be 0.6\u{a0}s late, as in chapter 1. What will the monitor do this \
           time?",
    options: &[ALERT, FAIL_OVER, NOTHING],
};
const REACTION_TO_ANY_DELAY: Question = Question {
    text: "The heartbeat will be late. What will the monitor do this time?",
    ..REACTION
};

pub(super) fn tell(facts: &Facts, story: &mut Telling, delay: &Delay) -> Option<()> {
    let at = match delay.reaction {
        Reaction::Nothing => delay.arrived,
        Reaction::Alert { at, .. } => at,
        Reaction::Failover(alarm) => alarm.at,
    };
    let part = story.part("suspicious", at, "The silence grows long").focus(MONITOR);
    match delay.reaction {
        Reaction::Nothing => does_nothing(facts, part, delay),
        Reaction::Alert { silence, .. } => alerts(facts, part, silence),
        Reaction::Failover(_) => fails_over(facts, part, delay),
    }
    if !delay.is_luck {
        answer(facts, part, delay);
    }
    if let Reaction::Failover(alarm) = delay.reaction {
        arrives_too_late(facts, story, delay);
        facts.can_answer(S2, alarm.at).then_some(())?;
        return false_alarms::needless_restart(facts, story, &alarm);
    }
    adapts(facts, story, delay);
    Some(())
}

/// Returns φ at the end of the long gap, in tenths.
fn peak(facts: &Facts, delay: &Delay) -> f64 {
    10.0 * facts.settings.level(&delay.known, delay.gap)
}

/// Says how rare a silence is at which φ has this many tenths. The sentence is left open.
fn rarity(facts: &Facts, silence: Span, tenths: u32) -> String {
    let silence = seconds(silence);
    let odds = odds(f64::from(tenths) / 10.0);
    // The dots show no gap that long, so they would contradict modest odds stated as a fact.
    let rarity = if facts.settings.model == Model::Exponential || tenths < 10 {
        format!("The model expects 1 gap in {odds} to be longer")
    } else {
        format!("Only 1 gap in {odds} is longer")
    };
    format!("[[Service 2]] has been silent for {silence}. {rarity}")
}

fn does_nothing(facts: &Facts, part: &mut ToldPart, delay: &Delay) {
    let settings = facts.settings;
    part.say(format!("The [[heartbeat]] of [[Service 2]] arrives after {}.", seconds(delay.gap)));
    if settings.model.is_graded() {
        part.cues(&[ENDED_SILENCE]).say(format!(
            "With {}, this silence is too short for an alert, so the monitor does nothing.",
            alert_settings(settings, &delay.known),
        ));
    } else {
        part.cues(&[SPARED]).say(format!(
            "With {}, the monitor is still waiting, so the service keeps its clients.",
            failover_settings(settings, &delay.known),
        ));
    }
}

fn alerts(facts: &Facts, part: &mut ToldPart, silence: Span) {
    let equation = format!("φ = {}", level(facts.settings.alert));
    part.focus(&["monitor", "on-call"]).say(format!(
        "{}, so [[{equation}]]. At this threshold, the monitor alerts the [[on-call engineer]] \
         but does not fail over.",
        rarity(facts, silence, facts.settings.alert),
    ));
    part.color_word(equation, Color::Warn);
}

fn fails_over(facts: &Facts, part: &mut ToldPart, delay: &Delay) {
    let settings = facts.settings;
    if settings.model.is_graded() {
        let threshold = level(settings.phi);
        part.say(format!(
            "{}, so φ reaches [[{threshold}]], the failover threshold.",
            rarity(facts, delay.limit, settings.phi),
        ));
        part.color_word(threshold, Color::Bad).detail(
            "The monitor cannot see that the heartbeat is on its way. It only compares the \
             silence with the curve. The lower the failover threshold, the further left its line \
             is, and the shorter the silence that counts as a crash.",
        );
    } else {
        part.cues(&[TRAFFIC]).keep_cues().say(format!(
            "[[Service 2]] has been silent for {}. With {}, time is up.",
            seconds(delay.limit),
            failover_settings(settings, &delay.known),
        ));
    }
    part.say("The monitor declares the healthy service [[dead]], and orders a failover.");
}

fn answer(facts: &Facts, part: &mut ToldPart, delay: &Delay) {
    let settings = facts.settings;
    let alert = level(settings.alert);
    let threshold = level(settings.phi);
    let option = match delay.reaction {
        Reaction::Nothing => NOTHING,
        Reaction::Alert { .. } => ALERT,
        Reaction::Failover(_) => FAIL_OVER,
    };
    let reason = if settings.model.is_graded() {
        let consequence = match delay.reaction {
            Reaction::Nothing => format!("The monitor does not even alert below {alert}."),
            Reaction::Alert { .. } => {
                format!("The monitor alerts at {alert}, but fails over only at {threshold}.")
            }
            Reaction::Failover(_) => format!("The monitor already fails over at {threshold}."),
        };
        let peak = rough_peak(facts, delay);
        format!("φ rises to about {peak} before the heartbeat arrives. {consequence}")
    } else {
        let is_fixed = settings.model == Model::Timeout;
        let timeout = if is_fixed { exact(delay.limit) } else { seconds(delay.limit) };
        let comparison = gap_and_timeout(facts, &timeout);
        format!("{comparison} A timeout has no step between waiting and acting.")
    };
    let question = if settings.slow == USUAL_DELAY { REACTION } else { REACTION_TO_ANY_DELAY };
    part.answer_question(question, option, reason);
}

/// Formats the peak of φ as a whole number, unless that would blur it with a threshold.
fn rough_peak(facts: &Facts, delay: &Delay) -> String {
    let tenths = libm::round(peak(facts, delay)) as u32;
    let whole = tenths.saturating_add(5) / 10 * 10;
    let thresholds = [facts.settings.alert, facts.settings.phi];
    let is_clear = tenths > 20 && thresholds.iter().all(|it| it.abs_diff(whole) > 5);
    level(if is_clear { whole } else { tenths })
}

fn arrives_too_late(facts: &Facts, story: &mut Telling, delay: &Delay) {
    let part = story.part("adapts", delay.arrived, "The late heartbeat arrives").focus(MONITOR);
    part.say(format!(
        "The [[heartbeat]] of [[Service 2]] arrives {} too late, so this was a false alarm.",
        lateness(delay),
    ));
    if facts.settings.model != Model::Timeout && delay.learned == delay.known {
        part.detail(
            "The monitor takes the long gap for an outage, so it learns nothing from it. The same \
             delay could cause the same false alarm again.",
        );
    }
    if !facts.settings.model.is_graded() {
        part.cues(&[TRAFFIC]).keep_cues();
        part.say("Only a timeout longer than this gap would have waited for it.");
        return;
    }
    let peak = peak(facts, delay);
    part.cues(&[ENDED_SILENCE]);
    if peak < PHI_TENTHS.1 as f64 {
        let lowest = level(peak as u32 + 1);
        part.say(format!(
            "φ had risen to almost {lowest}. With a failover threshold of {lowest} or more, the \
             monitor would have waited for it."
        ));
    } else {
        part.say("The gap is so unusual that φ passed even the highest possible threshold.");
    }
}

fn adapts(facts: &Facts, story: &mut Telling, delay: &Delay) {
    let settings = facts.settings;
    let limit = facts.limit(&delay.learned);
    if limit.0 <= delay.limit.0 + Span::ms(10).0 {
        return;
    }
    let part = story.part("adapts", delay.arrived, "The monitor adapts").focus(MONITOR);
    if matches!(delay.reaction, Reaction::Alert { .. }) {
        part.say("The heartbeat arrives, and φ drops to 0.");
    }
    let is_wider = settings.sigma_us(&delay.learned) > settings.sigma_us(&delay.known);
    match settings.model {
        Model::Normal | Model::Logistic if is_wider => {
            part.cues(&[WIDENED]).say("The long gap widens the curve.").detail(
                "Each service has its own curve. A service whose gaps vary a lot gets more time \
                 than a steady one.",
            )
        }
        Model::Adaptive => part.say("The long gap is the longest on record, so the timeout grows."),
        _ => part.say("The long gap raises the average."),
    };
    part.say(format!(
        "[[Service 2]] may now be silent for {} before a failover, up from {}.",
        seconds(limit),
        seconds(delay.limit),
    ));
}
