//! Many runs with other luck: what is measured, beside what theory expects.
//!
//! ```text
//! survey ── a line for every setting ── a row for every value ── a run for every seed
//! ```
//!
//! There is one mechanism for what a pattern declares ([`Sweep`]) and for what somebody asks of the
//! experiment at hand (one line). Its runs are made in parcels, by whoever has time.

mod table;
mod tally;

use crate::lesson::statement::violation_by_title;
use crate::lesson::{
    AnyLesson, Figures, Kind, Param, Params, Plot, Spacing, Sweep, Theory, Value, Values,
};
use crate::link::Link;
use crate::run::Summary;
use crate::sim::sorted::{SortedMap, sort_by_key};
pub use tally::Tally;
use tally::seeded;

/// The most runs a row may have.
pub const RUNS_MAX: u32 = 10_000;
/// The most rows of a line whose values nobody declared.
const ROWS_MAX: i64 = 9;

/// Many runs of a link, or of several links that differ in a parameter or two.
#[derive(Clone, Debug, PartialEq)]
pub struct Survey {
    /// The experiment.
    pub link: Link,
    /// What is varied; `None` when nothing is.
    pub over: Option<Over>,
    /// Runs asked for, for each row.
    pub runs: u32,
    /// What was measured, at least one line.
    pub lines: Vec<SurveyLine>,
}

/// The parameter that is varied.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Over {
    /// Its name in links.
    pub name: &'static str,
    /// How the form calls it.
    pub label: &'static str,
    /// How its values are spaced.
    pub spacing: Spacing,
}

/// The runs under one setting.
#[derive(Clone, Debug, PartialEq)]
pub struct SurveyLine {
    /// What it is called; empty when there is only one.
    pub name: &'static str,
    /// Its link, before the parameter is varied.
    pub link: Link,
    /// What was measured, at least one row.
    pub rows: Vec<SurveyRow>,
}

/// The runs for one value of the varied parameter.
#[derive(Clone, Debug, PartialEq)]
pub struct SurveyRow {
    /// The value, as text; empty when nothing is varied.
    pub value: String,
    /// The value as an amount, microseconds for a length of time; `None` where it is none.
    pub amount: Option<i64>,
    /// Runs made so far.
    pub done: u32,
    /// Every figure measured, by metric.
    pub samples: SortedMap<&'static str, Sample>,
    /// How often a property was found broken, and the first seed with which it was.
    pub broken: SortedMap<&'static str, (u32, u32)>,
    /// What theory expects; nothing before the first run.
    pub theory: Vec<Theory>,
    link: Link,
    /// The seeds that were run, from one to another.
    made: Vec<(u32, u32)>,
}

/// A guarantee that is broken in some runs of a survey.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Finding {
    /// The plain statement of what happened.
    pub statement: String,
    /// Number of runs in which it happened.
    pub count: u32,
    /// One of those runs.
    pub example: Link,
}

/// Runs to be made: of which row, of what, and with which seeds.
pub type Parcel = (usize, Link, (u32, u32));

/// What was measured of a metric.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sample {
    /// How people call the metric.
    pub label: &'static str,
    /// The figures, in order of seeds.
    pub figures: Vec<f64>,
    /// The seed of each.
    pub seeds: Vec<u32>,
}

impl Survey {
    /// A survey of `link` with seeds 1 to `runs`, for up to nine values of `vary`.
    pub fn new(lesson: &dyn AnyLesson, link: &Link, vary: Option<&str>, runs: u32) -> Survey {
        let params = lesson.params();
        let (values, _) = params.resolve(&link.params);
        let found =
            vary.and_then(|name| Some((params.get(name)?, spread(&params, &values, name)?)));
        let (over, texts) = match found {
            Some((param, texts)) => {
                let spacing = match param.kind {
                    Kind::Span => Spacing::Log,
                    _ => Spacing::Linear,
                };
                (Some(Over { name: param.name, label: param.label, spacing }), texts)
            }
            None => (None, vec![String::new()]),
        };
        let link = link.experiment();
        let rows = texts.into_iter().map(|text| SurveyRow::new(&params, &link, over, text));
        let lines = vec![SurveyLine { name: "", link: link.clone(), rows: rows.collect() }];
        Survey { link, over, runs: runs.clamp(1, RUNS_MAX), lines }
    }

