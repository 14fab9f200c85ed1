//! Two failure detectors for cloud services. With φ accrual, services send heartbeats to a monitor.
//! With SWIM, the members of a group probe each other.
//!
//! A *gap* is the time between two heartbeats, and the *silence* is the time since the last one.
//! The monitor turns the silence into a suspicion level, φ = −log10 P(gap > silence). For example,
//! φ = 3 means that only 1 gap in 1,000 is longer than the current silence.
//!
//! With the default thresholds, the monitor alerts the on-call team when φ reaches 3. When φ
//! reaches 8, it suspects a crash and sends two orders:
//!
//! - FAIL OVER goes to the gateway, which sends SERVE to a standby machine. When the standby
//!   answers READY, the gateway moves the service's traffic to it.
//! - REPLACE goes to the orchestrator, which sends START to the service. The service's new process
//!   then sends heartbeats to the monitor again.
//!
//! A monitor cannot see a crash, only silence. The accrual detector computes how unlikely the
//! silence is for a live service, and each action has its own threshold (Hayashibara et al. 2004).
//! With `detector=swim` there is no monitor: members probe each other ([`swim`]).
//!
//! These parts can also be used as a library:
//!
//! - [`watch`]: a standalone accrual detector that takes heartbeats and returns a suspicion level.
//! - [`phi`]: φ as a function of silence for each model, and its inverse. [`gaps::Gaps`] is the
//!   sampling window, which holds the most recent gaps.
//! - [`swim::member_status`]: which of two membership updates wins. [`swim::suspicion`]: the
//!   suspicion timeout. [`swim::gossip::retransmit_limit`]: how often an update is retransmitted.
//!   [`swim::round`]: the round-robin choice of the next member to probe.
//! - [`swim::theory`]: the expected time to the first probe of a crashed member, and the false
//!   positive rate.
//!
//! Not modeled: a second monitor that watches the first, individual client requests, and the state
//! that a standby would need. The monitor's failover decisions survive a crash, but writing them to
//! disk takes no time.

pub mod algorithm;
mod cards;
mod chapters;
mod chart;
mod compat;
pub mod dispatcher;
mod fingerprint;
pub mod gaps;
pub mod guarantees;
pub(super) mod guide;
pub mod history;
mod pseudocode;
mod measures;
pub mod message;
pub mod monitor;
pub mod phi;
pub mod protocol;
mod scene;
pub mod service;
#[doc(hidden)]
pub mod story;
pub mod suspicion;
pub mod swim;
#[cfg(test)]
mod tests;
mod text;
mod verdicts;
pub mod watch;

#[doc(hidden)]
pub use compat::*;

use crate::draw::{Item, Room, Scene};
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, AlternateAnswer, Arg, ArgKind, ArgSpec, Beat, Card, Chart, Check, Choice,
    CommandSpec, Cue, Distribution, Group, Kind, Lasting, Lesson, MessageRole, Metric, Moment,
    Param, Params, Phrase, Phrases, Preset, Run, Shot, Study, Sweep, Theory, Tone, Value, Values,
};
use crate::patterns::kit::settings::settings;
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Delay, Event, Lines, Network, NodeId, Span, Time, World};
use algorithm::Line;
use message::{Command, GapHandling, Level, LinkQuality, Message, Note, Site};
use text::{ACTION, DETECTOR, LATENCY, MISTAKE, MODEL, PHRASES, SETTINGS, WORKLOAD, both};

