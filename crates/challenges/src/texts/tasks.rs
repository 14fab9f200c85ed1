//! The task of each challenge, with its requests, guarantees, faults, hints and starter.

use crate::live::Style;

/// The texts of an open challenge.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// The statement of the task.
    pub text: &'static str,
    /// The servers that run the code, to follow "runs on".
    pub runs_on: &'static str,
    /// Each request with the fields of its answer. Empty if the challenge has no clients.
    pub requests: &'static [(&'static str, &'static str)],
    /// The guarantees that a test checks.
    pub guarantees: &'static [&'static str],
    /// The faults of a test, each with the style of its icon.
    pub faults: &'static [(Style, &'static str)],
    /// A sentence about the runs of a passed test.
    pub passed: &'static str,
    /// The hints, from a question to an outline of a solution.
    pub hints: [&'static str; 3],
    /// The code that the learner starts from. It works until a fault occurs.
    pub starter: &'static str,
}

/// Returns the task of the challenge called `name`.
pub fn task(name: &str) -> Option<&'static Task> {
    Some(match name {
        "order-numbers" => &ORDER_NUMBERS,
        "charge-once" => &CHARGE_ONCE,
        "ship-once" => &SHIP_ONCE,
        "like-counter" => &LIKE_COUNTER,
        "gossip" => &GOSSIP,
        "failure-detector" => &FAILURE_DETECTOR,
        "own-writes" => &OWN_WRITES,
        "fenced-lease" => &FENCED_LEASE,
        "register" => &REGISTER,
        "transfer" => &TRANSFER,
        "election" => &ELECTION,
        "replicated-log" => &REPLICATED_LOG,
        _ => return None,
    })
}

const NETWORK: (Style, &str) = (
    Style::Split,
    "Messages between servers get lost, arrive late or arrive twice, and the network splits.",
);
const CRASHES: (Style, &str) = (Style::Crash, "Servers crash and restart.");
const CRASHES_AND_DEATH: (Style, &str) =
    (Style::Crash, "Servers crash and restart, and one may fail for good.");
const CLOCKS: (Style, &str) = (Style::Pause, "The servers’ clocks show different times.");
const CONTROLLER_PAUSES: (Style, &str) = (Style::Pause, "Controllers pause and resume.");
const CONTROLLER_CRASHES: (Style, &str) =
    (Style::Crash, "Controllers crash and restart, and one may fail for good.");
const ALWAYS_ANSWERS: &str =
    "A running server answers within 100\u{a0}ms, even when it is cut off.";

static ORDER_NUMBERS: Task = Task {
    text: "Three checkouts hand out order numbers from 1 to 9999. No number may be used twice, \
           even after a crash. A checkout must answer when it cannot reach the others.",
    runs_on: "A, B and C",
    requests: &[("take", "{number}")],
    guarantees: &[
        "Every number is a whole number from 1 to 9999.",
        "No two orders get the same number. Gaps are allowed.",
        ALWAYS_ANSWERS,
    ],
    faults: &[NETWORK, CRASHES],
    passed: "Every order got its own number, and every checkout kept answering.",
    hints: [
        "Take a number, crash that checkout, restart it and take another. What happened to \
         `memory.taken`?",
        "A crash resets `memory`, but `disk` survives it. The disk is saved before the reply \
         leaves, so a number that was sent is never forgotten.",
        "Keep the count in `disk`. To write less often, reserve ten numbers with one write, count \
         through them in `memory`, and skip the rest in `on(\"start\", …)`.",
    ],
    starter: include_str!("starters/order-numbers.js"),
};

static CHARGE_ONCE: Task = Task {
    text: "A phone repeats its payment until it gets a receipt. Charge each payment once, give \
           every repeat the same receipt, and never forget a confirmed charge.",
    runs_on: "Server A",
    requests: &[("pay {key, amount}", "{receipt}"), ("total", "{total}")],
    guarantees: &[
        "Each key has one receipt of its own.",
        "The total includes every confirmed payment, and none twice.",
        "Requests get answers once the faults have stopped for 0.1\u{a0}s.",
    ],
    faults: &[
        (
            Style::Split,
            "Messages get lost, arrive late or arrive twice. A phone retries every 200\u{a0}ms.",
        ),
        (Style::Crash, "The server crashes and restarts."),
    ],
    passed: "Every payment was charged once and kept its receipt.",
    hints: [
        "Lose a reply and watch the phone retry. Which field tells the server that it has seen \
         this payment before?",
        "Remember every `key` that you have charged, not only the latest. A late repeat can arrive \
         after other payments, and after a crash.",
        "Keep an object in `disk` that maps each key to its receipt. Charge only if the key is \
         missing, and always reply with the stored receipt.",
    ],
    starter: include_str!("starters/charge-once.js"),
};

