//! Checks number agreement in generated text. Finds errors such as "1 clinics", "2 clinics is" and
//! "the only node have".

use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;

/// Singular forms of the nouns that follow counts in generated text. The check ignores all other
/// words.
const NOUNS: &str = "acknowledgement answer backup byte change clinic comment confirmation \
    coordinator copy count entry event follower gap heartbeat instance item like member message \
    movement node operator other participant period piece probe query read record renewal replica \
    reply request result round row sensor server service share sibling source sub-query suspicion \
    table time trade transfer unit update version vote voter warehouse write";
/// Words after which a number is a name or a value, as in "Node 1 votes".
const LABELS: &str = "audit backup clerk coordinator db doctor entry incarnation index instance \
    member node query replica round sensor server service sub-query term token transfer version =";
const SINGULAR_VERBS: &str = "is has was does";
const PLURAL_VERBS: &str = "are have were do";

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed.eq_ignore_ascii_case(word))
}

fn is_plural(word: &str) -> bool {
    match word.strip_suffix("ies") {
        Some(stem) => is_in(NOUNS, &format!("{stem}y")),
        None => word.strip_suffix('s').is_some_and(|stem| is_in(NOUNS, stem)),
    }
}

/// Returns the first phrase in `text` whose words disagree in number.
pub fn disagreement(text: &str) -> Option<String> {
    let words: Vec<&str> = text.split(' ').collect();
    let word = |at: usize| words.get(at).copied().unwrap_or_default();
    let bare = |at: usize| word(at).trim_end_matches(['.', ',', ':', ';', ')', '?']);
    let found = (0..words.len()).find(|&at| {
        let is_one = word(at) == "1" || word(at) == "only";
        if !is_one && word(at).parse::<u64>().is_err() {
            return false;
        }
        let before = word(at.wrapping_sub(1));
        // After these words the verb may belong to another subject: "1 of 3 nodes is".
        let is_subject = !is_in("of and or with for to from in by than", before);
        let has_verb = |verbs: &str| is_subject && is_in(verbs, bare(at + 2));
        match word(at) {
            "only" => is_in("the", before) && is_in(NOUNS, word(at + 1)) && has_verb(PLURAL_VERBS),
            _ if is_in(LABELS, before) => false,
            "1" => {
                is_plural(bare(at + 1))
                    || is_in("all other", before)
                    || is_in(NOUNS, word(at + 1)) && has_verb(PLURAL_VERBS)
            }
            _ => {
                is_plural(word(at + 1)) && has_verb(SINGULAR_VERBS)
                    || is_in(NOUNS, word(at + 1)) && has_verb("is are has have")
                    || word(at) == "0" && is_in("all other", before)
            }
        }
    })?;
    Some(words[found.saturating_sub(1)..words.len().min(found + 3)].join(" "))
}

/// Returns the event lines, story texts and verdicts of a run, and its final cards.
pub fn texts(trace: &Trace) -> Vec<String> {
    let mut all = Vec::new();
    for record in &trace.records {
        all.push(record.text.clone());
        all.extend(record.notes.iter().map(|note| note.text.clone()));
    }
    all.extend(trace.parts.iter().map(|part| part.text.clone()));
    all.extend(trace.state_intervals.iter().map(|bar| bar.state.words.clone()));
    for verdict in &trace.verdicts {
        all.extend(verdict.promised.clone().err());
        if let VerdictStatus::Broken(_, why) | VerdictStatus::Unjudged(why) = &verdict.status {
            all.push(why.clone());
        }
    }
    for card in trace.state_queries().cards(trace.last()) {
        all.push(card.line);
        all.extend(card.rows.into_iter().map(|row| row.value));
    }
    all.sort_unstable();
    all.dedup();
    all
}
