//! Parses text into a `Link`. Each part of the text, such as `do` or `at`, is stored in the
//! matching field. A link that is too long is replaced with a short placeholder link. The length
//! limit is in `mod.rs`, and `params/resolve.rs` tells the user that the link was too long.

use super::percent_encoding::{decode, decode_text};
use super::{
    LENGTH_MAX, Link, PREVIOUS_SETTINGS_PARAM, TAB_PARAM, TOO_LONG_PARAM, length, pasted, split,
};

impl Link {
    /// Parses `text`: a link with or without `#/`, a whole URL, or a sentence that contains one.
    pub fn parse(text: &str) -> Link {
        let size = length(text);
        let link = (size <= LENGTH_MAX).then(|| Link::parse_unchecked(text));
        // Also check the length of the link's formatted address, which can be longer than `text`.
        // Otherwise a link could be accepted now, but be too long to parse once it is shared.
        let fits = |link: &Link| size < LENGTH_MAX / 4 || length(&link.to_url_safe()) <= LENGTH_MAX;
        link.filter(fits).unwrap_or_else(|| Link::too_long(text))
    }

    fn parse_unchecked(text: &str) -> Link {
        let text = pasted::extract_link(text);
        let (pattern, query) = text.split_once('?').unwrap_or((&text, ""));
        let mut link = Link::of(decode(pattern.trim_end_matches('/')).trim());
        for (name, value) in split::split_query(query) {
            let decoded = || Some(decode(value).trim().to_string());
            match split::reserved_name(&name) {
                Some("exercise") => link.exercise = decoded(),
                Some("given") => link.given_interventions.extend(split::split_interventions(value)),
                Some("do") => link.interventions.extend(split::split_interventions(value)),
                Some("skip") => link.skipped_lines.extend(split::split_skips(value)),
                Some("goal") => link.goal = decoded(),
                Some("may") => link.budget = decoded(),
                Some("task") => link.task = Some(decode_text(value)),
                Some("note") => link.add_note_value(decode_text(value)),
                Some("at") => link.cursor_event = decoded(),
                Some("select") => link.select = decoded(),
                Some("with") => link.with = decoded(),
                Some("cut") => link.diagram_cut = decoded(),
                Some("clocks") => link.show_clocks = decoded(),
                Some("embed") => link.embed = decoded(),
                Some("run") => link.run = decoded(),
                _ if name == TAB_PARAM || name == PREVIOUS_SETTINGS_PARAM => {}
                _ => link.params.extend(decoded().map(|value| (name, value))),
            }
        }
        link
    }

    /// Returns the placeholder for an overlong link. It keeps the pattern's name, and holds the
    /// first 200 characters of `text` in the parameter `TOO_LONG_PARAM`.
    fn too_long(text: &str) -> Link {
        let beginning: String = text.chars().take(200).collect();
        let pattern = Link::parse(&beginning).pattern;
        Link { params: vec![(TOO_LONG_PARAM.to_string(), beginning)], ..Link::of(&pattern) }
    }
}
