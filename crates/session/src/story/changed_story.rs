//! Adapts a chapter's script to other values of the settings above the scene, and colors the names
//! in the story's texts.

use super::placement::intern;
use crate::Session;
use crate::draw::Color;
use crate::lesson::setting_change::Applied;
use crate::lesson::storyboard::{Part, Storyboard};
use crate::lesson::{AnyLesson, Direction, Values};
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

/// Returns the link of the chapter with this index, with the script that it needs under `values`.
pub(crate) fn scripted(lesson: &dyn AnyLesson, index: usize, values: &Values) -> Option<Link> {
    let scripts = |index: usize| lesson.chapter_script(index, values);
    let mut link = lesson.storyboard()?.scripted_link(lesson.about().name, index, &scripts);
    if let Some(scope) = lesson.scope(values) {
        scope.retain_valid(&mut link);
    }
    Some(link)
}

impl Session {
    /// Gives `applied`, which resulted from the story `old`, the script that its chapter needs
    /// under the new settings. A script that the reader has edited stays as it is.
    pub(crate) fn adapt_chapter_script(
        &self,
        old: &Link,
        chapter: Option<usize>,
        applied: &mut Applied,
    ) {
        let script = |index: usize, link: &Link| {
            let values = self.declared.params.resolve(&link.params).0;
            scripted(self.lesson?, index, &values).map(|it| (it.acts, it.skips))
        };
        let has_script = |index: &usize| {
            script(*index, old).is_some_and(|(acts, skips)| acts == old.acts && skips == old.skips)
        };
        let index = chapter.filter(has_script).or_else(|| self.chapter_behind(old));
        if let Some(script) = index.and_then(|index| script(index, &applied.link)) {
            (applied.link.acts, applied.link.skips) = script;
            (applied.removed, applied.adapted) = (Vec::new(), 0);
        }
    }

    /// Returns the chapter from which `link` differs only in settings above the scene.
    pub(crate) fn chapter_behind(&self, link: &Link) -> Option<usize> {
        let (lesson, values) = (self.lesson?, self.declared.params.resolve(&link.params).0);
        self.storyboard?.chapters_behind(link, &|it| lesson.chapter_script(it, &values)).pop()
    }

    /// Splits the text of a story part into plain passages and colored names.
    #[doc(hidden)]
    pub fn passages<'t>(&self, text: &'t str) -> Vec<Passage<'t>> {
        let Some(storyboard) = self.storyboard else { return vec![plain(text)] };
        let chapters = self.placed.iter().map(|it| it.chapter).chain(storyboard.chapters);
        let is_written = |part: &&Part| self.placed.is_none() || part.text.contains("[[");
        let mut parts = chapters.flat_map(|chapter| chapter.parts).filter(is_written);
        let Some(part) = parts.find(|part| has_text(part, text)) else {
            return with_names(text, &self.names(storyboard));
        };
        let words = storyboard.words.iter().chain(self.placed.iter().flat_map(|it| &it.words));
        let passage = |(text, is_marked): (&'static str, bool)| {
            if !is_marked {
                return plain(text);
            }
            let word = words.clone().find(|word| word.text == text);
            let named = (0..).map(NodeId).zip(&self.trace.cast).find(|(_, it)| it.name == text);
            let node = word.and_then(|it| self.trace.node(it.node)).or(named.map(|(id, _)| id));
            Passage { text, color: Some(word.map_or(Color::Ink, |word| word.color)), node }
        };
        part.pieces().map(passage).collect()
    }

    /// Adds the nodes that a text of the adaptive story names at `event`, since it marks no words.
    pub(crate) fn with_named_nodes(&self, mut direction: Direction, event: u32) -> Direction {
        let parts = self.placed.as_ref().map_or(&[][..], |placed| placed.chapter.parts);
        let part = parts.iter().rfind(|part| part.event <= event);
        if let Some(part) = part.filter(|_| direction.named.is_empty()) {
            let nodes = self.passages(part.text).into_iter().filter_map(|it| it.node);
            direction
                .named
                .extend(nodes.map(|it| intern::text(&*self.trace.cast[it.index()].code)));
        }
        direction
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
