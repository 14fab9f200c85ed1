//! A survey as a chart: one of the pattern's sweeps, or **With other seeds**, whose choices follow
//! its id in a link, as in `tab=measure.seeds~figure:stale_reads,each:w,story:off`.

use super::{Description, interventions_note, own_broken_rules};
use crate::Session;
use crate::trade_offs::{split_assumptions, with_assumptions};
use lesson::link::Link;
use lesson::run::SampleSummary;
use lesson::{AnyLesson, AxisScale, MetricKind, Plot, Sweep, pluralize};
use measure::survey::{Finding, Survey, SurveyCurve, SurveyRow};
use measure::wording::{MISSING, format_significant};
use view::Drawing;
use view::chart::sweep::{Graph, GraphLine, graph, legend};
use view::handout::{Block, Cell, Handout, Table, csv_number};

/// The id of **With other seeds**.
pub const SEEDS: &str = "seeds";
/// Number of its runs for each value of the varied setting.
pub const RUNS: u32 = 400;
const GRAPH_HEIGHT: f64 = 300.0;
/// With fewer samples, the 99.9th percentile is just the maximum.
const TAIL_SAMPLES_MIN: u32 = 1_000;
const TAILS: [&str; 2] = ["largest", "99.9th percentile"];
const IN_FREE_PLAY: &str = " Each run repeats your actions, including Traffic, and goes on for at \
    least two more minutes. Its counts cover all requests, but the scoreboard’s rates cover the \
    last 20.";

/// The choices in the form of **With other seeds**.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Choices {
    /// The name of the metric. The default is the first.
    pub metric: Option<String>,
    /// The name of the varied setting.
    pub varied: Option<String>,
    /// Whether the pattern's workload replaces the story and all interventions.
    pub without_story: bool,
}

impl Choices {
    /// Reads a section of the tab Measure, unless it has only the chart's id.
    pub fn parse(section: &str) -> Option<Choices> {
        let pairs = Some(split_assumptions(section).1).filter(|all| !all.is_empty())?;
        let get = |name: &str| Some(pairs.iter().rfind(|it| it.0 == name)?.1.clone());
        let without_story = get("story").is_some_and(|it| it == "off");
        Some(Choices { metric: get("figure"), varied: get("each"), without_story })
    }

    /// Returns the section that [`parse`](Self::parse) reads.
    pub fn section(&self, session: &Session) -> String {
        let all = [
            ("figure", Some(self.plot(session).metric)),
            ("each", self.varied.as_deref()),
            ("story", self.without_story.then_some("off")),
        ];
        let pairs = all.iter().filter_map(|(name, it)| Some((name.to_string(), (*it)?.into())));
        with_assumptions(SEEDS, &pairs.collect())
    }

    pub fn plot(&self, session: &Session) -> Plot {
        let all = &session.trace.metrics;
        let chosen = all.iter().find(|metric| Some(metric.name) == self.metric.as_deref());
        Plot::of(chosen.or(all.first()).map_or("", |metric| metric.name))
    }
}

/// Returns the run with the pattern's measuring workload and no interventions. Returns `None` if
/// that workload would change no setting.
pub fn link_without_story(session: &Session) -> Option<Link> {
    Survey::workload_link(&session.link, session.declared.study.many_runs_query)
}

/// Returns the paragraph above **With other seeds**.
pub fn seeds_lead(session: &Session) -> String {
    let more = if session.live().is_some() { IN_FREE_PLAY } else { "" };
    format!(
        "Repeats this run with {RUNS} seeds, so that the random delays and losses differ.{more}"
    )
}

/// A survey with the conditions under which it was started, which outlast a change of the session.
#[derive(Clone)]
pub struct Study {
    pub survey: Survey,
    pub lesson: &'static dyn AnyLesson,
    pub sweep: Option<&'static Sweep>,
    /// Whether its runs have the pattern's workload in place of the story.
    pub is_without_story: bool,
    conditions: Description,
}

impl Study {
    pub fn of_sweep(session: &Session, sweep: &'static Sweep) -> Option<Study> {
        let lesson = session.lesson()?;
        let survey = Survey::from_sweep(lesson, sweep);
        let method = vec![session.settings().shared_settings(&row_links(&survey), &[])];
        let conditions = Description { lead: sweep.watch.into(), method, ..Description::default() };
        Some(Study { survey, lesson, sweep: Some(sweep), is_without_story: false, conditions })
    }

