//! The chapter or experiment from which a changed run came. A link writes it as a reserved note,
//! such as `note=chapter.2`.

use super::Link;

/// A real note starts with an event number, so it cannot start with one of these.
const PREFIXES: [&str; 2] = ["chapter.", "experiment."];

/// The value of `note=` that names a run's origin.
#[derive(Clone, Debug, Eq)]
pub struct OriginNote {
    text: String,
    /// Number of notes that precede it, so that a link is formatted in the order in which it was
    /// typed.
    position: usize,
}

/// The position has no meaning, so it is not compared.
impl PartialEq for OriginNote {
    fn eq(&self, other: &OriginNote) -> bool {
        self.text == other.text
    }
}

impl Link {
    /// Returns the note that names the run's origin, as typed.
    pub fn origin(&self) -> Option<&str> {
        self.origin.as_ref().map(|origin| origin.text.as_str())
    }

    /// Replaces the run's origin, which is then written after the link's notes.
    pub fn with_origin(mut self, origin: Option<String>) -> Link {
        self.origin = origin.map(|text| OriginNote { text, position: self.notes.len() });
        self
    }

    /// Replaces the notes and the origin with those of `other`.
    pub fn with_notes_of(self, other: &Link) -> Link {
        Link { notes: other.notes.clone(), origin: other.origin.clone(), ..self }
    }

    /// Whether the link has a note or an origin.
    pub fn has_notes_or_origin(&self) -> bool {
        !self.notes.is_empty() || self.origin.is_some()
    }

    /// Stores a value of `note=`. Only the first origin counts.
    pub(super) fn add_note_value(&mut self, text: String) {
        if PREFIXES.iter().any(|prefix| text.starts_with(prefix)) {
            self.origin.get_or_insert(OriginNote { text, position: self.notes.len() });
        } else {
            self.notes.push(text);
        }
    }

    /// Returns the values of `note=`, in order.
    pub(super) fn note_values(&self) -> impl Iterator<Item = &String> {
        let position = self.origin.as_ref().map_or(0, |origin| origin.position);
        let (before, after) = self.notes.split_at(position.min(self.notes.len()));
        before.iter().chain(self.origin.as_ref().map(|origin| &origin.text)).chain(after)
    }
}

#[cfg(test)]
mod tests {
    use super::Link;

    #[test]
    fn the_origin_keeps_its_position_among_the_notes() {
        for text in [
            "/q?note=chapter.2&note=1.A&note=2.B",
            "/q?note=1.A&note=chapter.2&note=2.B",
            "/q?note=1.A&note=2.B&note=chapter.2",
        ] {
            let link = Link::parse(text);
            assert_eq!(link.origin(), Some("chapter.2"));
            assert_eq!(link.notes, ["1.A", "2.B"]);
            assert_eq!(link.to_string(), text);
            assert_eq!(Link { notes: Vec::new(), ..link }.to_string(), "/q?note=chapter.2");
        }
    }

    #[test]
    fn the_first_origin_counts() {
        let link = Link::parse("q?note=experiment.sloppy&note=chapter.2");
        assert_eq!(link.origin(), Some("experiment.sloppy"));
        assert!(link.notes.is_empty());
    }
}
