//! The command that the server accepts.

use lesson::CommandSpec;

pub const PUBLISH: &str = "publish";

pub fn specs() -> Vec<CommandSpec> {
    vec![CommandSpec { verb: PUBLISH, label: "Publish", to: "server", args: &[] }]
}