settings! {
    /// The failure detector pattern and its settings.
    pub struct FailureDetector with SETTINGS {
        /// The detection protocol.
        detector: Detector;
        /// The model that maps silence to a suspicion level.
        model: Model, when(uses_heartbeats);
        /// The value of φ at which a service is suspected (the failover threshold), in tenths: 80
        /// means φ = 8.
        phi: u32, tenths(), range(|_| (5, 160)), default(|_| Value::Number(80)), when(uses_phi);
        /// The value of φ at which the on-call team is alerted, in tenths.
        alert: u32, tenths(), range(|it| (5, it.number("phi"))),
            default(|it| Value::Number(it.number("phi").min(30))), when(uses_phi);
        /// The heartbeat interval.
        heartbeat: Span, range(|_| (50_000, 5_000_000)),
            default(|_| Value::Span(Span::seconds(1))), when(uses_heartbeats);
        /// Number of services.
        services: u16, range(|_| (1, 16)), default(|_| Value::Number(4)), when(uses_heartbeats);
        /// The response to a suspected service.
        action: Action, when(uses_heartbeats);
        /// The acceptable heartbeat pause: extra silence to tolerate. It is added to the mean gap.
        pause: Span, range(|_| (0, 10_000_000)), default(|_| Value::Span(Span(0))),
            when(uses_sigma);
        /// Size of the sampling window, in gaps.
        window: u32, group(Group::More), range(|_| (5, 1_000)), default(|_| Value::Number(100)),
            when(uses_heartbeats);
        /// The lower limit for the standard deviation of the gaps.
        sigma_min: Span, group(Group::More), range(|_| (SIGMA_FLOOR_MIN.0 as i64, 5_000_000)),
            default(|_| Value::Span(Span::ms(100))), when(uses_sigma);
        /// The fixed timeout.
        timeout: Span, range(|_| (10_000, 600_000_000)),
            default(|_| Value::Span(Span::seconds(5))), when(|it| uses_model(it, Model::Timeout));
        /// The margin that the adaptive timeout adds to the 99th percentile of the gaps, in percent
        /// of that percentile.
        margin: u32, percent(), range(|_| (0, 2_000)), default(|_| Value::Number(50)),
            when(|it| uses_model(it, Model::Adaptive));
        /// The startup time of a service.
        start: Span, group(Group::More), range(|_| (1_000, 600_000_000)),
            default(|_| Value::Span(Span::ms(1_200))), when(uses_heartbeats);
        /// The distribution of message delays.
        latency: Latency, group(Group::Network),
            default(|_| Value::Choice(Latency::Uniform.word()));
        /// The mean one-way delay.
        delay: Span, group(Group::Network), range(|_| (100, 5_000_000)),
            default(|_| Value::Span(Span::ms(20)));
        /// The extra delay on a slow connection.
        slow: Span, group(Group::Network), range(|_| (0, 60_000_000)),
            default(|_| Value::Span(Span::ms(600))), when(uses_heartbeats);
        /// The mean extra delay on a jittery connection.
        jitter: Span, group(Group::Network), range(|_| (0, 60_000_000)),
            default(|_| Value::Span(Span::ms(300))), when(uses_heartbeats);
        /// The scripted events of the run.
        workload: Workload, group(Group::More);
        /// The approximate time of the crash in the `probe` workload.
        after: Span, group(Group::More), range(|_| (0, 3_600_000_000)),
            default(|_| Value::Span(Span::seconds(60))), when(is_probe_workload);
        /// A deliberately broken rule. This setting dates from the first release. The `off` setting
        /// can switch off the same rules.
        mistake: Mistake, group(Group::Mistake),
            offering(is_applicable_mistake);
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
    so {
        /// The SWIM settings.
        swim: swim::Config = swim::read;
    }
}

/// Number formats for a setting.
trait NumberFormat {
    /// Counts in tenths and shows one decimal place.
    fn tenths(self) -> Param;
    /// Shows the value as a percentage.
    fn percent(self) -> Param;
}

impl NumberFormat for Param {
    fn tenths(mut self) -> Param {
        self.kind = Kind::Number { decimals: 1, unit: "" };
        self
    }

    fn percent(mut self) -> Param {
        self.kind = Kind::Number { decimals: 0, unit: "%" };
        self
    }
}

/// The lowest allowed value of `sigma_min`. It is also the lower limit for the standard deviation
/// when the `sigma-floor` rule is switched off.
const SIGMA_FLOOR_MIN: Span = Span::ms(1);

fn uses_heartbeats(values: &Values) -> bool {
    values.choice::<Detector>("detector") == Detector::Phi
}

fn uses_model(values: &Values, model: Model) -> bool {
    uses_heartbeats(values) && values.choice::<Model>("model") == model
}

fn uses_phi(values: &Values) -> bool {
    uses_heartbeats(values) && values.choice::<Model>("model").is_graded()
}

/// Returns whether the model uses both the mean and the standard deviation.
fn uses_sigma(values: &Values) -> bool {
    uses_model(values, Model::Normal) || uses_model(values, Model::Logistic)
}

fn is_probe_workload(values: &Values) -> bool {
    uses_heartbeats(values) && values.choice::<Workload>("workload") == Workload::Probe
}

choice! {
    /// The detection protocol.
    pub enum Detector with DETECTOR {
        Phi = "phi";
        Swim = "swim";
    }
}

choice! {
    /// The model that maps silence to a suspicion level.
    pub enum Model with MODEL {
        Normal = "normal";
        Logistic = "logistic";
        Exponential = "exponential";
        Timeout = "timeout";
        Adaptive = "adaptive";
    }
}

impl Model {
    /// Returns whether the model is an accrual model, with a continuous suspicion level instead of
    /// a binary verdict.
    pub fn is_graded(self) -> bool {
        matches!(self, Model::Normal | Model::Logistic | Model::Exponential)
    }
}

choice! {
    /// The response to a suspected service.
    pub enum Action with ACTION {
        Failover = "failover";
        Restart = "restart";
        Alert = "alert";
    }
}

choice! {
    /// The distribution of one-way message delays.
    pub enum Latency with LATENCY {
        Constant = "constant";
        Uniform = "uniform";
        Exponential = "exponential";
        Pareto = "pareto";
    }
}

choice! {
    /// The scripted events of a run.
    pub enum Workload with WORKLOAD {
        Scenario = "scenario";
        Probe = "probe";
        Empty = "empty";
    }
}

choice! {
    /// A deliberately broken rule. Each variant switches off one line of the algorithm. The `off`
    /// setting does the same for any rule.
    pub enum Mistake with MISTAKE {
        None = "none";
        LearnsOutage = "learns-outage";
        NoPauseGuard = "no-pause-guard";
        NaiveTail = "naive-tail";
        CountsDuplicates = "counts-duplicates";
        ActsOnAlert = "acts-on-alert";
        RaiseOthers = "raise-others";
        NoRefutation = "no-refutation";
        AliveAgain = "alive-again";
        SameLife = "same-life";
    }
}

/// Returns whether `name` names a mistake that applies to the detector selected in `values`.
fn is_applicable_mistake(values: &Values, name: &str) -> bool {
    Mistake::read(name).is_some_and(|mistake| mistake.applies_to(values))
}

impl Mistake {
    /// Returns whether this mistake applies to the detector selected in `values`.
    fn applies_to(self, values: &Values) -> bool {
        match self {
            Mistake::None => true,
            Mistake::NaiveTail => uses_model(values, Model::Normal),
            Mistake::ActsOnAlert => uses_phi(values),
            Mistake::LearnsOutage | Mistake::NoPauseGuard | Mistake::CountsDuplicates => {
                uses_heartbeats(values)
            }
            Mistake::RaiseOthers
            | Mistake::NoRefutation
            | Mistake::AliveAgain
            | Mistake::SameLife => !uses_heartbeats(values),
        }
    }
}

const EXPERIMENTS: Experiments = Experiments(PHRASES.experiments);

/// The experiments that demonstrate the pattern's numbered claims, in claim order, followed by
/// those that demonstrate broken rules.
const PRESETS: &[Preset] = &[
    EXPERIMENTS.claim(
        1,
        "crash-found",
        "services=1&latency=constant&workload=empty&do=20s.crash.S1",
    ),
    EXPERIMENTS.claim(
        1,
        "crash-exponential",
        "services=1&latency=constant&workload=empty&model=exponential&do=20s.crash.S1",
    ),
    EXPERIMENTS.claim(
        2,
        "jitter-timeout",
        "services=2&workload=empty&model=timeout&timeout=1.6s&jitter=350ms&seed=2&\
         do=15s.jitter.S1~75s.calm.S1",
    ),
    EXPERIMENTS.claim(
        2,
        "jitter-phi",
        "services=2&workload=empty&jitter=350ms&seed=2&do=15s.jitter.S1~75s.calm.S1",
    ),
    EXPERIMENTS.claim(3, "alert-only", "workload=empty&do=4100ms.slow.S2~6100ms.calm.S2"),
    EXPERIMENTS.claim(
        4,
        "low-threshold",
        "phi=1&services=1&workload=probe&latency=exponential&delay=300ms",
    ),
    EXPERIMENTS.claim(
        4,
        "high-threshold",
        "phi=12&services=1&workload=probe&latency=exponential&delay=300ms",
    ),
    EXPERIMENTS.claim(
        5,
        "unlike-connections",
        "model=timeout&timeout=2s&action=alert&workload=probe&jitter=400ms&\
         do=0.jitter.S1~0.jitter.S2",
    ),
    EXPERIMENTS.claim(
        5,
        "alike-connections",
        "action=alert&workload=probe&services=2&latency=exponential&delay=250ms&phi=4",
    ),
    EXPERIMENTS.claim(
        6,
        "lost-heartbeats",
        "services=1&workload=probe&loss=25%&pause=3s&action=alert&seed=3",
    ),
    EXPERIMENTS.claim(
        7,
        "outage",
        "services=1&latency=constant&workload=empty&action=alert&\
         do=15s.stop.S1~35s.restore.S1~50s.stop.S1~90s.restore.S1",
    ),
    EXPERIMENTS.claim(8, "monitor-paused", "workload=empty&do=5200ms.freeze.M.5000"),
    EXPERIMENTS.claim(9, "constant-load", "detector=swim&members=20&periods=10&skip=all"),
    EXPERIMENTS.claim(
        9,
        "all-to-all",
        "detector=swim&probe=everybody&members=20&periods=10&skip=all",
    ),
    EXPERIMENTS.claim(
        10,
        "first-probe",
        "detector=swim&probe=random&members=50&periods=12&skip=all&do=2s.crash.M50",
    ),
    EXPERIMENTS.claim(10, "to-the-last", "detector=swim&skip=all&do=2s.crash.M8"),
    EXPERIMENTS.claim(
        11,
        "others-reach-it",
        "detector=swim&suspicion=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1~20s.heal",
    ),
    EXPERIMENTS.claim(
        11,
        "nobody-asked",
        "detector=swim&suspicion=0&k=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1~20s.heal",
    ),
    EXPERIMENTS.claim(12, "slow-refutes", "detector=swim&skip=all&do=2s.pause.M3~5s.resume.M3"),
    EXPERIMENTS.claim(
        12,
        "no-time",
        "detector=swim&suspicion=0&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    EXPERIMENTS.claim(
        12,
        "partition",
        "detector=swim&skip=all&do=2s.split.M1,M2,M3,M4.M5,M6,M7,M8~45s.heal~90s.heal",
    ),
    EXPERIMENTS.claim(13, "with-failover", "services=1&workload=empty&start=30s&do=20s.stop.S1"),
    EXPERIMENTS.claim(
        13,
        "restart-alone",
        "services=1&workload=empty&start=30s&action=restart&do=20s.stop.S1",
    ),
    EXPERIMENTS.broken(
        "skip-outage",
        "mistake=learns-outage&services=1&latency=constant&workload=empty&action=alert&\
         do=15s.stop.S1~35s.restore.S1~50s.stop.S1~90s.restore.S1",
    ),
    EXPERIMENTS
        .broken("own-pause", "mistake=no-pause-guard&workload=empty&do=5200ms.freeze.M.5000"),
    EXPERIMENTS.broken(
        "true-tail",
        "mistake=naive-tail&phi=16&services=1&latency=constant&workload=empty&do=20s.crash.S1",
    ),
    EXPERIMENTS.broken(
        "newer-only",
        "mistake=counts-duplicates&dup=40%&workload=empty&services=2&do=9s.stop.S2",
    ),
    EXPERIMENTS.broken(
        "two-thresholds",
        "mistake=acts-on-alert&workload=empty&do=4100ms.slow.S2~6100ms.calm.S2",
    ),
    EXPERIMENTS.broken(
        "own-incarnation",
        "detector=swim&mistake=raise-others&skip=all&do=2s.pause.M3~4.76s.resume.M3",
    ),
    EXPERIMENTS.broken(
        "refute",
        "detector=swim&mistake=no-refutation&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    EXPERIMENTS.broken(
        "later-wins",
        "detector=swim&mistake=alive-again&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    EXPERIMENTS.broken(
        "new-instance",
        "detector=swim&mistake=same-life&skip=all&do=2s.crash.M8~40s.restart.M8",
    ),
];

/// The model checks of both detectors.
const CHECKS: &[Check] = both!(guarantees::CHECKS, swim::guarantees::CHECKS);

/// Alternative runs in which a question of the story has a different answer than in the default
/// run.
const ELSEWHERE: &[AlternateAnswer] = both!(story::ELSEWHERE, swim::ELSEWHERE);

const ABOUT: About = About {
    name: "failure-detector",
    title: text::TITLE,
    scenario: text::SCENARIO,
    idea: text::IDEA,
    omitted: text::OMITTED,
    trade_offs: text::TRADE_OFFS,
    sources: &[
        cited(
            "Chandra, Toueg",
            "Unreliable failure detectors for reliable distributed systems",
            1996,
        ),
        cited(
            "Gupta, Chandra, Goldszmidt",
            "On scalable and efficient distributed failure detectors",
            2001,
        ),
        cited(
            "Das, Gupta, Motivala",
            "SWIM: scalable weakly-consistent infection-style process group membership",
            2002,
        ),
        cited("Chen, Toueg, Aguilera", "On the quality of service of failure detectors", 2002),
        cited("Hayashibara, Défago, Yared, Katayama", "The φ accrual failure detector", 2004),
        cited("Lakshman, Malik", "Cassandra: a decentralized structured storage system", 2010),
        cited("Dadgar, Phillips, Currey", "Lifeguard: SWIM-ing with situational awareness", 2017),
        cited("Apache Pekko", "Phi accrual failure detector (documentation and source)", 2023),
    ],
};

/// The default settings, with which the page opens.
impl Default for FailureDetector {
    fn default() -> FailureDetector {
        FailureDetector::new(&FailureDetector::params().resolve(&[]).0)
    }
}

impl Lesson for FailureDetector {
    fn about() -> About {
        ABOUT
    }

    /// The settings of both detectors.
    fn params() -> Params {
        // Both detectors' lists end with the parameters that all patterns share. Filter those out,
        // because `Params::new` appends them again.
        let common = Params::new(Vec::new());
        let (monitor, members) = (FailureDetector::settings(), swim::params());
        let all = monitor.iter().chain(members.iter());
        Params::new(all.filter(|param| common.get(param.name).is_none()).cloned().collect())
    }

    fn phrases() -> Phrases {
        Phrases { elsewhere: ELSEWHERE, ..PHRASES }
    }

    fn exercises() -> &'static str {
        include_str!("exercises.txt")
    }

    fn worksheet() -> &'static str {
        include_str!("worksheet.txt")
    }

    fn statements() -> Statements {
        verdicts::STATEMENTS
    }

    fn presets() -> &'static [Preset] {
        PRESETS
    }

    fn topics() -> &'static [Phrase] {
        text::TOPICS
    }

    fn storyboard() -> Option<&'static Storyboard> {
        Some(&chapters::STORYBOARD)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        scene::draw(self, shot, room)
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(message))
    }

    fn study() -> Study {
        Study { compare: Some("model"), measure: "workload=probe" }
    }

    fn sweeps() -> &'static [Sweep] {
        measures::SWEEPS
    }

    fn rests_on_time() -> bool {
        true
    }

    fn checks() -> &'static [Check] {
        CHECKS
    }

    fn new(values: &Values) -> FailureDetector {
        FailureDetector::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network { legs: self.legs(), ..Network::calm(Delay::Constant(Span(0))) }
    }

    fn settle(&self) -> Span {
        match self.detector {
            Detector::Phi => self.settling_time(),
            Detector::Swim => swim::settling_time(self),
        }
    }

    /// Services talk to the monitor and the orchestrator. SWIM members all talk to each other.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        let (first, second) = (a.min(b), a.max(b));
        match (self.detector, first) {
            (Detector::Swim, _) => true,
            (_, message::MONITOR) => second != message::STANDBY,
            (_, message::GATEWAY) => second == message::STANDBY,
            (_, message::ORCHESTRATOR) => second.0 >= message::FIRST,
            _ => false,
        }
    }

    fn algorithm(&self) -> Algorithm {
        pseudocode::algorithm(self)
    }

    fn script(&self) -> Vec<Cue<Self>> {
        match self.detector {
            Detector::Phi => story::script(self),
            Detector::Swim => swim::script(self),
        }
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        match self.detector {
            Detector::Phi => story::parts(),
            Detector::Swim => swim::parts(),
        }
    }

    fn commands(&self) -> Vec<CommandSpec> {
        const SPAN: &[ArgSpec] =
            &[ArgSpec { label: text::MILLISECONDS, kind: ArgKind::Number(1, 600_000, 5_000) }];
        let spec = |verb, label, args| CommandSpec { verb, label, to: "service", args };
        match self.detector {
            Detector::Swim => swim::commands(),
            Detector::Phi => vec![
                spec("stop", text::STOP, &[]),
                spec("restore", text::RESTORE, &[]),
                spec("slow", text::SLOW, &[]),
                spec("jitter", text::JITTER, &[]),
                spec("calm", text::CALM, &[]),
                spec("gc", text::COLLECT, SPAN),
                CommandSpec { to: "monitor", ..spec("freeze", text::FREEZE, SPAN) },
            ],
        }
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("stop", []) => Ok(Command::Stop),
            ("restore", []) => Ok(Command::Restore),
            ("slow", []) => Ok(Command::Link(LinkQuality::Slow)),
            ("jitter", []) => Ok(Command::Link(LinkQuality::Jittery)),
            ("calm", []) => Ok(Command::Link(LinkQuality::Calm)),
            ("leave", []) => Ok(Command::Leave),
            ("join", []) => Ok(Command::Join),
            ("gc" | "freeze", [Arg::Number(ms)]) => {
                Ok(Command::Collect(Span::ms(ms.unsigned_abs())))
            }
            _ => Err(text::no_command(verb)),
        }
    }

    /// The story begins with only the services and their monitor. The gateway, the orchestrator and
    /// the standby appear when they are first involved.
    fn joins_later(&self, node: NodeId) -> bool {
        self.detector == Detector::Phi && node > message::MONITOR && node.0 < message::FIRST
    }

    fn look(message: &Message) -> MessageRole {
        match message {
            Message::Heartbeat { .. } => MessageRole::Question,
            Message::Swim(message) => swim::message_role(message),
            Message::Route { .. }
            | Message::Serve { .. }
            | Message::Replace { .. }
            | Message::Start { .. } => MessageRole::Request,
            Message::Routed { .. } | Message::Ready { .. } | Message::Started { .. } => {
                MessageRole::Answer
            }
        }
    }

    /// Returns a message's size: a 24-byte header (from, to, kind, service), plus 4 bytes for each
    /// sequence, instance or order number. SWIM messages have their own formula.
    fn bytes(message: &Message) -> u64 {
        match message {
            Message::Heartbeat { .. } => 24 + 8,
            Message::Swim(message) => swim::bytes(message),
            _ => 24 + 4,
        }
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        match self.detector {
            Detector::Phi => story::describe_step(moment),
            Detector::Swim => swim::describe_step(moment),
        }
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        match self.detector {
            // A step that reports a forward clock jump may differ from the same step in released
            // versions. Those noticed such a jump only if a timer was overdue.
            Detector::Phi => {
                moment.notes().any(|(_, note)| matches!(note, Note::SetForward { .. }))
            }
            Detector::Swim => swim::is_corrected(moment),
        }
    }

    fn fact(&self, note: &Note) -> &'static str {
        match note {
            Note::Wanted { .. } => "wants-services",
            Note::Started { .. } => "runs",
            Note::Starting { .. } => "starts",
            Note::Stopped => "crashes",
            Note::Collecting { .. } => "pauses",
            Note::Awake => "resumes",
            Note::Link { weather: LinkQuality::Calm } => "connection-normal",
            Note::Link { weather: LinkQuality::Slow } => "connection-slow",
            Note::Link { weather: LinkQuality::Jittery } => "connection-jittery",
            Note::Idle => "no-effect",
            Note::Heard { learning: GapHandling::Invents, .. } => "heard-first",
            Note::Heard { learning: GapHandling::Outage, .. } => "heard-after-outage",
            Note::Heard { learning: GapHandling::Asleep, .. } => "heard-after-pause",
            Note::Heard { learning: GapHandling::Learns, was: Level::Trusted, .. } => "heard",
            Note::Heard { learning: GapHandling::Learns, .. } => "heard-late",
            Note::Alerted { .. } => "alerts",
            Note::Suspected { .. } => "suspects",
            Note::Slept { .. } => "was-paused",
            Note::SetBack { .. } | Note::SetForward { .. } => "clock-was-set",
            Note::Orders { to: Site::Standby, .. } => "orders-failover",
            Note::Orders { to: Site::Own, .. } => "orders-failback",
            Note::Ready { .. } => "standby-ready",
            Note::Moved { to: Site::Standby, .. } => "failover",
            Note::Moved { to: Site::Own, .. } => "failback",
            Note::Wants { .. } => "wants-instance",
            Note::Swim(note) => swim::fact(note),
        }
    }

    fn flag(&self, note: &Note) -> Option<String> {
        match note {
            Note::Swim(note) => swim::text::flag(note),
            note => text::flag(note),
        }
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        match self.detector {
            Detector::Phi => cards::badge(self, world, node),
            Detector::Swim => swim::badge(world, node),
        }
    }

    fn lasting(&self, world: &World<Self>, node: NodeId) -> Vec<Lasting> {
        match self.detector {
            Detector::Phi => cards::lasting(self, world, node),
            Detector::Swim => swim::lasting(world, node),
        }
    }

    /// The monitor measures silence on its own clock.
    fn keeps_time(&self, node: NodeId) -> bool {
        self.detector == Detector::Phi && node == message::MONITOR
    }

    fn charts(&self) -> Vec<Chart> {
        match self.detector {
            Detector::Phi => chart::charts(self),
            Detector::Swim => Vec::new(),
        }
    }

    fn sample(&self, _: &str, line: usize, world: &World<Self>, now: Time) -> Option<f64> {
        chart::sample(self, line, world, now)
    }

    fn jumps(&self, _: &str, line: usize, event: &Event<Self>) -> bool {
        chart::jumps(line, event)
    }

    fn tick(&self, _: &str, event: &Event<Self>) -> Option<usize> {
        chart::tick(event)
    }

    fn distribution(
        &self,
        _: &str,
        line: usize,
        world: &World<Self>,
        now: Time,
    ) -> Option<Distribution> {
        chart::distribution(self, line, world, now)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        match self.detector {
            Detector::Phi => cards::card(self, world, node),
            Detector::Swim => swim::card(self, world, node),
        }
    }

    fn glance(&self, world: &World<Self>, node: NodeId) -> Card {
        match self.detector {
            Detector::Phi => cards::glance(self, world, node),
            Detector::Swim => swim::glance(world, node),
        }
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        match self.detector {
            Detector::Phi => measures::metrics(self, run),
            Detector::Swim => swim::metrics(self, run),
        }
    }

    fn theory(&self) -> Vec<Theory> {
        match self.detector {
            Detector::Phi => measures::expected(self),
            Detector::Swim => swim::expected(self),
        }
    }
}