    /// Repeats the session's run `runs` times for each value.
    pub fn of_seeds(session: &Session, choices: &Choices, runs: u32) -> Option<Study> {
        let bare = link_without_story(session).filter(|_| choices.without_story);
        let (settings, workload) = (session.settings(), session.declared.study.many_runs_query);
        let (lesson, link) = (session.lesson()?, bare.clone());
        let link = link.unwrap_or_else(|| settings.measured_link());
        let survey = Survey::new(lesson, &link, choices.varied.as_deref(), runs);
        let survey = survey.with_row_links(|name, text| {
            let row = settings.survey_row(name, text)?;
            let Some(bare) = &bare else { return Some(row) };
            let row = Survey::workload_link(&row, workload).unwrap_or_else(|| bare.clone());
            Some(row.with_param(name, Some(text)))
        });
        let (links, varied) = (row_links(&survey), survey.varied_param.map(|it| it.name));
        let is_slowed = !settings.story_delays(&session.link).is_empty();
        let events = match varied {
            _ if bare.is_some() => "without the story and your interventions",
            _ if !is_slowed => "with the events of this run, including your interventions",
            None => {
                "with the events of this run, in which the story slows some messages on purpose"
            }
            Some(_) => {
                "with the events of this run, but without the delays that the story adds for some \
                 values"
            }
        };
        let mut method =
            Vec::from_iter(bare.is_none().then(|| interventions_note(session, &links)));
        method.push(settings.shared_settings(&links, &[]));
        let conditions = Description {
            warnings: Vec::from_iter(own_broken_rules(session, varied)),
            lead: seeds_lead(session),
            notes: vec![format!("Measured {events}.")],
            method,
            ..Description::default()
        };
        Some(Study { survey, lesson, sweep: None, is_without_story: bare.is_some(), conditions })
    }

    /// Describes the results so far, for the metrics of `plots`.
    pub fn describe(&self, plots: &[Plot]) -> Description {
        let (survey, mut all) = (&self.survey, self.conditions.clone());
        let each = survey.varied_param.map(|over| format!(", for each {}", over.label));
        let (label, each) = (survey.label(plots[0].metric), each.unwrap_or_default());
        all.title = match self.sweep {
            Some(sweep) => sweep.title.to_string(),
            None => format!("With other seeds{each}: {label}"),
        };
        all.notes.extend(plots.iter().filter_map(|it| survey.missing_note(self.lesson, it.metric)));
        all.notes.dedup();
        let most = if survey.progress() < 1.0 { "up to " } else { "" };
        let runs = pluralize(survey.runs_per_row, "run");
        let means = format!(
            "Each figure is the mean of {most}{runs}. Bands and ± are 95% intervals of the mean."
        );
        all.method.insert(0, means);
        let sources = plots.iter().flat_map(|plot| survey.theory_sources(plot.metric));
        all.method.extend(sources.map(|source| format!("Theory: {source}.")));
        all.method.dedup();
        all
    }

    /// Returns the saved file: the charts, the verdict, and the table unless it is folded away.
    pub fn handout(&self, plots: &[Plot]) -> Handout {
        let (survey, mut blocks) = (&self.survey, Vec::new());
        if survey.progress() < 1.0 {
            let done = survey.completed_runs();
            let all = survey.runs_per_row * survey.rows().count() as u32;
            let text = format!("This was saved after {done} of {all} runs, so it is not final.");
            blocks.push(Block::Warning(text));
        }
        if survey.varied_param.is_some() {
            let legend = legend_of(survey, plots, Handout::WIDTH);
            blocks.extend(legend.map(|it| Block::Drawings(vec![it])));
            for pair in plots.chunks(2) {
                let width = (Handout::WIDTH + Handout::GAP) / pair.len() as f64 - Handout::GAP;
                let draw = |plot: &Plot| {
                    let lines = graph_of(survey, plot, &summarize(survey, plot));
                    graph(&lines, width, GRAPH_HEIGHT).drawing
                };
                blocks.push(Block::Drawings(pair.iter().map(draw).collect()));
            }
        }
        let findings = survey.findings(self.lesson);
        blocks.extend(findings.iter().map(|it| Block::Warning(finding_text(survey, it))));
        blocks.extend(findings.is_empty().then(|| Block::Paragraph(unbroken_text(survey))));
        if self.sweep.is_none() {
            let mut rows = table(survey, &plots[0], &summarize(survey, &plots[0])).into_iter();
            let head = rows.next().into_iter().flatten().map(Cell::heading).collect();
            let rows = rows.map(|row| row.into_iter().map(Cell::new).collect());
            blocks.push(Block::Table(Table([head].into_iter().chain(rows).collect())));
        }
        self.describe(plots).handout(blocks, records(survey, plots))
    }
}

fn row_links(survey: &Survey) -> Vec<Link> {
    survey.rows().map(|row| row.link(1)).collect()
}

/// The statistics of one plotted point. `None` if no run for that point has reported the metric.
pub type RowStats = Option<SampleSummary>;

/// Summarizes every row of every series, indexed by series and then by row. This sorts all samples,
/// so it is done once and shared by the chart and the table.
pub fn summarize(survey: &Survey, plot: &Plot) -> Vec<Vec<RowStats>> {
    let of_line = |line: &SurveyCurve| line.rows.iter().map(|row| row.summary(plot)).collect();
    survey.curves.iter().map(of_line).collect()
}

/// Returns the legend of `plots`, unless each has a single line.
pub fn legend_of(survey: &Survey, plots: &[Plot], width: f64) -> Option<Drawing> {
    let names: Vec<&str> = survey.curves.iter().map(|line| line.name).collect();
    let theory = plots.iter().any(|plot| !survey.theory_sources(plot.metric).is_empty());
    (theory || names.len() > 1).then(|| legend(&names, theory.then_some("theory"), width))
}

