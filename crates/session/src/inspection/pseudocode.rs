//! The state of the pseudocode at the current event: the lines that have run, and the handler in
//! the code box with its heading ("The coordinator runs this"). Also rewrites the link's `off=`
//! when the user switches a line on or off.

use crate::InspectorView;
use lesson::algorithm::{Highlights, Line, LineSegment, Row};
use lesson::link::Link;
use what_if::RULE_SEPARATOR;

impl<'s> InspectorView<'s> {
    /// Returns the lines of the listing that have run up to the current event.
    pub fn executed_highlights(self) -> Highlights {
        self.trace().algorithm.highlights(self.trace().distinct_pseudocode_lines(self.cursor()))
    }

    /// Returns the one line to highlight among those that the current event executes.
    pub fn highlighted_line(self) -> Option<&'s Line> {
        self.trace()
            .algorithm
            .current_occurrence(self.trace().record(self.cursor()).pseudocode_lines)
    }

    /// Returns the line whose handler the code box shows. At the event of a story part, this is the
    /// line that the part [declares](lesson::Tables::part_lines), if it does. Otherwise it
    /// is the [current line](crate::InspectorView::highlighted_line).
    pub fn shown_line(self) -> Option<&'s Line> {
        let part = self
            .story()
            .part()
            .filter(|part| self.story().parts_on(self.cursor()).any(|told| told.name == part.id));
        let declared =
            part.and_then(|part| self.declared().part_lines.iter().find(|(id, _)| *id == part.id));
        let Some((_, name)) = declared else { return self.highlighted_line() };
        let has_name = |line: &&Line| {
            line.id == *name || matches!(&line.parts[..], [LineSegment::Text(text)] if text == name)
        };
        self.trace().algorithm.all_lines().find(has_name).filter(|_| !name.is_empty())
    }

    /// Returns the lines of the handler that holds the [shown
    /// line](crate::InspectorView::shown_line).
    pub fn shown_handler(self) -> Vec<&'s Line> {
        let lines: Vec<&Line> = self.trace().algorithm.all_lines().collect();
        let shown = self.shown_line();
        let mut handlers = lines.chunk_by(|_, next| next.depth > 0);
        let is_shown = |line: &&Line| shown.is_some_and(|shown| std::ptr::eq(shown, *line));
        handlers.find(|handler| handler.iter().any(is_shown)).unwrap_or_default().to_vec()
    }

    /// Returns the heading of the [shown handler](crate::InspectorView::shown_handler), such as
    /// "The coordinator runs this".
    ///
    /// The role comes from the `Row::Role` above the line. If every line has an id, those rows may
    /// be mere section titles, such as "Sync". The heading then names the node: "Clinic A runs
    /// this".
    pub fn handler_heading(self) -> Option<String> {
        let (algorithm, shown) = (&self.trace().algorithm, self.shown_line()?);
        if !algorithm.is_pseudocode() {
            let node = self.trace().record(self.cursor()).node?;
            return Some(format!("{} runs this", self.trace().name(node)));
        }
        let is_shown = |row: &Row| matches!(row, Row::Line(line) if std::ptr::eq(line, shown));
        let above = &algorithm.rows[..algorithm.rows.iter().position(is_shown)?];
        let role = above.iter().rev().find_map(|row| match row {
            Row::Role(role, _) => Some(role.to_ascii_lowercase()),
            Row::Line(_) => None,
        })?;
        let verb = if role.contains(" and ") { "run" } else { "runs" };
        Some(format!("The {role} {verb} this"))
    }

    /// Returns whether the link switches a rule of the algorithm off.
    pub fn has_rule_off(self) -> bool {
        ["off", "mistake"].iter().any(|name| self.link().param(name).is_some_and(|it| it != "none"))
    }

    /// Whether the line is switched on.
    pub fn is_on(self, line: &Line) -> bool {
        !self.trace().algorithm.is_off(line)
    }

    /// Whether the parameter of this name has its default value.
    fn is_default(self, name: &str) -> bool {
        let (params, values) = (&self.declared().params, &self.declared().values);
        params.get(name).is_some_and(|param| param.default_for(values) == values.get(name))
    }

    /// Returns the link with line `id` switched on or off, and no other line changed.
    ///
    /// A line is normally switched off by naming it in `off=`, but two other kinds of parameter can
    /// also switch lines. One kind is an alias for disabling a rule (`read_repair=off`). The other
    /// enables several optional lines at once (`write_back=on`). In both cases, switching a line
    /// and switching it back restores the original link.
    pub(crate) fn switched(self, id: &str, on: bool) -> Link {
        self.switched_in(self.link().clone(), id, on)
    }

    /// Like `switched`, but starts from `link`, which is this session's link with other lines
    /// already switched.
    pub(crate) fn switched_in(self, mut link: Link, id: &str, on: bool) -> Link {
        let algorithm = &self.trace().algorithm;
        let Some(rule) = algorithm.line(id).and_then(|line| line.rule) else { return link };
        let typed = link.param("off").unwrap_or_default().to_string();
        let is_named = typed.split(RULE_SEPARATOR).any(|name| name == id);
        let typed = typed.split(RULE_SEPARATOR).filter(|name| !name.is_empty() && *name != "none");
        let mut off: Vec<&str> = typed.filter(|name| *name != id).collect();
        // The ids of all optional lines that the same parameter enables, including this one.
        let same_param = || {
            let all = algorithm.lines().filter(|line| {
                rule.enabling_setting.is_some()
                    && line
                        .rule
                        .is_some_and(|other| other.enabling_setting == rule.enabling_setting)
            });
            all.map(|line| line.id)
        };
        if on {
            // Remove a parameter that disables the line, such as `prune=2`. `rule.off` has only one
            // such value, but `prune=3` disables it too. So if `off=` is not the cause, remove the
            // parameter whatever its value.
            if let Some((name, value)) = rule.off
                && (link.param(name) == Some(value) || !is_named && link.param(name).is_some())
            {
                link = link.with_param(name, None);
            }
            if let Some((name, value)) = rule.enabling_setting
                && self.is_default(name)
                && link.param(name) != Some(value)
            {
                link = link.with_param(name, Some(value));
                off.extend(same_param().filter(|other| *other != id));
            }
        } else {
            off.push(id);
            if let Some((name, value)) = rule.enabling_setting
                && link.param(name) == Some(value)
                && same_param().all(|line| off.contains(&line))
            {
                link = link.with_param(name, None);
                off.retain(|name| same_param().all(|line| line != *name));
            }
        }
        // List the lines in pseudocode order, so that the same set of lines always gives the same
        // link.
        let listed = algorithm.lines().map(|line| line.id).filter(|id| off.contains(id));
        let text = listed.collect::<Vec<&str>>().join(&RULE_SEPARATOR.to_string());
        link.with_param("off", Some(text.as_str()).filter(|text| !text.is_empty()))
    }
}

