//! Tells apart the two ways in which a rule of the algorithm can be off: disabled or optional.
//!
//! A *disabled* rule is one that the user has switched off. An *optional* rule is off by default.
//! It stays hidden until the user switches it on or clicks "Show optional rules" (see `mod.rs`).

use lesson::algorithm::Line;
use session::Session;

/// Returns the lines that are switched off. A rule that is off by default is included only if the
/// link's `off` parameter names it.
pub fn disabled_lines(session: &Session) -> Vec<&Line> {
    let lines = session.trace.algorithm.lines();
    lines.filter(|line| !session.inspector().is_on(line) && !is_optional(session, line)).collect()
}

/// Returns the lines of the rules that the link switches off, by `off` or by another setting.
pub fn rules_off(session: &Session) -> Vec<&Line> {
    let mut lines = disabled_lines(session);
    lines.retain(|line| is_explicitly_off(session, line) || off_setting(session, line).is_some());
    lines
}

/// Returns the name of the link's setting that can switch a line off, such as `read_repair`.
pub fn off_setting(session: &Session, line: &Line) -> Option<&'static str> {
    let (name, _) = line.rule?.off?;
    session.link.param(name).map(|_| name)
}

/// Whether a line is off by default and not explicitly switched off.
pub(super) fn is_optional(session: &Session, line: &Line) -> bool {
    line.rule.is_some_and(|rule| rule.enabling_setting.is_some())
        && !is_explicitly_off(session, line)
}

/// Whether the link's `off` parameter names the line.
pub fn is_explicitly_off(session: &Session, line: &Line) -> bool {
    session.link.param("off").unwrap_or_default().split('~').any(|name| name == line.id)
}

/// Whether a line is an optional rule that is not switched on.
pub(super) fn is_hidden(session: &Session, line: &Line) -> bool {
    !session.inspector().is_on(line) && is_optional(session, line)
}