    /// The survey that `lesson` declares.
    ///
    /// # Panics
    /// When the parameter that it varies does not exist: a mistake in a pattern, found by a test.
    pub fn declared(lesson: &dyn AnyLesson, sweep: &Sweep) -> Survey {
        let (params, pattern) = (lesson.params(), lesson.about().name);
        let param = params.get(sweep.over).expect("a sweep over a parameter of the pattern");
        let over = Some(Over { name: param.name, label: param.label, spacing: sweep.spacing });
        let line = |setting| {
            let link = sweep.link(pattern, setting);
            let row = |text: &&str| SurveyRow::new(&params, &link, over, text.to_string());
            let rows = sweep.values.iter().map(row).collect();
            SurveyLine { name: setting.name, link, rows }
        };
        let link = Link::parse(&format!("{pattern}?{}", sweep.base));
        let lines = sweep.settings().iter().map(line).collect();
        Survey { link, over, runs: sweep.seeds.clamp(1, RUNS_MAX), lines }
    }

    /// The link under which `measure` measures the pattern and not the script of its story: the
    /// same parameters, and nothing done by script or by hand. `None` when there is nothing to
    /// measure so, or the link is like that already.
    pub fn bare(link: &Link, measure: &str) -> Option<Link> {
        let asked = Link::parse(&format!("{}?{measure}", link.pattern)).params;
        let set = |link: Link, (name, value): &(String, String)| link.with_param(name, Some(value));
        let bare = asked.iter().fold(link.experiment(), set);
        (bare.params != link.params).then(|| Link { acts: Vec::new(), skips: Vec::new(), ..bare })
    }

    /// Makes one more run; false when all have been made. Rows take turns, so that an early look
    /// shows all of them.
    pub fn advance(&mut self, lesson: &dyn AnyLesson) -> bool {
        let rows = self.rows().enumerate();
        let open = rows.filter_map(|(at, row)| Some((at, row, row.open(self.runs).next()?.0)));
        let Some((at, row, seed)) = open.min_by_key(|(_, row, _)| row.done) else { return false };
        let tally = Tally::of(lesson, &row.link, (seed, seed), || false);
        self.take(at, tally);
        true
    }

    /// The runs that are still to be made, in parcels for about so many hands.
    pub fn parcels(&self, hands: usize) -> Vec<Parcel> {
        let open = self
            .rows()
            .enumerate()
            .flat_map(|(at, row)| row.open(self.runs).map(move |(from, to)| (at, row, from, to)));
        let open: Vec<_> = open.collect();
        let parts = hands.div_ceil(open.len().max(1)) as u32;
        let parcel = |(at, row, from, to): (usize, &SurveyRow, u32, u32)| {
            let size = (to - from + 1).div_ceil(parts).max(1);
            let first = (from..=to).step_by(size as usize);
            let parcel = move |first| (at, row.link.clone(), (first, to.min(first + size - 1)));
            first.map(parcel).collect::<Vec<Parcel>>()
        };
        open.into_iter().flat_map(parcel).collect()
    }

    /// Adds what was measured of the row at this place.
    pub fn take(&mut self, at: usize, tally: Tally) {
        if let Some(row) = self.lines.iter_mut().flat_map(|line| &mut line.rows).nth(at) {
            row.take(tally);
        }
    }

    /// Every row of every line.
    pub fn rows(&self) -> impl Iterator<Item = &SurveyRow> {
        self.lines.iter().flat_map(|line| &line.rows)
    }

    /// Returns the guarantees that are broken in any row, the most frequent first.
    pub fn findings(&self, lesson: &dyn AnyLesson) -> Vec<Finding> {
        let mut all: Vec<Finding> = Vec::new();
        for row in self.rows() {
            for (title, &(count, seed)) in &row.broken {
                let statement = violation_by_title(lesson, title);
                match all.iter_mut().find(|known| known.statement == statement) {
                    Some(known) => known.count += count,
                    None => all.push(Finding { statement, count, example: row.link(seed) }),
                }
            }
        }
        sort_by_key(&mut all, |finding| u32::MAX - finding.count);
        all
    }

