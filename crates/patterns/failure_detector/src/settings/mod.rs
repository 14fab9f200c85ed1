//! Declares the settings, with their ranges, defaults and options. Also decides when each setting
//! applies. The labels and help texts are in `text/settings.rs`. The settings that only SWIM uses
//! are in `swim.rs`.

pub(crate) mod swim;

use super::text::{ACTION, DETECTOR, LATENCY, MISTAKE, MODEL, SETTINGS, WORKLOAD};
use crate::engine::algorithm::{self, Line};
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Choice, Group, Kind, Lesson, Param, Params, Value, Values, choice};
use sim::{Lines, Span};

/// The lowest and the highest threshold, in tenths of φ.
pub(super) const PHI_TENTHS: (i64, i64) = (5, 160);

settings! {
    /// The failure detector pattern and its settings.
    pub struct FailureDetector with SETTINGS {
        /// The detection protocol.
        detector: Detector, aliases(&[("swim", "gossip")]);
        /// The model that maps silence to a suspicion level.
        model: Model, applies_when(uses_heartbeats);
        /// The value of φ at which a service is suspected (the failover threshold), in tenths: 80
        /// means φ = 8.
        phi: u32, tenths(), range(|_| PHI_TENTHS), default(|_| Value::Number(80)),
            applies_when(uses_phi);
        /// The value of φ at which the on-call team is alerted, in tenths.
        alert: u32, tenths(), range(|it| (PHI_TENTHS.0, it.number("phi"))),
            slider_scale(PHI_TENTHS),
            default(|it| Value::Number(it.number("phi").min(30))), applies_when(uses_phi);
        /// The heartbeat interval.
        heartbeat: Span, range(|_| (50_000, 5_000_000)),
            default(|_| Value::Span(Span::seconds(1))), applies_when(uses_heartbeats);
        /// Number of services.
        services: u16, range(|_| (1, 16)), default(|_| Value::Number(4)),
            applies_when(uses_heartbeats);
        /// The response to a suspected service.
        action: Action, applies_when(uses_heartbeats);
        /// The acceptable heartbeat pause: extra silence to tolerate. It is added to the mean gap.
        pause: Span, range(|_| (0, 10_000_000)), default(|_| Value::Span(Span(0))),
            applies_when(uses_sigma);
        /// Size of the sampling window, in gaps.
        window: u32, group(Group::More), range(|_| (5, 1_000)), default(|_| Value::Number(100)),
            applies_when(uses_heartbeats);
        /// The lower limit for the standard deviation of the gaps.
        sigma_min: Span, group(Group::More), range(|_| (SIGMA_FLOOR_MIN.0 as i64, 5_000_000)),
            default(|_| Value::Span(Span::ms(100))), applies_when(uses_sigma);
        /// The fixed timeout.
        timeout: Span, range(|_| (10_000, 600_000_000)),
            default(|_| Value::Span(Span::seconds(5))),
                applies_when(|it| uses_model(it, Model::Timeout));
        /// The margin that the adaptive timeout adds to the 99th percentile of the gaps, in percent
        /// of that percentile.
        margin: u32, percent(), range(|_| (0, 2_000)), default(|_| Value::Number(50)),
            applies_when(|it| uses_model(it, Model::Adaptive));
        /// The startup time of a service.
        start: Span, group(Group::More), range(|_| (1_000, 600_000_000)),
            default(|_| Value::Span(Span::ms(1_200))), applies_when(uses_heartbeats);
        /// The distribution of message delays.
        latency: Latency, group(Group::Network),
            default(|_| Value::Choice(Latency::Uniform.word()));
        /// The mean one-way delay.
        delay: Span, group(Group::Network), range(|_| (100, 5_000_000)),
            default(|_| Value::Span(Span::ms(20)));
        /// The extra delay on a slow connection.
        slow: Span, group(Group::Network), range(|_| (0, 60_000_000)),
            default(|_| Value::Span(Span::ms(600))), applies_when(uses_heartbeats);
        /// The mean extra delay on a jittery connection.
        jitter: Span, group(Group::Network), range(|_| (0, 60_000_000)),
            default(|_| Value::Span(Span::ms(300))), applies_when(uses_heartbeats);
        /// The scripted events of the run.
        workload: Workload, group(Group::More);
        /// The approximate time of the crash in the `probe` workload.
        after: Span, group(Group::More), range(|_| (0, 3_600_000_000)),
            default(|_| Value::Span(Span::seconds(60))), applies_when(is_probe_workload);
        /// The legacy way to break a rule, kept for old links. The `off` setting replaces it.
        mistake: Mistake, group(Group::Mistake),
            options_available_when(is_applicable_mistake);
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
pub(super) const SIGMA_FLOOR_MIN: Span = Span::ms(1);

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
    pub(crate) enum Detector with DETECTOR {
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
    pub(crate) fn is_graded(self) -> bool {
        matches!(self, Model::Normal | Model::Logistic | Model::Exponential)
    }
}

choice! {
    /// The response to a suspected service.
    pub(crate) enum Action with ACTION {
        Failover = "failover";
        Restart = "restart";
        Alert = "alert";
    }
}

choice! {
    /// The distribution of one-way message delays.
    pub(crate) enum Latency with LATENCY {
        Constant = "constant";
        Uniform = "uniform";
        Exponential = "exponential";
        Pareto = "pareto";
    }
}

choice! {
    /// The scripted events of a run.
    pub(crate) enum Workload with WORKLOAD {
        Scenario = "scenario";
        Probe = "probe";
        Empty = "empty";
    }
}

choice! {
    /// A deliberately broken rule. Each variant switches off one line of the algorithm. The `off`
    /// setting does the same for any rule.
    pub(crate) enum Mistake with MISTAKE {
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

/// The default settings, with which the page opens.
impl Default for FailureDetector {
    fn default() -> FailureDetector {
        FailureDetector::new(&FailureDetector::params().resolve(&[]).0)
    }
}

/// Returns the settings of both detectors.
pub(super) fn params() -> Params {
    // Both detectors' lists end with the parameters that all patterns share. Filter those out,
    // because `Params::new` appends them again.
    let common = Params::new(Vec::new());
    let (monitor, members) = (FailureDetector::settings(), swim::params());
    let all = monitor.iter().chain(members.iter());
    Params::new(all.filter(|param| common.get(param.name).is_none()).cloned().collect())
        .working("period", working_period)
}

/// Returns the periods at which a healthy member answers within the ping timeout. That is a third
/// of the period, and a round trip takes up to three mean delays.
fn working_period(values: &Values) -> (i64, i64) {
    let least = if uses_heartbeats(values) { Span(0) } else { values.span("delay").times(9) };
    (least.0.cast_signed(), i64::MAX)
}
