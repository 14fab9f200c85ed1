//! The end of chapter 2: Service 3 crashes and is replaced. If the settings have a price, a last
//! part weighs the clients' wait against the monitor's reaction to the delay.

use crate::Model;
use crate::engine::message::{self, GapHandling, Note, Site};
use crate::scene::cue::{CURVE, OUTAGE, TIMELINE, TRAFFIC};
use crate::scene::seconds;
use crate::story::chapters::{MONITOR, THIRD};
use crate::story::facts::{Alarm, Delay, Facts, Reaction, S3, Takeover};
use crate::story::phrases::{alert_settings, failover_settings, level};
use lesson::draw::Color;
use lesson::telling::{DeliveryObstacle, Telling};

pub(super) fn tell(facts: &Facts, story: &mut Telling, delay: Option<&Delay>) -> Option<()> {
    let crash = facts.process_crash().filter(|crash| !facts.is_on_standby(S3, *crash))?;
    let part = story.part("real-crash", crash, "A real crash");
    part.focus(THIRD).cues(&[CURVE, TRAFFIC]).keep_cues();
    let is_down =
        |service| facts.run.crash_or_pause(service, crash) == Some(DeliveryObstacle::Down(service));
    if facts.settings.watched().any(is_down) {
        part.title = "Another crash";
        part.say(
            "[[Service 3]] crashes too, but its machine stays up. Its clients get no answers.",
        );
    } else {
        part.say("[[Service 3]] crashes, and its clients get no answers.");
    }
    part.say(if facts.trouble(message::MONITOR, crash, crash).is_some() {
        "Its heartbeats stop, but the monitor is out of action and cannot notice."
    } else if facts.run.is_cut_off(S3, message::MONITOR, crash) {
        "For the monitor nothing changes, because the cut already stops these heartbeats."
    } else {
        "The monitor cannot see the crash. It only sees that no heartbeat arrives."
    });
    facts.fails_over_at_threshold().then_some(())?;
    let alarm = facts.alarm_about(S3, crash).filter(|alarm| facts.is_punctual(alarm))?;
    sure_enough(facts, story, &alarm);
    let takeover = facts.takeover(crash, &alarm)?;
    standby_serves(facts, story, &alarm, &takeover);
    let back = facts.moved(S3, Site::Own, takeover.at)?;
    back_to_normal(facts, story, &alarm, back)?;
    // Another fault would pass for the price of the settings.
    let is_undisturbed =
        facts.run.trace.fault_intervals.is_empty() && facts.is_prompt(&alarm, takeover.at);
    let delay = delay.filter(|_| is_undisturbed);
    if let Some(text) = delay.and_then(|delay| price(facts, delay, &alarm, &takeover)) {
        story.part("price", back, "What it cost").focus(MONITOR).say(text);
    }
    Some(())
}

fn sure_enough(facts: &Facts, story: &mut Telling, alarm: &Alarm) {
    let silence = seconds(alarm.silence);
    let part = story.part("sure-enough", alarm.at, "Sure enough to act");
    part.focus(MONITOR).cues(&[CURVE, TRAFFIC]).keep_cues();
    if facts.settings.model.is_graded() {
        let threshold = level(facts.settings.phi);
        part.say(format!(
            "After {silence} of silence, φ reaches [[{threshold}]], the failover threshold."
        ));
        part.color_word(threshold, Color::Bad);
    } else {
        part.title = "Time to act";
        part.say(format!("After {silence} of silence, the timeout is up."));
    }
    part.say(
        "The monitor tells the [[gateway]] to send the clients to the standby. It tells the \
         [[orchestrator]], which starts services, to replace [[Service 3]].",
    );
}