static SHIP_ONCE: Task = Task {
    text: "The shop, A, confirms orders at once, even when the warehouse, B, is out of reach. The \
           warehouse must ship every confirmed order exactly once, in the order in which the shop \
           took them. Two orders can name the same item.",
    runs_on: "A and B",
    requests: &[("order {item} at A", "{}"), ("shipped at B", "{items}")],
    guarantees: &[
        "The shipped items follow the orders, without gaps or extras.",
        "A shipped item is never forgotten.",
        "A confirmed order is shipped once the faults have stopped for 1\u{a0}s.",
        ALWAYS_ANSWERS,
    ],
    faults: &[NETWORK, CRASHES],
    passed: "Every confirmed order was shipped once, and in order.",
    hints: [
        "Split the network, place an order and repair the split. Which server still has a record \
         of that order?",
        "Keep each order in an outbox on the shop’s disk, and resend it with `every` until the \
         warehouse acknowledges it. The warehouse then has to recognize repeats.",
        "Number the orders. The warehouse ships only the number that comes next, and replies with \
         how many it has shipped. The shop removes only the orders up to that number.",
    ],
    starter: include_str!("starters/ship-once.js"),
};

static LIKE_COUNTER: Task = Task {
    text: "Three servers count the likes of a post, and each answers by itself. A count must never \
           fall or include a like twice. When the network recovers, every server must show every \
           like.",
    runs_on: "A, B and C",
    requests: &[("like", "{}"), ("count", "{count}")],
    guarantees: &[
        "A count never exceeds the number of likes.",
        "A server’s count never falls, and includes the likes that it confirmed.",
        "Every server has every confirmed like once the faults have stopped for 1\u{a0}s.",
        ALWAYS_ANSWERS,
    ],
    faults: &[NETWORK, CRASHES],
    passed: "No like was lost or counted twice, and the servers caught up.",
    hints: [
        "The message `liked` means “add one”. What happens to the count if that message is lost, \
         or arrives twice?",
        "Send your state instead of a change, and repeat it with `every`. One total is not enough, \
         because two servers that both show 1 may have different likes.",
        "Keep one count per server in `disk`, and raise only your own. When counts arrive, keep \
         the larger number in each entry. The answer is their sum.",
    ],
    starter: include_str!("starters/like-counter.js"),
};

static GOSSIP: Task = Task {
    text: "Spread each post to nine servers within two seconds, using at most eight messages per \
           post. One server may fail for good. Whatever a surviving server has, all survivors must \
           get.",
    runs_on: "A to I",
    requests: &[("post {text}", "{}"), ("read", "{texts}")],
    guarantees: &[
        "No post is invented or listed twice.",
        "Every running server has every post once the faults have stopped for 2\u{a0}s.",
        ALWAYS_ANSWERS,
        "Without faults, 30 posts in a run of 4.5\u{a0}s take at most 8 messages each.",
    ],
    faults: &[
        (
            Style::Split,
            "Messages between servers get lost, arrive up to 0.4\u{a0}s late or arrive twice, and \
             the network splits.",
        ),
        CRASHES_AND_DEATH,
    ],
    passed: "Every post reached every surviving server, within the budget.",
    hints: [
        "A post that is sent only once never reaches a server that was down. One message can carry \
         many posts, so repeating need not cost more.",
        "Use `every` to send all your posts to one other server per round. The budget allows 240 \
         messages in 4.5\u{a0}s, which is about one per server every 170\u{a0}ms.",
        "A fixed ring breaks when one server stays down. Change the partner in each round, for \
         example to the server 1, 2 and then 4 places after you.",
    ],
    starter: include_str!("starters/gossip.js"),
};

