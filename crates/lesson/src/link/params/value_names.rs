//! The names under which menus show the options of a setting. A link accepts them as values too.

use super::{Kind, Param, Value};
use crate::link::spelling::find_equivalent;

/// Pairs of a value in a link, or of `setting=value`, and its display name.
pub(crate) type ValueNames = &'static [(&'static str, &'static str)];

/// The display names of options that most patterns have.
const COMMON: ValueNames = &[
    ("latency=constant", "not at all"),
    ("latency=uniform", "a little (uniform)"),
    ("latency=exponential", "a lot (exponential)"),
];

impl Param {
    /// Sets further names that a link may use for options, each after the option's keyword.
    pub fn aliases(self, aliases: &'static [(&'static str, &'static str)]) -> Param {
        Param { aliases, ..self }
    }

    /// Returns the name under which `value` is shown, given a pattern's `own` names. A name for
    /// this setting outranks one for any.
    pub fn value_name(&self, own: &[(&str, &str)], value: Value) -> String {
        let text = self.text(value);
        let find = |key: &str| own.iter().chain(COMMON).find(|(typed, _)| *typed == key);
        let name = find(&format!("{}={text}", self.name)).or_else(|| find(&text));
        name.map_or(text, |(_, name)| name.to_string())
    }

    /// Returns the keyword of the only option that has `text` as its name. Of a name such as
    /// "snapshot (repeatable read)", either half is enough.
    pub(super) fn option_named(&self, text: &str) -> Option<&'static str> {
        let Kind::Choice(options) = self.kind else { return None };
        let is_named = |word: &&'static str| {
            let shown = self.value_name(self.value_names, Value::Choice(word));
            let aliases = self.aliases.iter().filter(|(it, _)| it == word).map(|(_, name)| *name);
            let mut names = shown.split('(').chain([shown.as_str()]).chain(aliases);
            names.any(|name| find_equivalent(text, [name]).is_some())
        };
        let mut named = options.iter().map(|(word, _)| *word).filter(is_named);
        named.next().filter(|_| named.next().is_none())
    }
}
