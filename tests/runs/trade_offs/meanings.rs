//! Compares every declared effect with `meanings.txt`, which says independently of the patterns
//! which way its figure is better, and which words tell a gain from a price. Only the
//! tutorial's example needs no section there.

use super::subject;
use lesson::Kind;
use lesson::link::Link;
use session::trade_offs::Effects;
use std::collections::{BTreeMap, BTreeSet};
use testing::trade_offs::Subject;

/// The id in the table for the sentences of `or_gain` and `or_price`.
const WITHOUT_RUNS: &str = "-";

/// The sentences for a gain, and those for a price.
type Sentences = [BTreeSet<String>; 2];

/// Returns the queries of the chapters, and those that give any one setting each of its options or
/// an end of its range.
fn starts(subject: &Subject) -> BTreeSet<String> {
    let (params, board) = (subject.lesson.params(), subject.lesson.storyboard().unwrap());
    let defaults = params.resolve(&[]).0;
    let mut all: BTreeSet<String> = board.chapters.iter().map(|it| it.query.into()).collect();
    all.insert(String::new());
    for param in params.iter() {
        let values: Vec<String> = match param.kind {
            Kind::Choice(words) | Kind::Subset(words) => {
                words.iter().map(|(word, _)| word.to_string()).collect()
            }
            _ => {
                let (least, most) = param.range_for(&defaults);
                [least, most].map(|amount| param.text(param.value_from_amount(amount))).into()
            }
        };
        all.extend(values.iter().map(|value| format!("{}={value}", param.name)));
    }
    all
}

/// Returns what the pattern declares about each change of its settings, and about the `further`
/// changes, such as `?nodes=3 vnodes 7 8`, in both directions. Nothing is simulated.
fn declarations(subject: &Subject, further: &[&str]) -> Vec<Effects> {
    let mut all = Vec::new();
    let mut add = |query: &str, name: &'static str, from: &str, to: &str| {
        all.extend(subject.pair(query, name, from, to).effects().map(|(_, effects)| effects));
    };
    for line in further {
        let words: Vec<&str> = line[1..].split(' ').collect();
        let [query, name, from, to] = words[..] else { panic!("not four words: {line}") };
        let name = subject.declared.setting(name).expect("a declared setting").name;
        add(query, name, from, to);
        add(query, name, to, from);
    }
    for start in starts(subject) {
        let start = Link::parse(&format!("{}?{start}", subject.lesson.about().name));
        for setting in subject.declared.settings {
            let Some(query) = subject.query_for(&start, setting.name) else { continue };
            for (from, to) in subject.changes(&query, setting.name) {
                add(&query, setting.name, &from, &to);
            }
        }
    }
    all
}

/// Groups the sentences by the first two columns of the table: the id and the better direction.
fn sentences(declarations: Vec<Effects>) -> BTreeMap<[&'static str; 2], Sentences> {
    let mut all = BTreeMap::<_, Sentences>::new();
    let mut add = |key, texts: [Option<String>; 2]| {
        for (known, text) in all.entry(key).or_default().iter_mut().zip(texts) {
            known.extend(text.map(|it| it.replace("**", "").replace('\u{a0}', " ")));
        }
    };
    for effects in declarations {
        // Quorum repeats the sentences of its effects here, for runs that miss them.
        let gain = effects
            .fallback_gain
            .filter(|it| effects.all.iter().all(|e| e.text_if_better.as_ref() != Some(it)));
        let price = effects
            .fallback_price
            .filter(|it| effects.all.iter().all(|e| e.text_if_worse.as_ref() != Some(it)));
        add([WITHOUT_RUNS, WITHOUT_RUNS], [gain, price]);
        for effect in effects.all {
            let direction = if effect.figure.is_more_better { "more" } else { "less" };
            add([effect.id, direction], [effect.text_if_better, effect.text_if_worse]);
        }
    }
    all
}

/// Returns a fault for each sentence that has none of its side's phrases, or one that only the
/// other side has, and for each phrase that no sentence has.
fn wording_faults(sentences: &Sentences, columns: [&str; 2]) -> Vec<String> {
    let phrases = columns.map(|it| it.split("; ").filter(|it| !it.is_empty()).collect::<Vec<_>>());
    let mut faults = Vec::new();
    for (side, role) in ["gain", "price"].into_iter().enumerate() {
        let (own, other) = (&phrases[side], &phrases[1 - side]);
        for sentence in &sentences[side] {
            let has = |phrase: &&str| sentence.contains(phrase);
            if !own.iter().any(has) || other.iter().any(|it| has(it) && !own.contains(it)) {
                faults.push(format!("“{sentence}” is no {role}"));
            }
        }
        let unused =
            own.iter().filter(|phrase| !sentences[side].iter().any(|it| it.contains(*phrase)));
        faults.extend(unused.map(|phrase| format!("no {role} says “{phrase}”")));
    }
    faults
}

fn check(pattern: &str) {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/runs/trade_offs/meanings.txt");
    let table = std::fs::read_to_string(file).unwrap();
    let section = table.lines().skip_while(|line| *line != format!("[{pattern}]")).skip(1);
    let (further, rows): (Vec<&str>, Vec<&str>) =
        section.take_while(|line| !line.is_empty()).partition(|line| line.starts_with('?'));
    if rows.is_empty() && test_catalog::is_example(pattern) {
        return;
    }
    let mut declared = sentences(declarations(&subject(pattern), &further));
    let mut faults = Vec::new();
    for line in rows {
        let columns: Vec<&str> = line.split('|').map(str::trim).collect();
        let [id, direction, gain, price] = columns[..] else { panic!("not four columns: {line}") };
        let key = declared.keys().copied().find(|key| *key == [id, direction]);
        let Some(sentences) = key.and_then(|key| declared.remove(&key)) else {
            faults.push(format!("{id}: no such effect has {direction} as better"));
            continue;
        };
        let found = wording_faults(&sentences, [gain, if price == "=" { gain } else { price }]);
        faults.extend(found.iter().map(|fault| format!("{id}: {fault}")));
    }
    faults.extend(declared.iter().map(|(key, it)| format!("{key:?} is not in the table: {it:?}")));
    assert!(faults.is_empty(), "{file}\n{}", faults.join("\n"));
}

macro_rules! checks {
    ($($pattern:ident,)*) => {$(
        #[test]
        fn $pattern() {
            check(&stringify!($pattern).replace('_', "-"));
        }
    )*};
}

patternscope::with_patterns!(checks);
