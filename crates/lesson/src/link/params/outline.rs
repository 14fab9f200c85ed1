//! The metadata of a story that link parsing needs: the main settings, which the page
//! shows above the scene, and the number of chapters. A link may call a main setting by any words
//! of its labels, as in `read` for "R read quorum".

use super::Params;
use super::value_names::ValueNames;
use crate::kit::words::english_list;
use crate::link::spelling::comparison_key;

/// Shorter words of a label, such as "on" and "at", name nothing.
const NAME_MIN: usize = 4;

/// The outline of a pattern's story. It is empty for a pattern without one.
#[derive(Copy, Clone, Debug, Default)]
pub(crate) struct Outline {
    /// The names of the main settings, with their labels above the scene.
    pub main_setting_labels: &'static [(&'static str, &'static str)],
    pub chapter_count: usize,
}

impl Outline {
    /// Returns the clause that lists the main settings at the end of a complaint.
    pub(super) fn list_of_settings(self) -> String {
        if self.main_setting_labels.is_empty() {
            return String::new();
        }
        let names: Vec<&str> = self.main_setting_labels.iter().map(|(name, _)| *name).collect();
        format!("; its main settings are {}", english_list(&names))
    }

    /// Says why `chapter=text` has not opened a chapter.
    pub(super) fn chapter_problem(self, text: &str) -> String {
        if text.trim().parse().is_ok_and(|number| (1..=self.chapter_count).contains(&number)) {
            "only the story has chapters, so it is ignored".to_string()
        } else {
            format!("this story has chapters 1 to {}, so it is ignored", self.chapter_count)
        }
    }
}

impl Params {
    pub(crate) fn with_outline(mut self, outline: Outline, value_names: ValueNames) -> Params {
        self.0.iter_mut().for_each(|param| param.value_names = value_names);
        Params(self.0, self.1, outline)
    }

    /// Returns the name of the only main setting that has the folded `words` in a label.
    pub(super) fn main_setting(&self, words: &str) -> Option<&'static str> {
        let is_meant = |(name, label): &&(&str, &str)| {
            has_words(label, words) || self.get(name).is_some_and(|it| has_words(it.label, words))
        };
        let mut meant = self.2.main_setting_labels.iter().filter(is_meant);
        let (name, _) = meant.next()?;
        (words.len() >= NAME_MIN && meant.next().is_none()).then_some(name)
    }
}

/// Whether consecutive words of `label` spell the folded `words`, in the singular or the plural.
fn has_words(label: &str, words: &str) -> bool {
    let mut phrases: Vec<String> = Vec::new();
    for word in label.split(' ') {
        phrases.push(String::new());
        for phrase in &mut phrases {
            phrase.push_str(&comparison_key(word));
            if phrase.trim_end_matches('s') == words.trim_end_matches('s') {
                return true;
            }
        }
    }
    false
}