fn standby_serves(facts: &Facts, story: &mut Telling, alarm: &Alarm, takeover: &Takeover) {
    let asked = facts.first(alarm.at, &|_, note| matches!(note, Note::Wants { service: S3, .. }));
    let restarts = facts.restart(S3, alarm.at).is_some_and(|at| facts.is_prompt(alarm, at));
    let starts = if !restarts {
        "So far, nothing has started"
    } else if asked.is_some_and(|asked| asked < takeover.at) {
        "Meanwhile, the orchestrator starts"
    } else {
        "The orchestrator has yet to start"
    };
    // Only the timeline says that a service cannot be replaced.
    let cues: &[&str] = if restarts { &[TRAFFIC] } else { &[TIMELINE, TRAFFIC] };
    let part = story.part("standby-serves", takeover.at, "The standby takes over");
    part.focus(&["standby"]).cues(cues).keep_cues().say(format!(
        "The gateway sends the clients of [[Service 3]] to the [[standby]]. They had no answers \
         for {}. {starts} a new instance (a fresh copy) of the service.",
        seconds(takeover.wait),
    ));
}

fn back_to_normal(facts: &Facts, story: &mut Telling, alarm: &Alarm, back: u32) -> Option<()> {
    let (_, Note::Heard { learning, .. }) = facts.next_heartbeat_of(S3, alarm.at)? else {
        return None;
    };
    let mut faults = facts.run.trace.fault_intervals.iter();
    let is_normal = facts.outages.iter().all(|it| back < it.from || it.to <= back)
        && faults.all(|it| back < it.start_event || it.end_event.is_some_and(|to| to <= back));
    let is_skewed = *learning == GapHandling::Learns && facts.settings.model != Model::Timeout;
    let title = if is_normal && !is_skewed { "Back to normal" } else { "The clients move back" };
    let part = story.part("back-to-normal", back, title);
    part.focus(THIRD).cues(&[OUTAGE, TRAFFIC]).keep_cues().say(
        "The new instance of [[Service 3]] has sent its first heartbeat, so its clients move back \
         (a failback).",
    );
    let model = facts.settings.model;
    let memory = if model.is_graded() { "the curve" } else { "its statistics" };
    match learning {
        _ if model == Model::Timeout => part,
        GapHandling::Outage => part.say(format!(
            "The monitor leaves the long gap out of {memory}, because an outage caused it."
        )),
        GapHandling::Learns => part.cues(&[TRAFFIC]).say(format!(
            "The monitor adds the long gap to {memory}, although an outage caused it."
        )),
        GapHandling::Invents | GapHandling::Asleep => part.cues(&[TRAFFIC]),
    };
    Some(())
}

/// Weighs the delay against the crash. A harmless alert and a quick failover need no words.
fn price(facts: &Facts, delay: &Delay, alarm: &Alarm, takeover: &Takeover) -> Option<String> {
    let settings = facts.settings;
    let gaps = alarm.gaps.filter(|gaps| facts.is_steady(gaps))?;
    let waited = format!("the clients of [[Service 3]] waited {}", seconds(takeover.wait));
    let cause = failover_settings(settings, gaps);
    let is_patient = 2 * alarm.silence.0 > 5 * settings.heartbeat.0;
    Some(match (delay.reaction, settings.model) {
        (Reaction::Failover(_), _) => format!(
            "With {cause}, {waited} after the crash. The price of this speed was the needless \
             restart of [[Service 2]]. More patience means fewer false alarms, but longer outages."
        ),
        (_, Model::Timeout) => format!(
            "This timeout spared [[Service 2]], but {waited}. One number has to suit slow and \
             steady services alike. The other models learn a limit for each service."
        ),
        (_, Model::Adaptive) => format!(
            "With {cause}, [[Service 2]] was spared, but {waited}. A timeout says only alive or \
             dead, so no engineer was warned about the slow network."
        ),
        _ if is_patient => format!(
            "With {cause}, the monitor is patient, and [[Service 2]] kept running. But it is as \
             patient with a real crash, so {waited}."
        ),
        (Reaction::Nothing, _) => format!(
            "With {}, the [[on-call engineer]] was not disturbed by a harmless delay, but never \
             learned of the slow network either. After the crash, {waited}.",
            alert_settings(settings, &delay.known),
        ),
        (Reaction::Alert { .. }, _) => return None,
    })
}
