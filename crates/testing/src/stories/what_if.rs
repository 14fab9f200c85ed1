//! Checks the **What if** card of faults that are made as in the page, and of switched-off rules.

use super::checks::{broken_only_in, shown_parts};
use super::{Subject, assert_none};
use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::run::trace::InterventionSource;
use lesson::telling::{FAULT_PART_PREFIX, Row};
use session::{Edit, Move, Session};

/// The most characters in a cell.
const CELL_MAX: usize = 20;
/// The most characters in a row's subject.
const SUBJECT_MAX: usize = 26;
/// The most characters in the title about a switched-off rule, and the most words in its text.
const RULE_TITLE_MAX: usize = 45;
const RULE_WORDS_MAX: usize = 45;

impl Subject {
    pub fn assert_faults_answered(&self) {
        let catalog = self.catalog();
        let mut faults = Vec::new();
        let mut drawn = 0;
        let mut checked = 0;
        for start in self.prepared_runs() {
            let quick = if start.story().is_further_run() { 2 } else { 8 };
            for (event, fault) in effort::thin(quick, faults_at_parts(&start)) {
                drawn += 1;
                let before = start.update(&catalog, Move::To(event));
                let link = before.link_with_fault(&catalog, &Edit::Add(fault));
                let changed = self.open(link.expect("a link in the chapter"));
                if has_ineffective_addition(&before, &changed) {
                    continue;
                }
                checked += 1;
                faults.extend(self.faults(&changed));
                faults.extend(self.card_faults(&before, &changed));
                faults.extend(about(&changed, self.losses(&before, &changed)));
                faults.extend(self.repair_faults(&before, &changed));
            }
        }
        assert_none(faults);
        assert!(checked * 4 > drawn * 3, "only {checked} of {drawn} faults take effect");
    }

    pub fn assert_rules_answered(&self) {
        let mut faults = Vec::new();
        for start in self.prepared_runs().iter().filter(|it| !it.story().is_further_run()) {
            let algorithm = &start.trace.algorithm;
            faults.extend(algorithm.lines().filter_map(|line| self.rule_text_fault(line.rule?)));
            let rules =
                algorithm.lines().filter(|it| !algorithm.is_off(it)).filter_map(|it| it.rule);
            // Switching off an optional rule only restores the default of its setting.
            for rule in effort::thin(3, rules.filter(|rule| rule.enabling_setting.is_none())) {
                let changed = start.update(&self.catalog(), Edit::SwitchLine(rule.line, false));
                let card = changed.story().what_if().unwrap_or_else(|| panic!("{}", changed.link));
                assert_ne!(
                    card.broken_guarantee.is_some(),
                    card.harmless_rule_remark.is_some(),
                    "{}",
                    changed.link
                );
                faults.extend(self.faults(&changed));
                faults.extend(self.card_faults(start, &changed));
                faults.extend(about(&changed, self.losses(start, &changed)));
            }
        }
        assert_none(faults);
    }

    fn rule_text_fault(&self, rule: &Rule) -> Option<String> {
        let Some(own) = self.lesson().story()?.rule_off_text(rule.line) else {
            return Some(format!("the story's rules_off lacks {}", rule.line));
        };
        let fits = own.title.chars().count() <= RULE_TITLE_MAX
            && own.text.split(' ').count() <= RULE_WORDS_MAX;
        (!fits).then(|| format!("the texts about {} are too long", rule.line))
    }

    /// Returns what is wrong with the card of `changed`, which adds faults to `start`.
    pub(super) fn card_faults(&self, start: &Session, changed: &Session) -> Vec<String> {
        let mut faults = Vec::new();
        let card = changed.story().what_if();
        let broken = broken_only_in(changed, start);
        let named =
            card.as_ref().and_then(|card| card.broken_guarantee.as_ref()).map(|it| it.title);
        if named.map_or(!broken.is_empty(), |title| !broken.contains(&title)) {
            faults.push(format!("the card names {named:?} as broken, and not one of {broken:?}"));
        }
        let rows = self.rows(changed);
        for (index, Row { key, subject, cell_text, .. }) in rows.iter().enumerate() {
            if cell_text.is_empty()
                || cell_text.chars().count() > CELL_MAX
                || subject.chars().count() > SUBJECT_MAX
            {
                faults.push(format!("the row does not fit: {subject} | {cell_text}"));
            }
            if rows[..index].iter().any(|earlier| earlier.key == *key) {
                faults.push(format!("two rows have the key {key}"));
            }
        }
        for row in card.iter().flat_map(|card| &card.rows).filter(|row| row.is_changed) {
            if row.cause.is_empty() && rows.iter().any(|own| own.key == row.key) {
                faults.push(format!("no cause for {}: {}", row.subject, row.now));
            }
            let mut parts = shown_parts(changed).into_iter().map(|(_, part)| part);
            let teller = parts.find(|part| part.outcome_row_keys.contains(&row.key));
            let told = teller.map(|part| format!("{} {}", part.text, part.detail));
            // The card may put a sentence about a reply in flight before the cause.
            let end = row.cause.rsplit(". ").next().unwrap_or_default();
            if told.is_some_and(|text| !text.contains(end) && !end.ends_with("still arrives.")) {
                faults.push(format!("the part about {} lacks its cause", row.subject));
            }
            if row.now == row.usual_result {
                faults.push(format!("the cells hide the change of {}", row.subject));
            }
        }
        about(changed, faults)
    }