#[cfg(test)]
mod tests {
    use super::Link;
    use crate::Session;
    use crate::patterns::catalog;

    /// Returns the heading, the handler's first line and the current line at each event.
    fn running(link: &str) -> Vec<[String; 3]> {
        let mut session = Session::open(&catalog(), Link::parse(link)).expect("a known pattern");
        std::rc::Rc::get_mut(&mut session.declared).expect("the only owner").part_lines = &[];
        let at = |event: u32| {
            session.playhead.move_to(event);
            let declared = &session.declared;
            let words = |line: &super::Line| line.text(&declared.params, &declared.values);
            let first = words(session.inspector().shown_handler().first()?);
            Some([
                session.inspector().handler_heading()?,
                first,
                words(session.inspector().highlighted_line()?),
            ])
        };
        (0..20).filter_map(at).collect()
    }

    #[test]
    fn the_running_handler_is_the_one_that_the_event_runs() {
        let (coordinator, participant) = ("The coordinator runs this", "The participant runs this");
        let no = "on Vote(node, no), or vote timeout:";
        for (query, expected) in [
            ("", [coordinator, "on Vote(node, yes):", "send Commit to all nodes"]),
            ("", [coordinator, "on Ack(node):", "acks.add(node)"]),
            ("", [participant, "on Prepare(change):", "send Vote(me, yes)"]),
            ("&amount=3000", [coordinator, no, "log.append(ABORT)"]),
            ("&amount=3000", [coordinator, no, "send Abort to all but the no voters"]),
            (
                "&do=30ms.crash.N2~40ms.restart.N2",
                [participant, "on restart:", "send DecisionRequest(me)"],
            ),
        ] {
            let all = running(&format!("2pc?latency=constant{query}"));
            assert!(all.iter().any(|it| *it == expected), "{expected:?} in {all:#?}");
        }
        let commits = |link| running(link).iter().any(|[.., now]| now.contains("COMMIT"));
        assert!(commits("2pc?latency=constant"));
        assert!(!commits("2pc?latency=constant&amount=3000"));
    }

    #[test]
    fn a_part_shows_the_handler_that_its_text_is_about() {
        let handler = |link: &str| {
            let session = Session::open(&catalog(), Link::parse(link)).expect("a known pattern");
            session.inspector().shown_handler().first().map(|line| line.id)
        };
        assert_eq!(handler("raft?at=312"), Some("on-vote"), "the rule for voting");
        assert_ne!(handler("raft?at=313"), Some("on-vote"), "stepping on follows the run");
        assert_eq!(handler("raft?at=90"), None, "the part is about a crash");
    }

    #[test]
    fn every_declared_line_belongs_to_a_part_and_is_in_its_listing() {
        let catalog = catalog();
        for lesson in catalog.iter() {
            let pattern = lesson.about().name;
            let chapters = lesson.storyboard().map_or(&[][..], |storyboard| storyboard.chapters);
            for (id, name) in lesson.tables().part_lines {
                let mut parts = chapters.iter().flat_map(|chapter| {
                    chapter.parts.iter().map(move |part| (chapter.link(pattern), part))
                });
                let Some((link, part)) = parts.find(|(_, part)| part.id == *id) else {
                    panic!("{pattern} has no part {id}");
                };
                let link = Link { cursor_event: Some(part.event.to_string()), ..link };
                let mut session = Session::open(&catalog, link).expect("a known pattern");
                if let Some(link) = session.story().link_to_part(id) {
                    session = Session::open(&catalog, link).expect("a known pattern");
                }
                assert_eq!(session.story().part().map(|part| part.id), Some(*id), "{pattern}");
                assert_eq!(
                    session.inspector().shown_line().is_none(),
                    name.is_empty(),
                    "{pattern}: {id}"
                );
            }
        }
    }

    #[test]
    fn a_numbered_listing_names_the_node_that_runs() {
        let link = Link::parse("quorum?at=2");
        let mut session = Session::open(&catalog(), link).expect("a known pattern");
        let trace = std::rc::Rc::get_mut(&mut session.trace).expect("the only owner");
        trace.algorithm.rows.retain(|row| !matches!(row, super::Row::Line(it) if !it.has_id()));
        assert_eq!(session.inspector().handler_heading().as_deref(), Some("Clinic A runs this"));
    }
}
