//! The pseudocode that the page shows for each detector, adapted to the run's settings.
//!
//! `crates/lesson/src/lesson/algorithm/pseudocode.rs` explains the tags after `#`.

use crate::engine::algorithm::{Line, RULES, switched_off};
use crate::engine::swim::Order;
use crate::{Action, Detector, FailureDetector, Model};
use lesson::Algorithm;
use lesson::algorithm::{Pseudocode, Row};
use sim::Lines;

type Code = Pseudocode<Line>;

const MONITOR: &str = "
## Service: every service that is watched
state:
  instance  // grows with every start
  seq = 0
every {heartbeat}:                        # every-period
  seq += 1                                # +send-heartbeat
  send Heartbeat(instance, seq)           # send-heartbeat

## Monitor: one for all services
state, for each service s:
  s.last    // time of last heartbeat
  s.newest  // its (instance, seq)
  s.gaps    // the last {window} gaps
  s.suspected
on start, for each service s:             # first-heartbeat
  s.gaps = [0.75, 1.25] * {heartbeat}     # +first-heartbeat
  s.last = when its heartbeat is due      # +first-heartbeat
on Heartbeat(instance, seq) from s:       # on-heartbeat
  if (instance, seq) <= s.newest:         # newer-only
    return  // a repeat, or out of date   # +newer-only
  gap = now - s.last                      # +trust-again
  if s.suspected or new instance:         # skip-outage
    gap = none  // it was an outage       # +skip-outage
  if gap: s.gaps.add(gap)                 # learn-gap
  s.newest = (instance, seq)              # +trust-again
  s.suspected = false                     # +trust-again
  s.last = now  // phi drops to 0         # trust-again
while s is silent:                        # while-silent
  silence = now - s.last                  # +while-silent
  mean = average(s.gaps) + {pause}        # +while-silent
  sd = stddev(s.gaps)                     # +while-silent
  sd = max(sd, {sigma_min})               # sigma-floor
  p = normal_tail(silence, mean, sd)      # true-tail
  p = 1 - normal_cdf(silence)             # -true-tail
  phi = -log10(p)                         # +while-silent
  when phi reaches {alert}: alert on-call # alert
  when phi reaches {phi}: suspect(s)      # suspect
on waking from a pause of my own:         # own-pause
  for each service s:                     # +own-pause
    s.last += length of the pause         # +own-pause
    record no gap across the pause,       # +own-pause
      or after a Heartbeat that waited    # +own-pause
suspect(s):                               # +suspect
  s.suspected = true                      # +suspect
  if s is being replaced: return
  act(s)  // never on a mere alert        # two-thresholds
  act(s), also on an alert                # -two-thresholds
act(s):
  send Failover(s, ++n) to gateway        # fail-over
  send Replace(s) to orchestrator         # replace
until s has recovered:                    # repeat-orders
  resend the unfinished orders            # +repeat-orders
";

const EXPONENTIAL: &str = "
while s is silent:                        # while-silent
  silence = now - s.last                  # +while-silent
  p = exp(-silence / average(s.gaps))     # true-tail
  phi = -log10(p)                         # +while-silent
  when phi reaches {alert}: alert on-call # alert
  when phi reaches {phi}: suspect(s)      # suspect
";

const TIMEOUT: &str = "
while s is silent:                        # while-silent
  silence = now - s.last                  # +while-silent
  if silence >= {timeout}:                # limit
    suspect(s)                            # suspect
";

const ADAPTIVE: &str = "
while s is silent:                        # while-silent
  silence = now - s.last                  # +while-silent
  usual = quantile(s.gaps, 0.99)          # +limit
  if silence >= usual + {margin} of it:   # limit
    suspect(s)                            # suspect
";

const ONLY_ALERT: &str = "
suspect(s):                               # +suspect
  s.suspected = true  // no orders        # +suspect
";

const GATEWAY: &str = "
on first Heartbeat of the replacement:    # +fail-back
  send Failback(s, ++n) to gateway        # fail-back

## Gateway: routes the requests of the clients
state, for each service s:
  route[s] = s
  latest[s] = 0  // last order applied
on any message (s, n):
  if n < latest[s]: drop it               # latest-order
on Failover(s, n):                        # +ask-standby
  send Serve(s, n) to standby             # ask-standby
  route[s] = standby                      # -ready-first
on Ready(s, n) from standby:              # ready-first
  route[s] = standby; latest[s] = n       # +ready-first
  send Moved to monitor                   # +ready-first
on Failback(s, n):                        # +move-back
  route[s] = s; latest[s] = n             # move-back
  send Moved to monitor                   # +move-back
";

const ORCHESTRATOR: &str = "
## Orchestrator: keeps the services running
on Replace(s):                            # +start-instance
  send Start to the machine of s          # start-instance
  repeat until it replies Started
";

const SWIM: &str = "
## Member: every member of the group
state:
  view[m]  // alive, suspect or dead
  instance, incarnation  // my own
  news     // updates to pass on
