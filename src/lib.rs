//! patternscope: a browser lab in which people learn distributed design patterns by running them.
//!
//! **The link is the whole input; everything else is derived.**
//!
//! ```text
//! link text ─parse─▶ Link ─catalog─▶ dyn AnyLesson ─run─▶ Trace ─view─▶ Scene ─▶ page
//!     ▲                                                                            │
//!     └── Link::to_string ◀── Session::update(action) ◀── Action (a click, a key) ◀┘
//! ```
//!
//! A pattern runs in five lines:
//!
//! ```
//! use patternscope::lesson::Link;
//!
//! let link = Link::parse("#/quorum?r=1&w=1&do=12ms.crash.E");
//! let catalog = patternscope::patterns::catalog();
//! let trace = catalog.get(&link.pattern).expect("a pattern of this name").run(&link);
//! assert!(trace.records.iter().any(|record| record.text == "Clinic E crashes."));
//! ```
//!
//! # Code map
//!
//! - [`sim`], the kernel: [`Protocol`](sim::Protocol) is the contract, [`World`](sim::World) what
//!   one event does to a cluster, [`Simulation`](sim::Simulation) the earliest event next,
//!   [`Checker`](sim::Checker) every event next, [`VectorClock`](sim::VectorClock) what is known of
//!   everybody, [`linearizable`](sim::linearizable) the judge of
//!   recorded histories.
//! - [`lesson`]: what a pattern declares ([`Lesson`](lesson::Lesson): parameters, script, beats,
//!   cards, metrics) and the one place where its types are forgotten (the recorder, which leaves a
//!   [`Trace`](lesson::Trace)). [`Link`](lesson::Link) is text and never fails. A trace leaves as
//!   a [`document`](lesson::document), for [`mermaid`](lesson::mermaid) or
//!   [`shiviz`](lesson::shiviz).
//! - [`lesson::phrase`]: the words for what has an id, and [`lesson::text`] the sentences that all
//!   patterns share. What only one pattern says is in its `text.rs`.
//! - [`patterns`]: one folder per pattern, what they share (`kit`), and the catalog. The relational
//!   engine of federated queries can be used by itself: [`plan`](patterns::federated_query::plan)
//!   begins with ten lines that ask a question of a table.
//! - [`view`]: a trace and a cursor become shapes, and shapes a file ([`view::svg()`]) that looks
//!   as in the page, because both are dressed by `static/drawing.css`. No pattern, no browser.
//! - [`lesson::algorithm`]: the listing beside a run. The engine asks for a line by its name, which
//!   lights it, and is told whether the learner has switched it off ([`sim::lines`]).
//! - [`lesson::exercise`]: goals and budgets, and whether somebody has reached the one within the
//!   other; marking hand-ins, looking for solutions, and proving that fewer are not enough.
//! - [`lesson::check`]: what a pattern has proved of it; a path of the checker becomes a link.
//! - [`session::variants`] and [`session::survey`]: one experiment under other choices, and with
//!   other luck.
//! - [`session::jobs`]: what takes long, as orders and news in text. Workers take them, each this
//!   same program without a page (`page/src/workers`, `static/worker.js`); natively, threads do.
//! - [`lesson::chart`]: what has a value at every moment, sampled from the state of the run;
//!   [`view::chart`](mod@view::chart) draws it under the diagram.
//! - [`lesson::sweep`]: what a pattern measures over the values of a parameter, beside theory; a
//!   survey that is declared.
//! - [`lesson::tree`]: what is worked out from what, such as the plan of a query, beside the stage.
//! - [`lesson::cut`] judges cuts, and `lesson/order.rs` tells what could have known of what.
//! - [`session`]: what the learner is doing; a value and the actions that turn it into the next.
//! - [`logs`]: the log of another system as a run, for the same diagram: ShiViz logs, tables, and
//!   documents of this lab.
//! - [`session::tour`]: where the story stops, what is told there, and how far one can see.
//! - `page/`: a crate of its own, the only one that knows a browser. It has a folder for every
//!   region of the page: `story`, `stage`, `diagram`, `algorithm`, `panels`, `present`.
//! - `static/`: what is there before the program (`boot.js`: colours, loading, failures) and beside
//!   it (`worker.js`; `offline.js` and `service-worker.js` only in a release page, put there by
//!   `cargo xtask seal`).
//! - `xtask/split` takes the program of a release page apart, so that a pattern is loaded when it
//!   is opened, and its checks when something is proved. The points where it does are the lines of
//!   the catalog ([`patterns`]), `page/src/later.rs`, `page/src/workers` and `page/src/logs`;
//!   who shows a link waits for its pattern (`page/src/arrival.rs`), and everything else finds it
//!   there, with its exercises.
//! - `native`: the same runs in a terminal; it exists only outside wasm32.
//!
//! # Invariants
//!
//! - The same link gives the same trace, byte for byte, natively and in every browser: integers in
//!   state, `libm` for every transcendental, a random stream for every message, no wall clock.
//! - An intervention at time t changes nothing before t.
//! - Seeking to an event gives exactly the cluster the run had there.
//! - A link never fails: what cannot be used becomes a complaint beside the default that was used,
//!   and nothing that was typed is lost.
//! - Work is bounded: events, messages, interventions, states. A bound that is reached is told.
//! - `tests/tidy.rs` enforces who may use what.
//!
//! # The JSON document
//!
//! `patternscope --json '<link>'` prints one document; fields are only ever added. Times are in
//! microseconds of simulated time, indexes count from 0.
//!
//! - `link`: the link, as it would be written.
//! - `complaints`: `{part, why}` for what could not be used.
//! - `cast`: `{code, name, kind}` for who is on stage, in order of ids.
//! - `events`: `{index, time_us, node, kind, text, notes, facts, cause, before, message, sent,
//!   clock, lines}`.
//!   `node` is a code or null; `kind` is start, deliver, lost, timer, forced, command, fault or
//!   fate; `facts` are what its notes say, by short words that never change, where the pattern has
//!   them; `cause` is the event without which it would not be, `before` the one before it at the
//!   same node (of what concerns no single node, the one before); `message` and `sent` are indexes
//!   into `messages`; `clock` is the node's logical clock after it, a count by code, null where the
//!   pattern has none or no step was made; `lines` are the lines of the algorithm that it ran, by
//!   the names that `--algorithm` shows.
//! - `messages`: `{from, to, ordinal, label, sent_by, sent_us, arrived_by, lost_by, lost_why,
//!   copy_of, look}`; the `_by` fields are events; `look` is request, answer or question. `routine`
//!   is there for what carries no news, `held_us` for what a person held, and `due_us` for what was
//!   still on its way at the end.
//! - `stretches`: `{what, from, to}` for when a `node` was down or paused, or its clock or disk not
//!   as usual, and for when `links` were cut, each a pair of codes; `from` and `to` are events.
//! - `lasted`: `{node, what, strands, from, to}` for what lasted at a node, such as being in doubt;
//!   `strands` is there when several things stood side by side; `from`
//!   and `to` are events, `to` is null when the run ended first; `until_us` is there for what ends
//!   by the clock of its node, and is the true time at which it does.
//! - `cards`: everybody's card at the end, `{badge, badge_tone, line, cells, tone, rows}`, in order
//!   of ids, with a `picture` where the stage draws one: `{kind, note, is_blank}`. A cell is
//!   `{label, value, about, keep, tone}`, a row `{name, value, cells, keep, tone}`; `keep` is
//!   durable or volatile; `tone` is plain, active, good, warn or bad.
//!   A cell may have a `group`, the term of a log's entry; a card or a row `marks`, who has come
//!   how far in its cells: `{name, whose, value, at}`, where `at` counts cells from 1.
//! - `captions`: `{id, title, text, event}` for the story; `event` is null for what did not happen.
//!   An `id` is a short word that never changes; parts have none in some patterns yet.
//! - `properties`: `{id, name, title, when, promised, why_not, verdict, event, why}`. `name` is the
//!   sentence by which the first version called it, `title` that of today. `when` is always,
//!   sometimes or finally; `verdict` is holds, broken, reached, never reached or not judged.
//! - `costs`: `{messages, lost, bytes, forced_writes, operations, message_delays}`.
//! - `metrics`: by name, null where a run has none; units are in the names.
//! - `end`: why the run ended.
//! - `digest`: what a shared link carries in `run=`.
//! - `logged`, only where the page has saved somebody's own log: `{line, when, fields}` for every
//!   event, as that log has them.
//!
//! `--mermaid`, `--shiviz` and `--svg` print the same run for other programs and for people, and
//! `--seeds A..B` prints a line for every seed: `{seed, metrics, properties, events, digest}`.

#[cfg(test)]
extern crate self as patternscope;

pub mod guide;
pub mod lesson;
pub mod logs;
#[cfg(not(target_arch = "wasm32"))]
pub mod native;
pub mod patterns;
pub mod session;
pub mod sim;
pub mod view;