    /// Returns what `changed` has lost of `before`: rows, earlier parts, or the way back.
    fn losses(&self, before: &Session, changed: &Session) -> Vec<String> {
        let Some(card) = changed.story().what_if() else { return vec!["no card".to_string()] };
        let mut faults = Vec::new();
        let [usual, now] = [before, changed].map(|session| self.keys(session));
        if usual != now || now.is_empty() {
            faults.push(format!("the keys are {now:?}, and usually {usual:?}"));
        }
        if card.rows.is_empty() && !card.is_fault_late {
            faults.push("the card is empty".to_string());
        }
        let undone = changed.update(&self.catalog(), card.undo_action(changed).expect("a change"));
        if !undone.link.same_run(&before.link) || undone.story().is_changed() {
            faults.push(format!("Undo leads to {}", undone.link));
        }
        if changed.complaints().chain(undone.complaints()).count() > 0 {
            faults.push("a link has complaints".to_string());
        }
        let parts = shown_parts(changed);
        let fault = parts.iter().find(|(_, part)| part.id == FAULT_PART_PREFIX);
        let Some((onset, _)) =
            fault.filter(|_| changed.link.interventions != before.link.interventions)
        else {
            return faults;
        };
        for (event, part) in shown_parts(before).iter().filter(|(event, _)| event < onset) {
            if parts.iter().all(|(_, own)| own.id != part.id) {
                faults.push(format!("the earlier part {} at {event} is lost", part.id));
            }
        }
        faults
    }

    /// Repairs the fault of `changed` at its last part, and returns what is wrong afterwards.
    fn repair_faults(&self, before: &Session, changed: &Session) -> Vec<String> {
        let last = shown_parts(changed).last().map_or(0, |(event, _)| *event);
        let end = changed.update(&self.catalog(), Move::To(last));
        let Some(repaired) = self.with_offer_taken(&end) else { return Vec::new() };
        let mut faults = Vec::new();
        if self.keys(&repaired) != self.keys(before) {
            faults.push(format!("the keys are {:?}", self.keys(&repaired)));
        }
        if repaired.story().what_if().is_none_or(|card| card.headings[0].repair.is_none()) {
            faults.push("the fault is not marked as repaired".to_string());
        }
        [about(&repaired, faults), self.faults(&repaired), self.card_faults(before, &repaired)]
            .concat()
    }

    fn rows(&self, session: &Session) -> Vec<Row> {
        self.outcomes(session).into_iter().filter_map(|outcome| outcome.row).collect()
    }

    fn keys(&self, session: &Session) -> Vec<String> {
        let mut keys: Vec<String> = self.rows(session).into_iter().map(|row| row.key).collect();
        keys.sort();
        keys
    }
}

/// Returns the crash, the pause and the cut-off of each node, at the event of each part. Each
/// node also gets a slow disk and a wrong clock at the start.
pub(super) fn faults_at_parts(start: &Session) -> Vec<(u32, String)> {
    let mut events: Vec<u32> = shown_parts(start).iter().map(|(event, _)| *event).collect();
    events.dedup();
    let mut all = Vec::new();
    for event in events {
        for info in &start.trace.cast {
            all.extend(
                ["crash", "split", "pause"].map(|verb| (event, format!("{verb}.{}", info.code))),
            );
        }
    }
    for code in start.trace.cast.iter().map(|info| &info.code) {
        all.push((start.cursor(), format!("disk.{code}.50ms")));
        all.push((start.cursor(), format!("clock.{code}.-1s,100%")));
    }
    all
}

/// Whether the added fault has no effect, as when its node is down already.
pub(super) fn has_ineffective_addition(before: &Session, changed: &Session) -> bool {
    let added = InterventionSource::Link(before.link.interventions.len() as u32);
    changed.trace.interventions.iter().any(|intervention| {
        intervention.source == added
            && (intervention.no_effect.is_some() || intervention.parse_error.is_some())
    })
}

fn about(session: &Session, faults: Vec<String>) -> Vec<String> {
    let link: &Link = &session.link;
    faults.iter().map(|fault| format!("{link}\n    {fault}")).collect()
}