    /// The share of runs made, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let done: u32 = self.rows().map(|row| row.done).sum();
        f64::from(done) / (f64::from(self.runs) * self.rows().count().max(1) as f64)
    }

    /// How people call a metric; empty before it was first measured.
    pub fn label(&self, metric: &str) -> &'static str {
        let labels = self.rows().filter_map(|row| Some(row.samples.get(metric)?.label));
        labels.into_iter().next().unwrap_or_default()
    }

    /// Where what theory expects of a metric comes from, each source once.
    pub fn sources(&self, metric: &str) -> Vec<&'static str> {
        let mut all: Vec<&str> = Vec::new();
        for theory in self.rows().filter_map(|row| row.expected(metric)) {
            if !all.contains(&theory.source) {
                all.push(theory.source);
            }
        }
        all
    }

    /// Whether a run of `link` is one of its runs.
    pub fn has(&self, link: &Link) -> bool {
        let plain = |link: &Link| link.experiment().with_param("seed", None);
        let wanted = plain(link);
        self.rows().any(|row| plain(&row.link) == wanted)
    }

    /// Parameters that can be varied, beside `values`.
    pub fn varying(params: &Params, values: &Values) -> Vec<&'static str> {
        let chosen = |param: &&Param| values.get(param.name) != Value::Several(0);
        let names = params.applying(values).filter(chosen).map(|param| param.name);
        names.filter(|name| *name != "seed").collect()
    }
}

impl SurveyRow {
    fn new(params: &Params, line: &Link, over: Option<Over>, value: String) -> SurveyRow {
        let link = match over {
            Some(over) => line.clone().with_param(over.name, Some(&value)),
            None => line.clone(),
        };
        let (values, _) = params.resolve(&link.params);
        let amount = over.and_then(|over| match values.get(over.name) {
            Value::Number(amount) => Some(amount),
            Value::Span(span) => i64::try_from(span.0).ok(),
            _ => None,
        });
        let (samples, broken) = (SortedMap::new(), SortedMap::new());
        let (theory, made) = (Vec::new(), Vec::new());
        SurveyRow { value, amount, done: 0, samples, broken, theory, link, made }
    }

    /// The run with this seed.
    pub fn link(&self, seed: u32) -> Link {
        seeded(&self.link, seed)
    }

    /// What was measured for this chart; `None` when no run had it.
    pub fn summary(&self, plot: &Plot) -> Option<Summary> {
        let figures = &self.samples.get(plot.metric)?.figures;
        match plot.figures {
            Figures::Amounts => Summary::of(figures),
            Figures::Shares => Summary::share(figures),
        }
    }

    /// The run whose figure is nearest to the mean of all.
    pub fn typical(&self, plot: &Plot) -> Option<Link> {
        self.nearest(plot, self.summary(plot)?.mean)
    }

    /// The run whose figure is nearest to this one.
    pub fn nearest(&self, plot: &Plot, figure: f64) -> Option<Link> {
        let sample = self.samples.get(plot.metric)?;
        let all = sample.figures.iter().zip(&sample.seeds);
        let off = |(value, _): &(&f64, &u32)| (**value - figure).abs();
        let nearest = all.min_by(|a, b| off(a).total_cmp(&off(b)));
        nearest.map(|(_, seed)| self.link(*seed))
    }

    /// What theory expects of the mean of `metric`.
    pub fn expected(&self, metric: &str) -> Option<&Theory> {
        self.theory.iter().find(|theory| theory.metric == metric)
    }
}

/// Up to nine values of a parameter, as text: every word, or numbers spread over its range.
fn spread(params: &Params, values: &Values, name: &str) -> Option<Vec<String>> {
    let param = params.get(name)?;
    let (least, most) = param.range_for(values);
    let amounts: Vec<i64> = match param.kind {
        Kind::Choice(words) => {
            let words = words.iter().map(|(word, _)| *word);
            let offered = words.filter(|word| param.offers(values, Value::Choice(word)));
            return Some(offered.map(str::to_string).collect());
        }
        Kind::Several(_) => {
            let chosen = param.text(values.get(name));
            let mut texts = vec![param.text(Value::Several(0)), chosen];
            texts.dedup();
            return Some(texts);
        }
        Kind::Number { .. } => {
            let steps = (most - least).clamp(1, ROWS_MAX - 1);
            (0..=steps).map(|step| least + (most - least) * step / steps).collect()
        }
        // Lengths of time differ by orders of magnitude: double from a sixteenth of the default.
        Kind::Span => {
            let default = values.span_or_off(name).map_or(least.max(1_000), |span| span.0 as i64);
            (-4..=4)
                .map(|k: i32| if k < 0 { default >> -k } else { default << k })
                .filter(|us| (least..=most).contains(us))
                .collect()
        }
    };
    let mut texts: Vec<String> =
        amounts.into_iter().map(|amount| param.text(param.of(amount))).collect();
    texts.dedup();
    (!texts.is_empty()).then_some(texts)
}

#[cfg(test)]
mod tests;