static FAILURE_DETECTOR: Task = Task {
    text: "List the servers that are down in `memory.suspects`. Notice a crash within 1.5 seconds, \
           and never accuse a server that has been running that long. There are no requests, \
           because the lab watches that list.",
    runs_on: "A, B and C",
    requests: &[],
    guarantees: &[
        "No suspect has been running for the last 1.5\u{a0}s, or since the run began.",
        "A server that has run for 1.5\u{a0}s suspects every server that has been down as long.",
    ],
    faults: &[
        (
            Style::Split,
            "Messages arrive up to 300\u{a0}ms late or arrive twice, and two in a row can be lost.",
        ),
        CRASHES_AND_DEATH,
        CLOCKS,
    ],
    passed: "Every crash was noticed in time, and no healthy server was suspected.",
    hints: [
        "How long can a healthy server stay silent if two heartbeats in a row are lost, and the \
         third is 300\u{a0}ms late?",
        "Note the time at which you last heard from each server. Use your own `now()`, because the \
         sender’s clock can show a different time.",
        "Choose a timeout above three heartbeat intervals plus 300\u{a0}ms. A last heartbeat can \
         also be 300\u{a0}ms late, so stay within 1.1\u{a0}s. Rebuild the list often, so that a \
         restarted server leaves it.",
    ],
    starter: include_str!("starters/failure-detector.js"),
};

static OWN_WRITES: Task = Task {
    text: "Customers save an address at the leader, A, and load it from any server. Nobody may see \
           an older address than one they saved or saw. The address is `null` at first. If a reply \
           has a `token`, the customer sends it with each later request.",
    runs_on: "A, B and C",
    requests: &[("save {address, token} at A", "{token}"), ("load {token}", "{address, token}")],
    guarantees: &[
        "No customer goes back to an older address, or sees an invented one.",
        "Requests get up-to-date answers once the faults have stopped for 1\u{a0}s.",
        "Without faults, a typical load takes 20\u{a0}ms, so followers answer by themselves.",
    ],
    faults: &[NETWORK, CRASHES, CLOCKS],
    passed: "No customer went back to an older address, and the followers caught up.",
    hints: [
        "Cut off a follower, save an address and load it there. How could the follower know that \
         it is behind this customer?",
        "Give each address a version, and return it as the `token` of every reply, also of a load. \
         A follower that is behind the token must not answer from its own copy.",
        "Forward such a request to A, which can `reply` to it directly. Let A repeat its copy with \
         `every`, and let followers accept only higher versions.",
    ],
    starter: include_str!("starters/own-writes.js"),
};

static FENCED_LEASE: Task = Task {
    text: "Workers A and B add prices to a history in a store, by reading it and writing it back. \
           No price may be lost or added twice, even when a worker freezes or fails for good. C \
           can coordinate them, but cannot reach `\"store\"`. The store answers `refused` if a \
           `token` is below the highest that it has seen. The token is optional, and answers \
           repeat the `id`.",
    runs_on: "A, B and C",
    requests: &[
        ("record {price} at A or B", "{}"),
        ("get {token} to the store", "{prices}"),
        ("put {token, prices} to the store", "{}"),
    ],
    guarantees: &[
        "The history only grows, and has no price twice.",
        "The history holds every confirmed price.",
        "Once the faults have stopped for 1\u{a0}s, a request succeeds if at most one other is \
         within 1\u{a0}s of it.",
    ],
    faults: &[
        (
            Style::Split,
            "Messages between servers get lost, arrive up to 3\u{a0}s late or arrive twice, and \
             the network splits.",
        ),
        (Style::Crash, "Servers crash and restart, and one worker may fail for good."),
        (Style::Pause, "Servers pause, and their clocks drift."),
    ],
    passed: "The history kept every confirmed price, and the workers kept going.",
    hints: [
        "Crash a worker while it holds the lock. The lock has to expire, but what can a worker \
         that was only paused still do afterward?",
        "Let C count its grants on `disk`, and give each lease the next number as its token. The \
         store then rejects a worker whose lease has passed on.",
        "Send the token with `get` as well as `put`, so that no old write can land after the new \
         read. Use each token for one attempt, match answers by `id`, and repeat `acquire` until \
         it is granted.",
    ],
    starter: include_str!("starters/fenced-lease.js"),
};

static REGISTER: Task = Task {
    text: "Three clinics keep a patient’s allergy record, which is `null` at first. Reads and \
           writes at any clinic must behave as if there were one copy. Keep working when one \
           clinic fails for good.",
    runs_on: "A, B and C",
    requests: &[("write {value}", "{}"), ("read", "{value}")],
    guarantees: &[
        "Each request takes effect at one moment between its start and its answer \
         (linearizability).",
        "Requests get answers once the faults have stopped for 0.5\u{a0}s.",
    ],
    faults: &[
        NETWORK,
        (Style::Crash, "Clinics crash and restart, and one may fail for good."),
        (Style::Pause, "The clinics’ clocks show different times."),
    ],
    passed: "The clinics acted like one copy and kept answering.",
    hints: [
        "Any clinic can fail, so each needs a copy. If every write and every read waits for two of \
         the three, how many clinics do they share?",
        "A write first asks a majority for the highest version, and then stores a higher one on a \
         majority. Break ties by the writer’s name, never reuse a version, and let a clinic keep \
         only the newer copy.",
        "A read can see a value that only one clinic has, and the next read can miss it. Before a \
         read answers, store what it saw on a majority. Count each clinic’s answer once per \
         request and round.",
    ],
    starter: include_str!("starters/register.js"),
};

