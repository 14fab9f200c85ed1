//! Checks a pattern's trade-offs against its engine: every gain and price, for each option and for
//! neighboring values across each range, and every picture of **All values**.

use lesson::draw::Room;
use lesson::link::Link;
use lesson::{AnyLesson, Kind, Param, Value, Values, setting_change};
use session::trade_offs::{
    Claim, ClaimBasis, Demonstration, FigureSource, Measurements, Role, Setting, SettingChart,
    SettingsChange, TradeOffs, split_assumptions,
};

/// Maximum number of words of a gain or a price. With its labels, the card has at most 45.
const WORDS_MAX: usize = 17;
/// A range with more values than this is sampled.
const VALUES_MAX: i64 = 12;

/// A pattern with its declarations.
#[derive(Copy, Clone)]
pub struct Subject {
    pub lesson: &'static dyn AnyLesson,
    pub declared: TradeOffs,
}

impl Subject {
    fn link(&self, query: &str) -> Link {
        Link::parse(&format!("{}?{query}", self.lesson.about().name))
    }

    fn set(&self, link: &Link, name: &str, value: &str) -> Link {
        let applied = setting_change::apply(self.lesson, (link, link), &[(name, Some(value))]);
        applied.unwrap_or_else(|why| panic!("{link}, {name}={value}: {why}")).link
    }

    /// Changes `name` in the link `query` to `from`, and then to `to`, as the learner would.
    pub fn pair(&self, query: &str, name: &'static str, from: &str, to: &str) -> SettingsChange {
        let links = [from, to].map(|value| self.set(&self.link(query), name, value));
        SettingsChange::new(self.lesson, self.declared, vec![name], links.each_ref())
    }

    /// Returns the id of the effect in each row of the card, or the sentence of a row without one.
    pub fn rows(&self, query: &str, name: &'static str, from: &str, to: &str) -> Vec<String> {
        let row =
            |it: Claim| it.demonstrated_effect.map_or(it.text, |(_, effect)| effect.id.to_string());
        self.pair(query, name, from, to).claims().into_iter().map(row).collect()
    }

    /// Returns the picture of `name` for the link `query`, with at most `runs` runs of each link.
    /// Assumptions follow the name as in a link: `w~down:1`.
    pub fn measured(&self, query: &str, name: &str, runs: u32) -> (SettingChart, Measurements) {
        let (link, (name, assumed)) = (self.link(query), split_assumptions(name));
        let setting = self.declared.setting(name).expect("declared");
        let sheet = SettingChart::new(self.lesson, setting, (&link, [None, Some(&link)]), &assumed);
        let (sheet, mut all) = (sheet.expect("a setting that applies"), Measurements::default());
        sheet.measurement_plans().iter().for_each(|probe| all.measure(self.lesson, probe, runs));
        (sheet, all)
    }

    /// Returns the query under which `name` applies: that of `start`, with one choice changed if
    /// necessary.
    pub fn query_for(&self, start: &Link, name: &str) -> Option<String> {
        let params = self.lesson.params();
        let start = Link { params: start.params.clone(), ..self.link("") };
        let mut links = vec![start.clone()];
        for param in self.declared.settings.iter().filter_map(|it| params.get(it.name)) {
            if let Kind::Choice(words) = param.kind {
                let values = params.resolve(&start.params).0;
                let offered = words
                    .iter()
                    .filter(|it| param.is_option_available(&values, Value::Choice(it.0)));
                links.extend(offered.map(|(word, _)| self.set(&start, param.name, word)));
            }
        }
        let applies =
            |it: &Link| params.get(name).is_some_and(|p| p.applies(&params.resolve(&it.params).0));
        let text = links.into_iter().find(applies)?.to_string();
        Some(text.split_once('?').map_or("", |(_, query)| query).to_string())
    }

    /// Returns the changes of `name` to check under `query`, each in both directions: every two
    /// options, or neighboring values and the default with each end of the range.
    pub fn changes(&self, query: &str, name: &str) -> Vec<(String, String)> {
        let params = self.lesson.params();
        let (param, values) =
            (params.get(name).expect("a setting"), params.resolve(&self.link(query).params).0);
        let (all, own) = (spread(param, &values), param.text(values.get(name)));
        let mut pairs = Vec::new();
        for (index, from) in all.iter().enumerate() {
            for (other, to) in all.iter().enumerate().filter(|(other, _)| *other != index) {
                let is_far =
                    |one: &String, at: usize| *one == own && [0, all.len() - 1].contains(&at);
                let is_choice = matches!(param.kind, Kind::Choice(_));
                if is_choice
                    || index.abs_diff(other) == 1
                    || is_far(from, other)
                    || is_far(to, index)
                {
                    pairs.push((from.clone(), to.clone()));
                }
            }
        }
        pairs
    }