impl FailureDetector {
    /// Returns the delay distributions of calm, slow and jittery connections, in the order of
    /// [`LinkQuality::leg`].
    fn legs(&self) -> Vec<Delay> {
        let FailureDetector { latency, delay, slow, jitter, .. } = *self;
        let calm = match latency {
            Latency::Constant => Delay::Constant(delay),
            Latency::Uniform => Delay::Uniform(Span(delay.0 / 2), Span(delay.0 * 3 / 2)),
            Latency::Exponential => Delay::Exponential(delay),
            // The mean of a Pareto distribution is α / (α − 1) times its minimum, here 3 times.
            Latency::Pareto => Delay::Pareto { least: Span(delay.0 / 3), alpha: 1.5 },
        };
        // A jittery connection adds exponential jitter to a constant `delay` rather than to the
        // calm distribution, so that each message needs only one random draw.
        let jittery = Delay::Plus(delay, Box::new(Delay::Exponential(jitter)));
        vec![calm.clone(), Delay::Plus(slow, Box::new(calm)), jittery]
    }

    /// Returns how long to keep running after the last intervention. This is long enough to detect
    /// a failure (with a 50% margin), restart the service and receive its heartbeat. The detection
    /// time is computed from the two initial estimated gaps. The `probe` workload also adds the
    /// time until its crash.
    fn settling_time(&self) -> Span {
        let bootstrap = gaps::Gaps::around(self.heartbeat);
        let needed = self.crossing(&bootstrap, self.threshold()).0;
        let probe = if self.workload == Workload::Probe { self.after.0 } else { 0 };
        Span(probe + needed * 3 / 2 + self.start.0 + self.heartbeat.0 * 2 + self.delay.0 * 10)
    }
}