static TRANSFER: Task = Task {
    text: "The coordinator, C, moves money between banks A and B, which start with $105 each. \
           Nobody may see half a transfer, and no balance may go below zero. You may `refuse` a \
           request that cannot be served now. A bank with no transfer in progress must show its \
           balance without help.",
    runs_on: "A, B and C",
    requests: &[("transfer {payer, payee, amount} at C", "{}"), ("balance at A or B", "{balance}")],
    guarantees: &[
        "A transfer takes effect at both banks at one moment, or not at all.",
        "No balance goes below zero.",
        "Once the faults have stopped for 1\u{a0}s, a balance or a transfer of $1 succeeds if no \
         other request is within 250\u{a0}ms.",
        "After the last transfer and 1\u{a0}s without faults, the banks answer even without C.",
    ],
    faults: &[
        NETWORK,
        (Style::Crash, "Servers crash and restart, and at the end C may fail for good."),
    ],
    passed: "Every transfer happened at both banks or at neither.",
    hints: [
        "Crash a bank after it has voted yes. What does it know about the transfer when it \
         restarts, and what has C told the customer?",
        "A vote and a decision are promises, so both belong on `disk`. Number the transfers, so \
         that a late or repeated message cannot affect another one.",
        "A bank that has voted yes may neither give up nor show its balance. It asks C with \
         `every` until it learns the outcome. C aborts after a timeout, and answers “abort” for a \
         finished transfer that it has not recorded as committed.",
    ],
    starter: include_str!("starters/transfer.js"),
};

static ELECTION: Task = Task {
    text: "Three controllers choose a leader for a factory machine. A term must never have two \
           leaders. When the leader fails, the others must agree on a new one within two seconds \
           and keep it. There are no requests, because the lab watches `disk.term` and \
           `memory.leader`.",
    runs_on: "A, B and C",
    requests: &[],
    guarantees: &[
        "All controllers name the same leader for a term, or `null`.",
        "A controller’s term never falls.",
        "Once the faults have stopped for 2\u{a0}s, all have named one running leader for \
         0.5\u{a0}s.",
    ],
    faults: &[NETWORK, CONTROLLER_CRASHES, CONTROLLER_PAUSES],
    passed: "No term had two leaders, and a failed leader was replaced.",
    hints: [
        "Crash A. How can the others notice, and what keeps both of them from taking over at the \
         same time?",
        "After a random silence, such as `after([250, 450], \"timeout\")`, start a new term and \
         ask for votes. Each controller votes once per term and keeps that vote on `disk`. Two \
         votes make a leader.",
        "Put the term into every message. On a higher term, adopt it and clear your leader and \
         your vote. Ignore votes and heartbeats from a lower term.",
    ],
    starter: include_str!("starters/election.js"),
};

static REPLICATED_LOG: Task = Task {
    text: "Three controllers agree on the order of a machine’s steps. Answer each new step with \
           the log up to that step. No two answers may disagree. Keep working when one controller \
           fails for good. Every entry is unique, and you may `refuse` one while there is no \
           leader.",
    runs_on: "A, B and C",
    requests: &[("append {entry}", "{log}")],
    guarantees: &[
        "Of any two answers, one begins with the other.",
        "An answer ends with its entry, and has no repeated, refused or invented one.",
        "From 1.5\u{a0}s after the start or the last fault, a request succeeds if no other is \
         within 250\u{a0}ms.",
    ],
    faults: &[NETWORK, CONTROLLER_CRASHES, CONTROLLER_PAUSES],
    passed: "All answers agreed on one order, and the log kept growing.",
    hints: [
        "Start from your leader election, and forward each request to the leader. When is an entry \
         safe, even if the leader fails right afterward?",
        "Store each entry with its term. The leader may send its whole log, and answers once a \
         majority has an entry of its own term. A forwarded request can arrive twice.",
        "Vote only for a candidate whose log is at least as new as yours: compare the last terms, \
         then the lengths. A late, shorter copy from the leader must not remove entries.",
    ],
    starter: include_str!("starters/replicated-log.js"),
};
