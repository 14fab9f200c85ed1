//! Carries a chapter over to other values of the settings above the scene. Adapts its script, keeps
//! those of its texts that are still true, and colors the names in the other texts.

use super::Session;
use crate::draw::Color;
use crate::lesson::setting_change::Applied;
use crate::lesson::storyboard::{Part, Storyboard};
use crate::link::Link;
use crate::sim::time::NodeId;

/// A piece of a story's text.
#[doc(hidden)]
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Passage<'t> {
    pub text: &'t str,
    /// The color of the item in the scene that the text names, if it names one.
    pub color: Option<Color>,
    /// The node that the text names, if any.
    pub node: Option<NodeId>,
}

impl Session {
    /// Gives `applied`, which resulted from the story `old`, the script that its chapter needs
    /// under the new settings. A script that the reader has edited stays as it is.
    pub(super) fn adapt_chapter_script(
        &self,
        old: &Link,
        chapter: Option<usize>,
        applied: &mut Applied,
    ) {
        let Some((lesson, storyboard)) = self.lesson.zip(self.storyboard) else { return };
        let scripted = |index: usize, link: &Link| {
            let values = self.declared.params.resolve(&link.params).0;
            let scripts = |index: usize| lesson.chapter_script(index, &values);
            let mut script = storyboard.scripted_link(&link.pattern, index, &scripts);
            if let Some(scope) = lesson.scope(&values) {
                scope.retain_valid(&mut script);
            }
            (script.acts, script.skips)
        };
        let has_script = |index: &usize| {
            let (acts, skips) = scripted(*index, old);
            acts == old.acts && skips == old.skips
        };
        if let Some(index) = chapter.filter(has_script).or_else(|| self.chapter_behind(old)) {
            (applied.link.acts, applied.link.skips) = scripted(index, &applied.link);
            (applied.removed, applied.adapted) = (Vec::new(), 0);
        }
    }

    /// Returns the chapter from which `link` differs only in settings above the scene.
    pub(super) fn chapter_behind(&self, link: &Link) -> Option<usize> {
        let (lesson, values) = (self.lesson?, self.declared.params.resolve(&link.params).0);
        self.storyboard?.chapters_behind(link, &|it| lesson.chapter_script(it, &values)).pop()
    }

    /// Splits the text of a story part into plain passages and colored names.
    #[doc(hidden)]
    pub fn passages<'t>(&self, text: &'t str) -> Vec<Passage<'t>> {
        let Some(storyboard) = self.storyboard else { return vec![plain(text)] };
        let mut parts = storyboard.chapters.iter().flat_map(|chapter| chapter.parts);
        let Some(part) = parts.find(|part| has_text(part, text)) else {
            return with_names(text, &self.names(storyboard));
        };
        let passage = |(text, is_marked): (&'static str, bool)| {
            let word = storyboard.word(text).filter(|_| is_marked);
            let node = word.and_then(|word| self.trace.node(word.node));
            Passage { text, color: word.map(|word| word.color), node }
        };
        part.pieces().map(passage).collect()
    }

    /// Returns the names of the nodes and people in the scene. The chapters' other colored words,
    /// such as "both", name an item only in their own sentences.
    fn names(&self, storyboard: &Storyboard) -> Vec<Passage<'_>> {
        let words = storyboard.words.iter().filter_map(|word| {
            let node = self.trace.node(word.node);
            let is_name = match node {
                Some(node) if self.trace.name(node).eq_ignore_ascii_case(word.text) => true,
                _ => word.text.starts_with(char::is_uppercase) && node.is_some(),
            };
            let is_person =
                word.text.starts_with(char::is_uppercase) && matches!(word.color, Color::Id(_));
            let passage = Passage { text: word.text, color: Some(word.color), node };
            (is_name || is_person).then_some(passage)
        });
        let actors = (0..).map(NodeId).zip(&self.trace.cast).map(|(node, actor)| Passage {
            text: &actor.name,
            color: Some(Color::Ink),
            node: Some(node),
        });
        words.chain(actors).collect()
    }
}

fn has_text(part: &Part, text: &str) -> bool {
    part.pieces().try_fold(text, |rest, (piece, _)| rest.strip_prefix(piece)) == Some("")
}

fn plain(text: &str) -> Passage<'_> {
    Passage { text, color: None, node: None }
}

/// Splits `text` at each of `names` that stands as whole words. An earlier name in the list wins.
fn with_names<'t>(text: &'t str, names: &[Passage<'_>]) -> Vec<Passage<'t>> {
    let (mut all, mut done) = (Vec::new(), 0);
    for (at, _) in text.char_indices() {
        if at < done || text[..at].ends_with(char::is_alphanumeric) {
            continue;
        }
        let is_here = |name: &&Passage| {
            let rest = text[at..].strip_prefix(name.text);
            rest.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
        };
        if let Some(name) = names.iter().find(is_here) {
            let end = at + name.text.len();
            all.extend([plain(&text[done..at]), Passage { text: &text[at..end], ..*name }]);
            done = end;
        }
    }
    all.push(plain(&text[done..]));
    all.retain(|passage| !passage.text.is_empty());
    all
}