    /// Returns what is wrong with the declarations. With the default settings, every change must
    /// have a gain and a price. With those of free play and of the chapters, they may vanish.
    pub fn faults(&self) -> Vec<String> {
        let board = self.lesson.storyboard().expect("a storyboard");
        let missing =
            board.shown_settings.iter().filter(|it| self.declared.setting(it.0).is_none());
        let mut faults: Vec<_> = missing.map(|it| format!("{} is not declared", it.0)).collect();
        let chapters = board.chapters.iter().map(|it| self.link(it.query));
        let starts = [self.link(""), self.lesson.free_play()].into_iter().chain(chapters);
        let starts: Vec<Link> = starts.collect();
        for setting in self.declared.settings {
            let mut queries: Vec<String> = Vec::new();
            for query in starts.iter().filter_map(|start| self.query_for(start, setting.name)) {
                if !queries.contains(&query) {
                    queries.push(query);
                }
            }
            for (index, query) in queries.iter().enumerate() {
                let changes = self.changes(query, setting.name);
                let step =
                    if index == 0 { effort::by_level(3, 1, 1) } else { effort::by_level(13, 5, 1) };
                for (from, to) in changes.iter().skip(index % step).step_by(step) {
                    let pair = self.pair(query, setting.name, from, to);
                    let mut found = claim_faults(&pair);
                    if index == 0 {
                        found.extend(gaps(&pair, setting));
                    }
                    let place = format!("?{query} {} {from} → {to}", setting.name);
                    faults.extend(found.iter().map(|fault| format!("{place}: {fault}")));
                }
            }
            for query in queries.iter().take(2) {
                let found = self.picture_faults(query, setting.name);
                faults.extend(found.iter().map(|it| format!("?{query} {}: {it}", setting.name)));
            }
        }
        faults
    }

    /// Whether `settings` are valid once a need's button has moved those that depend on them.
    fn can_set(&self, query: &str, settings: &str) -> bool {
        let asked = self.link(settings).params;
        let changes: Vec<_> = asked.iter().map(|it| (it.0.as_str(), Some(it.1.as_str()))).collect();
        let start = self.link(query);
        let Ok(applied) = setting_change::apply(self.lesson, (&start, &start), &changes) else {
            return false;
        };
        // The change clamps a value that is out of range, which would hide the mistake.
        let link = changes.iter().fold(applied.link, |link, it| link.with_param(it.0, it.1));
        self.lesson.params().resolve(&link.params).1.is_empty()
    }

    fn picture_faults(&self, query: &str, name: &str) -> Vec<String> {
        let ((sheet, all), mut faults) = (self.measured(query, name, 1), Vec::new());
        let Some(now) = sheet.current_cell else {
            return vec!["the present value has no cell".into()];
        };
        let columns = (sheet.picture.columns)(&sheet.cells[now].values);
        for column in &columns {
            let cells = 0..sheet.cells.len();
            if matches!(column.figure.source, FigureSource::Of(_)) {
                faults.push(format!("{} cannot be sent to a worker", column.id));
            }
            if !cells.clone().all(|cell| sheet.measured_figure(cell, column.id, &all).is_some()) {
                faults.push(format!("a link of {} is invalid for some value", column.id));
            }
            if cells.filter_map(|cell| sheet.measured_figure(cell, column.id, &all)?.value).count()
                == 0
            {
                faults.push(format!("{} is never measured", column.id));
            }
        }
        for need in &sheet.picture.use_cases {
            if !self.can_set(query, &need.settings_query) {
                faults.push(format!("the settings for “{}” are invalid", need.title));
            }
            // It follows the settings, so "W = 3. 2 clinics" would look like 3.2.
            if need.reason.starts_with(|it: char| it.is_ascii_digit()) {
                faults.push(format!("the reason for “{}” starts with a digit", need.title));
            }
        }
        if columns.is_empty() || sheet.cells.len() < 2 {
            faults.push("the picture is empty".to_string());
        }
        faults
    }
}

/// Returns every option, or values from one end of the range to the other, with the present one.
fn spread(param: &Param, values: &Values) -> Vec<String> {
    if let Kind::Choice(words) = param.kind {
        let offered =
            words.iter().filter(|(word, _)| param.is_option_available(values, Value::Choice(word)));
        return offered.map(|(word, _)| word.to_string()).collect();
    }
    let (least, most) = param.range_for(values);
    let round = |amount: f64| {
        let unit = 10_f64.powi(amount.abs().max(10.0).log10() as i32 - 1);
        ((amount / unit).round() * unit) as i64
    };
    let at = |step: i64| match step as f64 / 7.0 {
        share if least > 0 => round(least as f64 * (most as f64 / least as f64).powf(share)),
        share => round(least as f64 + (most - least) as f64 * share),
    };
    let mut all: Vec<i64> =
        if most - least < VALUES_MAX { (least..=most).collect() } else { (1..7).map(at).collect() };
    all.extend([least, most]);
    match values.get(param.name) {
        Value::Number(amount) => all.push(amount),
        Value::Span(span) => all.push(span.0.cast_signed()),
        _ => {}
    }
    sim::sorted::sort_by_key(&mut all, |amount| *amount);
    all.dedup();
    let off = param.can_be_off.then_some(Value::Off);
    all.into_iter()
        .map(|amount| param.value_from_amount(amount))
        .chain(off)
        .map(|it| param.text(it))
        .collect()
}

