//! The help for the names that the learner's code can use. It also feeds the editor's completions.

/// The help for one name of the API.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ApiEntry {
    /// The global name.
    pub name: &'static str,
    /// The name with its parameters.
    pub signature: &'static str,
    /// A summary of a few words.
    pub summary: &'static str,
    /// The full description, which begins with the definition and is shown without the summary.
    pub details: &'static str,
    /// A line of code that uses it.
    pub example: &'static str,
}

/// Number of entries at the start of [`API`] that the short list shows.
pub const BASIC_API_COUNT: usize = 6;

/// Every name of the API, the most important first.
pub static API: [ApiEntry; 15] = [
    ApiEntry {
        name: "disk",
        signature: "disk",
        summary: "Data that survives a crash",
        details: "An object for data that survives a crash. It is saved as a whole when a handler \
                  ends, before the handler’s messages leave. The top level only gives its first \
                  value, so `disk.total = 0` there does not erase it on a restart. It holds plain \
                  data: objects, arrays, strings, finite numbers, booleans and `null`.",
        example: "disk = { total: 0 };",
    },
    ApiEntry {
        name: "memory",
        signature: "memory",
        summary: "Data that a crash resets",
        details: "An object for data that a crash resets to the value from the top level of your \
                  code. Only `disk` and `memory` last from one handler to the next.",
        example: "memory = { waiting: [] };",
    },
    ApiEntry {
        name: "on",
        signature: "on(type, handler)",
        summary: "Handles a request or a message",
        details: "Registers the handler for requests, messages and timers of one type. Call it at \
                  the top level. The handler gets the message’s fields, with `type` and `from`, \
                  which is the sender’s name. A client’s request also has an `id`, by which the \
                  client recognizes its answer. The type `\"start\"` runs at each start and \
                  restart.",
        example: "on(\"ping\", (msg) => reply(msg));",
    },
    ApiEntry {
        name: "reply",
        signature: "reply(msg, fields)",
        summary: "Answers `x` with `x_ok`",
        details: "Answers a message of the type `x` with the type `x_ok`. The answer goes to \
                  `msg.from`, and repeats `msg.id` if there is one. Messages between servers have \
                  an `id` only if you send one, which lets you match answers to them. You can \
                  store a request and answer it later. A handler’s return value is not sent.",
        example: "reply(msg, { total: disk.total });",
    },
    ApiEntry {
        name: "send",
        signature: "send(to, type, fields)",
        summary: "Sends to one server, or a list",
        details: "Sends a message to one server or to a list, which may include this server. It \
                  takes 10\u{a0}ms unless a fault hits it, and the receiver needs a handler for \
                  the type. The fields `from` and `type` are always replaced. To forward a \
                  request, wrap it as `{ request: msg }`, and the receiver can answer the client \
                  with `reply(msg.request, fields)`.",
        example: "send(peers, \"copy\", { value: disk.value });",
    },
    ApiEntry {
        name: "every",
        signature: "every(ms, handler)",
        summary: "Repeats while the server runs",
        details: "Runs the handler every `ms` milliseconds while the server runs, first `ms` \
                  after each start. Call it at the top level, with a whole number from 1 to \
                  3,600,000.",
        example: "every(100, () => send(peers, \"beat\"));",
    },
    ApiEntry {
        name: "refuse",
        signature: "refuse(msg)",
        summary: "Declines, with no effect",
        details: "Declines a request. It answers like `reply`, but with the type `refused`, which \
                  promises that the request has no effect, now or later.",
        example: "if (memory.busy) return refuse(msg);",
    },
    ApiEntry {
        name: "after",
        signature: "after(ms, name)",
        summary: "Sets or replaces a timer",
        details: "Sets a timer that runs the handler from `on(name, …)` once, after `ms` \
                  milliseconds: a whole number from 1 to 3,600,000. A range such as `[150, 300]` \
                  is a random wait. Setting the timer again replaces it, and a crash cancels it.",
        example: "after([150, 300], \"timeout\");",
    },
    ApiEntry {
        name: "cancel",
        signature: "cancel(name)",
        summary: "Cancels a timer",
        details: "Cancels the timer that `after` set under this name. Nothing happens if it is \
                  not set.",
        example: "cancel(\"timeout\");",
    },
    ApiEntry {
        name: "me",
        signature: "me",
        summary: "This server’s name",
        details: "This server’s name, such as `\"A\"`. Every server runs the same code, so use it \
                  to give servers different roles.",
        example: "if (me === \"A\") send(peers, \"beat\");",
    },
    ApiEntry {
        name: "nodes",
        signature: "nodes",
        summary: "The names of all servers",
        details: "The names of all servers, such as `[\"A\", \"B\", \"C\"]`. The list is the same \
                  on every server, and cannot be changed.",
        example: "const position = nodes.indexOf(me);",
    },
    ApiEntry {
        name: "peers",
        signature: "peers",
        summary: "The names of the other servers",
        details: "The names of the other servers, which is `nodes` without `me`. The list cannot \
                  be changed.",
        example: "send(peers, \"hello\");",
    },
    ApiEntry {
        name: "now",
        signature: "now()",
        summary: "This server’s clock, in ms",
        details: "Returns this server’s clock, in whole milliseconds. The clocks of two servers \
                  can differ if the challenge lists wrong clocks among its faults.",
        example: "memory.heardAt = now();",
    },
    ApiEntry {
        name: "random",
        signature: "random(n)",
        summary: "A whole number from 0 to n − 1",
        details: "Returns a random whole number from 0 to `n` − 1, where `n` is a whole number of \
                  at least 1. The numbers come from the run’s seed, so the same run draws the \
                  same numbers.",
        example: "const peer = peers[random(peers.length)];",
    },
    ApiEntry {
        name: "log",
        signature: "log(...values)",
        summary: "Shows values, for debugging",
        details: "Shows the values with the running handler, even if that handler then fails. \
                  Each line is cut after 500 characters, and the top level logs nothing. \
                  `console.log`, `console.error` and the like do the same.",
        example: "log(\"got\", msg);",
    },
];