every {period}:                           # probe-period
  if the last target sent no Ack:         # +suspect-silent
    view[target] = suspect                # suspect-silent
  target = next in a shuffled list        # shuffled-round
  target = any member                     # -shuffled-round
  send Ping to target                     # +probe-period
  once a round: ping a dead member        # look-again
on no Ack after 1/3 of the period:        # no-ack
  send PingReq(target) to {k} others      # ask-others
on Ping:                                  # +send-ack
  reply Ack                               # send-ack
on PingReq(target):                       # on-ping-req
  send Ping to target                     # +on-ping-req
  forward its Ack to the sender           # +on-ping-req
before sending a message to m:
  if view[m] != alive: attach view[m]     # tell-the-suspect
  attach news, each {gossip} * log(n) times # spread-news
on news about another member m:
  if it is older than view[m]: return     # later-wins
  view[m] = it; news.add(it)
when m becomes a suspect:
  wait at least {suspicion} periods       # time-to-refute
  // longer if few others suspect it      # ~time-to-refute
  if not refuted: view[m] = dead          # declare-dead
on waking from a pause of my own:         # blame-no-other
  suspect nobody for a missed Ack         # +blame-no-other
on news that I am a suspect:              # refute
  incarnation += 1                        # +refute
  news.add(I am alive, incarnation)       # +refute
on hearing from a suspect m:
  leave its incarnation to m              # own-incarnation
  raise it myself                         # -own-incarnation
on restart, or news that I am dead:       # was-down
  instance += 1, saved to disk            # new-instance
  join again as that instance             # join-again
";

const ALL_TO_ALL: &str = "
## Member: every member of the group
state:
  view[m]  // alive or dead
every {period}:                           # probe-period
  send Heartbeat to all other members     # heartbeat-all
  for each m silent for over 3 periods:   # +declare-missing
    view[m] = dead                        # declare-missing
on Heartbeat from m:
  view[m] = alive
on waking from a pause of my own:         # blame-no-other
  count every silence from now            # +blame-no-other
";

/// Returns the pseudocode for the detector, model and action that these settings select.
pub(crate) fn algorithm(detector: &FailureDetector) -> Algorithm {
    let parse = |text: &str| Code::parse(text, &RULES, switched_off(detector));
    let code = match (detector.detector, detector.swim.probe) {
        (Detector::Phi, _) => with_action(with_model(parse(MONITOR), detector), detector),
        (Detector::Swim, Order::Everybody) => parse(ALL_TO_ALL),
        (Detector::Swim, _) => {
            let mut code = parse(SWIM);
            if !detector.is_enabled(Line::TimeToRefute) {
                code.reword(Line::SuspectSilent, "view[target] = dead");
                code.remove(Line::DeclareDead);
            }
            code
        }
    };
    let asides = [Line::ShuffledRound, Line::SpreadNews, Line::TellSuspect];
    let mut algorithm =
        code.finish(asides.into_iter().map(Lines::from).fold(Lines::NONE, Lines::with));
    for row in &mut algorithm.rows {
        // Only the normal model can compute the tail as 1 − cdf, so the other models show no switch
        // for the `true-tail` rule.
        if let Row::Line(line) = row
            && line.bit.intersects(Line::TrueTail.into())
            && detector.model != Model::Normal
        {
            line.rule = None;
        }
    }
    algorithm
}

fn with_model(mut code: Code, detector: &FailureDetector) -> Code {
    match detector.model {
        Model::Normal => {}
        Model::Logistic => {
            code.replace(Line::TrueTail, "  p = logistic_tail(silence, mean, sd) # true-tail");
        }
        Model::Exponential => code.replace_handler(Line::WhileSilent, EXPONENTIAL),
        Model::Timeout => code.replace_handler(Line::WhileSilent, TIMEOUT),
        Model::Adaptive => code.replace_handler(Line::WhileSilent, ADAPTIVE),
    }
    if !detector.model.is_graded() {
        code.reword(Line::TrustAgain, "s.last = now  // the silence is over");
    }
    code
}

fn with_action(mut code: Code, detector: &FailureDetector) -> Code {
    match detector.action {
        Action::Failover => code.append(GATEWAY),
        Action::Restart => code.remove(Line::FailOver),
        Action::Alert => {
            code.replace_handler(Line::TwoThresholds, ONLY_ALERT);
            code.replace_handler(Line::Replace, "");
            code.replace_handler(Line::RepeatOrders, "");
            return code;
        }
    }
    code.append(ORCHESTRATOR);
    code
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("still-alive", "limit"),
    ("slow-network", ""),
    ("declared-dead", "limit"),
    ("needless-restart", "limit"),
    ("learn-normal", "learn-gap"),
    ("suspicion-number", "phi = -log10(p)"),
    ("slow-again", ""),
    ("suspicious", "alert"),
    ("adapts", "learn-gap"),
    ("real-crash", "while-silent"),
    ("sure-enough", "fail-over"),
    ("standby-serves", "ready-first"),
    ("back-to-normal", "fail-back"),
    ("crash-and-pause", "send-heartbeat"),
    ("same-silence", "suspect"),
    ("no-right-threshold", "suspect"),
    ("plan-for-false-alarms", ""),
];
