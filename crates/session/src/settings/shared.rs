//! The settings that the runs of a measurement have in common, for a file that is read alone.

use crate::SettingsView;
use lesson::link::Link;
use lesson::{Group, Param, Values};

impl SettingsView<'_> {
    /// Returns a sentence with each setting that has the same value wherever it applies in `links`,
    /// or `""` if there is none. It leaves out the seed, and the settings named in `except`.
    pub fn shared_settings(self, links: &[Link], except: &[&str]) -> String {
        let declared = self.declared();
        let all: Vec<Values> =
            links.iter().map(|it| declared.params.resolve(&it.params).0).collect();
        let text = |param: &Param| {
            let mut applying = all.iter().filter(|values| param.applies(values));
            let first = applying.next()?;
            let value = first.get(param.name);
            let is_unbroken = param.group == Group::Mistake && value == param.default_for(first);
            let is_shared = applying.all(|values| values.get(param.name) == value);
            let (label, name) = (declared.setting_label(param), declared.value_name(param, value));
            (is_shared && !is_unbroken).then(|| format!("{label} = {name}"))
        };
        let is_told =
            |it: &&Param| !["seed", "workload"].iter().chain(except).any(|n| *n == it.name);
        let texts: Vec<String> = declared.params.iter().filter(is_told).filter_map(text).collect();
        if texts.is_empty() { String::new() } else { format!("Settings: {}.", texts.join(" · ")) }
    }
}