/// Reports a missing row, and a gain or price that the pattern neither shows nor explains.
fn gaps(pair: &SettingsChange, setting: &Setting) -> Vec<String> {
    let claims = pair.claims();
    let is_missing = |claim: &&Claim| claim.basis == ClaimBasis::Missing;
    let mut gaps: Vec<_> =
        claims.iter().filter(is_missing).map(|it| format!("no {:?}", it.role)).collect();
    if claims.len() != if setting.is_environmental { 1 } else { 2 } {
        gaps.push("a row is missing".to_string());
    }
    gaps
}

/// Checks each sentence against the recorded runs that **Show me** plays. It takes an effect's
/// direction and wording as declared, which `tests/runs/trade_offs/meanings.rs` checks.
pub fn claim_faults(pair: &SettingsChange) -> Vec<String> {
    let mut faults = Vec::new();
    for claim in pair.claims() {
        let mut check = |is_fine: bool, fault: &str| {
            faults.extend((!is_fine).then(|| format!("{fault}: {}", claim.text)));
        };
        check(claim.text.split_whitespace().count() <= WORDS_MAX, "too long");
        check(is_sentence(&claim.text), "not a sentence");
        if matches!(claim.basis, ClaimBasis::Declared { .. }) {
            let declared = pair.effects().find_map(|(_, effects)| match claim.role {
                Role::Gain | Role::Effect => effects.fallback_gain,
                Role::Price => effects.fallback_price,
            });
            check(declared.as_ref() == Some(&claim.text), "declared for the other row");
        }
        let Some((_, effect)) = &claim.demonstrated_effect else { continue };
        let Some(Demonstration { title, runs, is_same_script, stop_time, .. }) =
            pair.demonstration(&claim)
        else {
            check(false, "the recorded runs do not differ");
            continue;
        };
        let [before, now] = [0, 1].map(|side| effect.figure.read(&runs[side].trace));
        let rank = |value: Option<f64>| match value {
            Some(value) if effect.figure.is_more_better => -value,
            value => value.unwrap_or(f64::INFINITY),
        };
        let (role, sentence) = if rank(now) < rank(before) {
            (Role::Gain, &effect.text_if_better)
        } else {
            (Role::Price, &effect.text_if_worse)
        };
        let [before, now] = [before, now].map(|it| effect.figure.unit.text(it));
        let said =
            sentence.as_ref().map(|it| it.replace("{before}", &before).replace("{now}", &now));
        check([role, Role::Effect].contains(&claim.role), "the runs differ the other way");
        let worse = [role == Role::Gain, role == Role::Price];
        check(runs.iter().map(|it| it.is_worse).eq(worse), "the other side is marked as worse");
        check(said.as_ref() == Some(&claim.text), "the runs have other figures");
        check(is_same_script || effect.queries[0] != effect.queries[1], "the scripts differ");
        check(runs[0].outcome.text != runs[1].outcome.text, "the outcomes read the same");
        check(is_sentence(&title), "the title is not a sentence");
        for side in &runs {
            let (trace, outcome) = (&side.trace, &side.outcome);
            check(trace.complaints.is_empty(), &format!("{} has a complaint", side.link));
            check(is_sentence(&outcome.text), &format!("“{}” is not a sentence", outcome.text));
            check(outcome.event <= trace.last(), "the outcome is beyond the run");
            // A large cluster has no narrow scene, and the page then shows the wide one.
            let draw =
                |it| view::stage::scene(trace, trace.event_at(stop_time), it, &Default::default());
            let scene = draw(Room::Narrow).or_else(|| draw(Room::Wide));
            check(scene.is_some(), &format!("{} has no scene", side.link));
        }
    }
    faults
}

fn is_sentence(text: &str) -> bool {
    let plain = text.replace("**", "");
    plain.ends_with(['.', '”'])
        && !plain.starts_with(|first: char| first.is_ascii_lowercase())
        && !plain.contains(['{', '}', '*'])
        && !plain.contains("not never")
        && text.matches("**").count().is_multiple_of(2)
}
