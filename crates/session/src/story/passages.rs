//! Colors the names in the story's texts.

use crate::StoryView;
use lesson::SceneOptions;
use lesson::draw::Color;
use lesson::storyboard::Storyboard;
use lesson::telling::{ToldPart, intern_label};
use sim::time::NodeId;
use std::cmp::Reverse;

/// A piece of a story's text.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Passage<'t> {
    pub text: &'t str,
    /// The color of the item in the scene that the text names, if it names one.
    pub color: Option<Color>,
    /// The node that the text names, if any.
    pub node: Option<NodeId>,
}

impl<'s> StoryView<'s> {
    /// Splits the text of a story part into plain passages and colored names.
    pub fn passages<'t>(self, text: &'t str) -> Vec<Passage<'t>> {
        let Some(storyboard) = self.storyboard() else { return vec![plain(text)] };
        let parts = self.chapter().into_iter().flat_map(|(_, telling)| &telling.parts);
        let mut written =
            parts.filter(|part| !self.place().has_changed_parts() || part.text.contains("[["));
        let Some(part) = written.find(|part| has_text(part, text)) else {
            return with_names(text, &self.names(storyboard));
        };
        let mut rest = text;
        let passage = |(piece, is_marked): (&str, bool)| {
            let (text, after) = rest.split_at(piece.len());
            rest = after;
            if is_marked { self.marked(storyboard, part, text) } else { plain(text) }
        };
        part.text_segments().map(passage).collect()
    }

    fn marked<'t>(self, storyboard: &Storyboard, part: &ToldPart, text: &'t str) -> Passage<'t> {
        let word = storyboard.colored_word(text);
        let own = part.word_colors.iter().find(|(own, _)| own == text).map(|(_, color)| *color);
        let color = own.or(word.map(|word| word.color)).unwrap_or(Color::Ink);
        let named = (0..).map(NodeId).zip(&self.trace().cast).find(|(_, it)| it.name == text);
        let node =
            word.and_then(|it| self.trace().node_by_code(it.node)).or(named.map(|(id, _)| id));
        Passage { text, color: Some(color), node }
    }

    /// Returns `direction` with the nodes that `part` names. In a changed run, the storyboard's
    /// words may not have them all.
    pub(crate) fn with_named_nodes(self, direction: SceneOptions, part: &ToldPart) -> SceneOptions {
        let text: String = part.text_segments().map(|(piece, _)| piece).collect();
        let nodes = self.passages(&text).into_iter().filter_map(|passage| passage.node);
        let mentioned_nodes =
            nodes.map(|node| intern_label(&*self.trace().cast[node.index()].code)).collect();
        SceneOptions { mentioned_nodes, ..direction }
    }

    /// Returns the names of the nodes and people in the scene. The chapters' other colored words,
    /// such as "both", name an item only in their own sentences.
    fn names(self, storyboard: &Storyboard) -> Vec<Passage<'s>> {
        let words = storyboard.colored_words.iter().filter_map(|word| {
            let node = self.trace().node_by_code(word.node);
            let is_name = match node {
                Some(node) if self.trace().name(node).eq_ignore_ascii_case(word.text) => true,
                _ => word.text.starts_with(char::is_uppercase) && node.is_some(),
            };
            // A role of several words, such as "write coordinator", is as specific as a name.
            let is_specific = word.text.starts_with(char::is_uppercase) || word.text.contains(' ');
            let is_person = is_specific && matches!(word.color, Color::Id(_));
            let passage = Passage { text: word.text, color: Some(word.color), node };
            (is_name || is_person).then_some(passage)
        });
        let actors = (0..).map(NodeId).zip(&self.trace().cast).map(|(node, info)| Passage {
            text: &info.name,
            color: Some(Color::Ink),
            node: Some(node),
        });
        words.chain(actors).collect()
    }
}

fn has_text(part: &ToldPart, text: &str) -> bool {
    part.text_segments().try_fold(text, |rest, (piece, _)| rest.strip_prefix(piece)) == Some("")
}

fn plain(text: &str) -> Passage<'_> {
    Passage { text, color: None, node: None }
}

/// Splits `text` at each of `names` that stands as whole words. The longest name wins, and then
/// the earliest in the list.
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
        if let Some(name) = names.iter().filter(is_here).min_by_key(|it| Reverse(it.text.len())) {
            let end = at + name.text.len();
            all.extend([plain(&text[done..at]), Passage { text: &text[at..end], ..*name }]);
            done = end;
        }
    }
    all.push(plain(&text[done..]));
    all.retain(|passage| !passage.text.is_empty());
    all
}
