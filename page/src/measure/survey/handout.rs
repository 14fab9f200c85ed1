//! The saved file of a survey: its charts and its verdict, and its tables unless the page folds
//! them away.

use super::charts::{format_summary, graph_of, legend_of, summarize, tail_label};
use super::violations::{finding_text, unbroken_text};
use super::{INTERVALS, SurveyChart};
use crate::measure::handout::interventions_note;
use crate::measure::own_broken_rules;
use crate::measure::place::sweep_id;
use crate::save::offer::{Savable, Subject};
use lesson::link::Link;
use lesson::{Plot, Sweep, format_rounded, pluralize};
use measure::survey::Survey;
use patternscope::patterns::catalog;
use session::Session;
use std::rc::Rc;
use view::chart::sweep::graph;
use view::handout::{Block, Cell, Handout, Table, csv_number};
use yew::prelude::*;

const GRAPH_HEIGHT: f64 = 300.0;

impl SurveyChart {
    /// Offers the results so far, if there are any.
    pub(super) fn savable(&self, session: &Session) -> Html {
        let has_runs = |(survey, _): &(Rc<Survey>, f64)| survey.progress() > 0.0;
        let Some((survey, _)) = self.snapshot.clone().filter(has_runs) else { return html! {} };
        let (sweep, metric) = (self.sweep, self.metric(session));
        let subject = if survey.varied_param.is_some() { Subject::Chart } else { Subject::Table };
        let name = sweep.map_or("seeds".to_string(), |sweep| sweep_id(sweep.name));
        let is_bare = self.leaves_story_out(session);
        let content = move |session: Rc<Session>| match sweep {
            Some(sweep) => of_sweep(&session, &survey, sweep),
            None => {
                let mut handout = of_seeds(&session, &survey, Plot::of(metric));
                handout.notes.push(if is_bare {
                    "Measured without the story and any interventions.".to_string()
                } else {
                    interventions_note(&session.trace)
                });
                handout
            }
        };
        html! { <Savable {subject} {name} content={Callback::from(content)} /> }
    }
}

fn of_sweep(session: &Session, survey: &Survey, sweep: &Sweep) -> Handout {
    let mut handout = results(session, survey, sweep.plots);
    handout.blocks.insert(0, Block::Paragraph(sweep.watch.to_string()));
    Handout { title: sweep.title.to_string(), ..handout }
}

fn of_seeds(session: &Session, survey: &Survey, plot: Plot) -> Handout {
    let mut handout = results(session, survey, &[plot]);
    handout.blocks.push(Block::Table(table(survey, &plot)));
    let rules = own_broken_rules(session, survey.varied_param.map(|over| over.name));
    handout.blocks.splice(..0, rules.map(Block::Warning));
    let metric = session.trace.metrics.iter().find(|metric| metric.name == plot.metric);
    let each = survey.varied_param.map(|over| format!(", for each {}", over.label));
    let (label, each) = (metric.map_or("", |metric| metric.label), each.unwrap_or_default());
    Handout { title: format!("With other seeds{each}: {label}"), ..handout }
}

/// Returns all that both kinds of survey have.
fn results(session: &Session, survey: &Survey, plots: &[Plot]) -> Handout {
    let mut blocks = Vec::new();
    let (done, asked) = (survey.completed_runs(), survey.runs_per_row);
    let mut method = format!("Each figure is the mean of {}.", pluralize(asked, "run"));
    if survey.progress() < 1.0 {
        let all = asked * survey.rows().count() as u32;
        let text = format!("This was saved after {done} of {all} runs, so it is not final.");
        blocks.push(Block::Warning(text));
        method = format!("Each figure is the mean of up to {}.", pluralize(asked, "run"));
    }
    if survey.varied_param.is_some() {
        blocks.extend(legend_of(survey, plots, Handout::WIDTH).map(|it| Block::Drawings(vec![it])));
        for pair in plots.chunks(2) {
            let width = (Handout::WIDTH + Handout::GAP) / pair.len() as f64 - Handout::GAP;
            let draw = |plot: &Plot| {
                graph(&graph_of(survey, plot, &summarize(survey, plot)), width, GRAPH_HEIGHT)
                    .drawing
            };
            blocks.push(Block::Drawings(pair.iter().map(draw).collect()));
        }
    }
    let lesson = catalog().get(&survey.link.pattern);
    let findings = lesson.map(|lesson| survey.findings(lesson)).unwrap_or_default();
    blocks.extend(findings.iter().map(|it| Block::Warning(finding_text(survey, it))));
    blocks.extend(findings.is_empty().then(|| Block::Paragraph(unbroken_text(survey))));
    let mut notes = vec![format!("{method} {INTERVALS}.")];
    notes.extend(plots.iter().filter_map(|plot| survey.missing_note(lesson?, plot.metric)));
    for source in plots.iter().flat_map(|plot| survey.theory_sources(plot.metric)) {
        notes.push(format!("Theory: {source}."));
    }
    notes.dedup();
    let links: Vec<Link> = survey.rows().map(|row| row.link(1)).collect();
    notes.push(session.settings().shared_settings(&links, &[]));
    Handout { blocks, notes, records: records(survey, plots), ..Handout::default() }
}

/// Returns the table of a survey that has one line.
fn table(survey: &Survey, plot: &Plot) -> Table {
    let stats = summarize(survey, plot);
    let has_theory = !survey.theory_sources(plot.metric).is_empty();
    let over = survey.varied_param.map_or("", |over| over.label);
    let head = [over, "measured", tail_label(&stats)].into_iter();
    let mut rows = vec![head.chain(has_theory.then_some("theory")).map(Cell::heading).collect()];
    for (row, stats) in survey.rows().zip(stats.iter().flatten()) {
        let summary = stats.as_ref().map(|(summary, _)| summary);
        let texts = [
            Some(if row.value.is_empty() { "mean" } else { &row.value }.to_string()),
            summary.map(|it| format_summary(it, plot)),
            summary.map(|it| format_rounded(it.p999)),
        ];
        let theory = row.prediction_for(plot.metric).map(|it| format_rounded(it.mean));
        let texts = texts.into_iter().chain(has_theory.then_some(theory));
        rows.push(texts.map(|text| Cell::new(text.as_deref().unwrap_or("–"))).collect());
    }
    Table(rows)
}

/// Returns a record for each point of each plot. Columns that would be empty are left out.
fn records(survey: &Survey, plots: &[Plot]) -> Vec<Vec<String>> {
    let over = survey.varied_param.map_or("", |over| over.label);
    let head = [
        "Figure",
        "Line",
        over,
        "Mean",
        "95% from",
        "95% to",
        "Theory",
        "99.9th percentile",
        "Runs",
    ];
    let mut all = vec![head.map(String::from).to_vec()];
    for plot in plots {
        for (line, stats) in survey.curves.iter().zip(summarize(survey, plot)) {
            for (row, stats) in line.rows.iter().zip(stats) {
                let summary = stats.map(|(summary, _)| summary);
                let (low, high) = summary.map(|it| it.confidence_interval).unzip();
                let theory = row.prediction_for(plot.metric).map(|it| it.mean);
                let count = Some(summary.map_or(0.0, |it| f64::from(it.count)));
                let numbers = [
                    summary.map(|it| it.mean),
                    low,
                    high,
                    theory,
                    summary.map(|it| it.p999),
                    count,
                ];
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