pub fn graph_of(survey: &Survey, plot: &Plot, stats: &[Vec<RowStats>]) -> Graph {
    let dot = |(row, stats): (&SurveyRow, &RowStats)| {
        let expected = row.prediction_for(plot.metric).map(|theory| theory.mean);
        (*stats, expected)
    };
    let line = |(line, stats): (&SurveyCurve, &Vec<RowStats>)| GraphLine {
        name: line.name.to_string(),
        data_points: line.rows.iter().zip(stats).map(dot).collect(),
    };
    let value = |row: &SurveyRow| (row.value.clone(), row.numeric_value.map(|it| it as f64));
    Graph {
        title: survey.label(plot.metric).to_string(),
        varied_param_name: survey.varied_param.map_or(String::new(), |over| over.label.to_string()),
        x_values: survey.curves[0].rows.iter().map(value).collect(),
        x_spacing: survey.varied_param.map_or(AxisScale::Linear, |over| over.spacing),
        y_spacing: plot.y_scale,
        lines: survey.curves.iter().zip(stats).map(line).collect(),
    }
}

/// Formats a summary as "12.5 ± 0.4", or a proportion as "0.03 (0.01–0.08)".
pub fn format_summary(summary: &SampleSummary, plot: &Plot) -> String {
    let [mean, low, high, margin] = [
        summary.mean,
        summary.confidence_interval.0,
        summary.confidence_interval.1,
        summary.margin(),
    ]
    .map(format_significant);
    match plot.metric_kind {
        MetricKind::Amounts => format!("{mean} ± {margin}"),
        MetricKind::Indicators => format!("{mean} ({low}–{high})"),
    }
}

pub fn finding_text(survey: &Survey, Finding { statement, count, .. }: &Finding) -> String {
    format!("In {count} of {}, {statement}.", pluralize(survey.completed_runs(), "run"))
}

pub fn unbroken_text(survey: &Survey) -> String {
    format!("No guarantee was broken in {}.", pluralize(survey.completed_runs(), "run"))
}

/// Returns the index in [`TAILS`] of the heading of a plot's tail.
fn tail(stats: &[Vec<RowStats>]) -> usize {
    usize::from(stats.iter().flatten().flatten().all(|it| it.count >= TAIL_SAMPLES_MIN))
}

/// Returns the headings of the table of `plot`, and then the texts for each of [`Survey::rows`].
pub fn table(survey: &Survey, plot: &Plot, stats: &[Vec<RowStats>]) -> Vec<Vec<String>> {
    let over = survey.varied_param.map_or("", |over| over.label);
    let mut rows =
        vec![[over, "measured", "theory", TAILS[tail(stats)]].map(String::from).to_vec()];
    for (row, stats) in survey.rows().zip(stats.iter().flatten()) {
        let texts = [
            Some(if row.value.is_empty() { "mean" } else { &row.value }.to_string()),
            stats.map(|it| format_summary(&it, plot)),
            row.prediction_for(plot.metric).map(|it| format_significant(it.mean)),
            stats.map(|it| format_significant(it.p999)),
        ];
        let missing = if row.completed_runs > 0 { MISSING } else { "…" };
        rows.push(texts.map(|text| text.unwrap_or_else(|| missing.to_string())).to_vec());
    }
    if survey.theory_sources(plot.metric).is_empty() {
        rows.iter_mut().for_each(|row| _ = row.remove(2));
    }
    rows
}

/// Returns a record for each point of each plot. Columns that would be empty are left out.
fn records(survey: &Survey, plots: &[Plot]) -> Vec<Vec<String>> {
    let over = survey.varied_param.map_or("", |over| over.label);
    let [few, many] = TAILS;
    let head =
        ["Figure", "Line", over, "measured", "95% from", "95% to", "theory", few, many, "Runs"];
    let mut all = vec![head.map(String::from).to_vec()];
    for plot in plots {
        let stats = summarize(survey, plot);
        let tail = tail(&stats);
        for (line, stats) in survey.curves.iter().zip(stats) {
            for (row, summary) in line.rows.iter().zip(stats) {
                let (low, high) = summary.map(|it| it.confidence_interval).unzip();
                let theory = row.prediction_for(plot.metric).map(|it| it.mean);
                let [few, many] = [0, 1].map(|it| summary.filter(|_| it == tail).map(|it| it.p999));
                let count = Some(summary.map_or(0.0, |it| f64::from(it.count)));
                let numbers = [summary.map(|it| it.mean), low, high, theory, few, many, count];
                let names = [survey.label(plot.metric), line.name, &row.value].map(String::from);
                let numbers = numbers.map(|it| it.map(csv_number).unwrap_or_default());
                all.push([&names[..], &numbers].concat());
            }
        }
    }
    for column in (0..head.len()).rev() {
        if all[1..].iter().all(|record| record[column].is_empty()) {
            all.iter_mut().for_each(|record| _ = record.remove(column));
        }
    }
    all
}
