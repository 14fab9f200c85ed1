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
    /// The full description.
    pub details: &'static str,
    /// A line of code that uses it.
    pub example: &'static str,
}

/// Number of entries at the start of [`API`] that the short list shows.
pub const API_BASICS: usize = 6;

/// Every name of the API, the most important first.
pub static API: [ApiEntry; 15] = [
    ApiEntry {
        name: "disk",
        signature: "disk",
        summary: "Data that survives a crash",
        details: "It is saved as a whole when a handler ends, before the handler’s messages leave. \
                  It holds plain data: objects, arrays, strings, numbers, booleans and `null`.",
        example: "disk = { total: 0 };",
    },
    ApiEntry {
        name: "memory",
        signature: "memory",
        summary: "Data that a crash resets",
        details: "A restart gives it the value from the top of your code again. Only `disk` and \
                  `memory` last from one handler to the next.",
        example: "memory = { waiting: [] };",
    },
    ApiEntry {
        name: "on",
        signature: "on(type, handler)",
        summary: "Handles a request or a message",
        details: "The handler gets the message’s fields, with `type` and `from`. It also handles \
                  the timer of that name. The type `\"start\"` runs at each start and restart.",
        example: "on(\"ping\", (msg) => reply(msg));",
    },
    ApiEntry {
        name: "reply",
        signature: "reply(msg, fields)",
        summary: "Answers `x` with `x_ok`",
        details: "The answer goes to `msg.from` and repeats `msg.id`. A request is plain data, so \
                  you can store or forward it, and any server can answer it later.",
        example: "reply(msg, { total: disk.total });",
    },
    ApiEntry {
        name: "send",
        signature: "send(to, type, fields)",
        summary: "Sends to one server, or a list",
        details: "A message takes 10\u{a0}ms unless a fault hits it. A server can send to itself, \
                  and the receiver needs a handler for the type.",
        example: "send(peers, \"copy\", { value: disk.value });",
    },
    ApiEntry {
        name: "every",
        signature: "every(ms, handler)",
        summary: "Repeats while the server runs",
        details: "Call it at the top level. The handler first runs `ms` after each start.",
        example: "every(100, () => send(peers, \"beat\"));",
    },
    ApiEntry {
        name: "refuse",
        signature: "refuse(msg)",
        summary: "Declines, with no effect",
        details: "It answers with the type `refused`, which promises that the request has no \
                  effect, now or later.",
        example: "if (memory.busy) return refuse(msg);",
    },
    ApiEntry {
        name: "after",
        signature: "after(ms, name)",
        summary: "Sets or replaces a timer",
        details: "The handler from `on(name, …)` runs once, after `ms`. A range such as \
                  `[150, 300]` is a random wait. A crash cancels the timer.",
        example: "after([150, 300], \"timeout\");",
    },
    ApiEntry {
        name: "cancel",
        signature: "cancel(name)",
        summary: "Cancels a timer",
        details: "Nothing happens if the timer is not set.",
        example: "cancel(\"timeout\");",
    },
    ApiEntry {
        name: "me",
        signature: "me",
        summary: "This server’s name",
        details: "Every server runs the same code, so use it to give servers different roles.",
        example: "if (me === \"A\") send(peers, \"beat\");",
    },
    ApiEntry {
        name: "nodes",
        signature: "nodes",
        summary: "The names of all servers",
        details: "The list is the same on every server, such as `[\"A\", \"B\", \"C\"]`.",
        example: "const position = nodes.indexOf(me);",
    },
    ApiEntry {
        name: "peers",
        signature: "peers",
        summary: "The names of the other servers",
        details: "It is `nodes` without `me`.",
        example: "send(peers, \"hello\");",
    },
    ApiEntry {
        name: "now",
        signature: "now()",
        summary: "This server’s clock, in ms",
        details: "The clocks of two servers can differ if the challenge lists wrong clocks among \
                  its faults.",
        example: "memory.heardAt = now();",
    },
    ApiEntry {
        name: "random",
        signature: "random(n)",
        summary: "A whole number from 0 to n − 1",
        details: "The numbers come from the run’s seed, so the same run draws the same numbers.",
        example: "const peer = peers[random(peers.length)];",
    },
    ApiEntry {
        name: "log",
        signature: "log(...values)",
        summary: "Adds a note to the step",
        details: "`console.log` does the same.",
        example: "log(\"got\", msg);",
    },
];
