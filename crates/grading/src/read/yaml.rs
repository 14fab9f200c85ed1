//! Reads the YAML that Ruby writes into a tree. Every value stays text, so that an ID keeps its
//! leading zeros.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use saphyr_parser::{Event, Parser, ScalarStyle, ScanError};
use sim::sorted::SortedMap;
use std::rc::Rc;

/// Number of nested collections that are kept. Deeper ones are left empty.
const DEPTH_MAX: usize = 4;

/// A scalar, a sequence, or a mapping.
#[derive(Default)]
pub(super) struct Node {
    text: String,
    /// A sequence's items, or a mapping's keys and values in turn.
    children: Vec<Rc<Node>>,
}

impl Node {
    /// Parses the first document in `text`.
    pub(crate) fn parse(text: &str) -> Result<Rc<Node>, ScanError> {
        // Older versions of libyaml do not indent the quote after a final line break.
        let text = text.replace("\n\n'\n", &format!("\n\n{}'\n", " ".repeat(32)));
        let (mut open, mut anchors) = (Vec::<(Node, usize)>::new(), SortedMap::new());
        for event in Parser::new_from_str(&text) {
            let (node, anchor) = match event?.0 {
                Event::MappingStart(anchor, _) | Event::SequenceStart(anchor, _) => {
                    open.push((Node::default(), anchor));
                    continue;
                }
                Event::MappingEnd | Event::SequenceEnd => {
                    let (node, anchor) = open.pop().unwrap_or_default();
                    (Rc::new(node), anchor)
                }
                Event::Scalar(text, style, anchor, tag) => {
                    let text = match (&*text, style) {
                        ("~" | "null", ScalarStyle::Plain) => String::new(),
                        _ if tag.is_some_and(|it| it.suffix == "binary") => from_base64(&text),
                        _ => text.to_string(),
                    };
                    (Rc::new(Node { text, children: Vec::new() }), anchor)
                }
                Event::Alias(anchor) => (anchors.get(&anchor).cloned().unwrap_or_default(), 0),
                _ => continue,
            };
            if anchor > 0 {
                anchors.insert(anchor, Rc::clone(&node));
            }
            match open.len() {
                0 => return Ok(node),
                depth @ 1..=DEPTH_MAX => open[depth - 1].0.children.push(node),
                _ => {}
            }
        }
        Ok(Rc::default())
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn items(&self) -> impl Iterator<Item = &Node> {
        self.children.iter().map(Rc::as_ref)
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = (&str, &Node)> {
        self.children.as_chunks().0.iter().map(|[key, value]| (key.text(), value.as_ref()))
    }

    /// Returns the value for `key`, or for Ruby's symbol `:key`.
    pub(crate) fn get(&self, key: &str) -> Option<&Node> {
        self.entries().find(|it| it.0.trim_start_matches(':') == key).map(|it| it.1)
    }
}

/// Ruby writes a text of unknown encoding in Base64, unless it is ASCII.
fn from_base64(text: &str) -> String {
    let bytes = STANDARD.decode(text.replace(char::is_whitespace, "")).unwrap_or_default();
    String::from_utf8_lossy(&bytes).into_owned()
}
