//! Prints a link's run in the format that the flags select, such as text, one-line JSON, `--svg` or
//! `--scene`. `--svg` has a fixed width, and `--scene` is wide by default. Also prints the results
//! and error messages of `--seeds`, `--sweep` and `--variants`.
//!
//! `crates/session/src/inspection/scene.rs` chooses what `--scene` shows, and
//! `crates/lesson/src/lesson/algorithm.rs` formats the output of `--algorithm`.

use super::break_it::break_it;
use super::cli::{Cli, rejected};
use super::story::{self, Change};
use super::{model_check, threads};
use export::json::{Document, SeedLine, end_word, transcript};
use export::mermaid::{mermaid, size_warning};
use export::shiviz::shiviz;
use lesson::AnyLesson;
use lesson::draw::Room;
use lesson::link::Link;
use lesson::run::Trace;
use measure::survey::Survey;
use measure::variants::VariantComparison;
use session::Session;
use std::fmt::Display;
use std::io::{self, Write};
use std::num::NonZeroUsize;
use std::ops::Range;
use view::{DrawingKind, SpacetimeOptions, diagram_with_charts, svg};

/// The style sheet for drawings, shared with the page.
pub(super) const DRAWING_CSS: &str = include_str!("../../static/drawing.css");

/// Number of seeds that a thread simulates at a time. Seeds are batched because handing one short
/// run to a thread takes about as long as simulating it.
const SEEDS_PER_BATCH: usize = 16;

/// The output that the flags ask for.
pub(super) enum OutputFormat {
    Text,
    Json,
    Algorithm,
    Mermaid,
    Shiviz,
    Svg,
    Scene(Room, Vec<Change>),
    Story(Vec<Change>),
    Seeds(Range<u64>),
    Variants(String),
    Sweep(String),
    Break,
    /// The name of the check, and the number of threads.
    Check(String, NonZeroUsize),
}

impl OutputFormat {
    /// Whether the output needs the link's run.
    pub(super) fn plays_link(&self) -> bool {
        !matches!(self, Self::Algorithm | Self::Sweep(_) | Self::Check(..))
    }

    /// Whether the output is a finding about many runs, which would not show that a default took
    /// the place of a typo.
    pub(super) fn measures(&self) -> bool {
        matches!(
            self,
            Self::Seeds(_) | Self::Variants(_) | Self::Sweep(_) | Self::Break | Self::Check(..)
        )
    }

    /// Whether the output is only about the settings that the user gave.
    pub(super) fn keeps_settings(&self) -> bool {
        !matches!(self, Self::Variants(_) | Self::Sweep(_) | Self::Check(..))
    }
}

pub(super) fn output_format(cli: &Cli) -> Result<OutputFormat, String> {
    if cli.room.is_some() && !cli.scene {
        return Err("--room needs --scene".to_string());
    }
    // clap has already checked that at most one of these flags is set.
    let formats = [
        cli.json.then_some(OutputFormat::Json),
        cli.svg.then_some(OutputFormat::Svg),
        cli.scene.then(|| OutputFormat::Scene(cli.room.unwrap_or(Room::Wide), cli.set.clone())),
        cli.story.then(|| OutputFormat::Story(cli.set.clone())),
        cli.mermaid.then_some(OutputFormat::Mermaid),
        cli.shiviz.then_some(OutputFormat::Shiviz),
        cli.algorithm.then_some(OutputFormat::Algorithm),
        cli.seeds.clone().map(OutputFormat::Seeds),
        cli.variants.clone().map(OutputFormat::Variants),
        cli.sweep.clone().map(OutputFormat::Sweep),
        cli.break_it.then_some(OutputFormat::Break),
        cli.check.clone().map(|name| OutputFormat::Check(name, cli.threads())),
    ];
    Ok(formats.into_iter().flatten().next().unwrap_or(OutputFormat::Text))
}

/// Prints the run of `link`, which is the full form of `typed`. A story and its scene also depend
/// on how the link was typed.
pub(super) fn print(
    lesson: &dyn AnyLesson,
    (typed, link): (&Link, &Link),
    output_format: OutputFormat,
    out: &mut impl Write,
) -> io::Result<()> {
    match output_format {
        OutputFormat::Text => {
            let trace = lesson.run(link);
            write!(out, "{}", transcript(&canonical_link(lesson, link, &trace), &trace))
        }
        OutputFormat::Algorithm => {
            let params = lesson.params();
            let (values, complaints) = params.resolve(&link.params);
            warn(complaints);
            let listing = lesson.algorithm(&values);
            if listing.rows.is_empty() {
                let why = format!("{} has no listing yet", lesson.about().title);
                return Err(io::Error::other(why));
            }
            write!(out, "{}", listing.text(&params, &values))
        }
        OutputFormat::Json => {
            let trace = lesson.run(link);
            let document = Document::new(&canonical_link(lesson, link, &trace), &trace);
            // The document has the link's complaints, so they are not printed as warnings.
            let (session, _) = story::open(typed, &[]).map_err(io::Error::other)?;
            serde_json::to_writer(&mut *out, &session.story().append_story(document))?;
            writeln!(out)
        }
        OutputFormat::Mermaid => {
            let trace = run_and_warn(lesson, link);
            let text = mermaid(&canonical_link(lesson, link, &trace), &trace);
            warn(size_warning(&text));
            write!(out, "{text}")
        }
        OutputFormat::Shiviz => write!(out, "{}", shiviz(&run_and_warn(lesson, link))),
        OutputFormat::Svg => {
            let trace = run_and_warn(lesson, link);
            write!(out, "{}", diagram_svg(&canonical_link(lesson, link, &trace), &trace))
        }
        OutputFormat::Scene(room, changes) => {
            write!(
                out,
                "{}",
                open_and_warn(typed, &changes)?.inspector().still_svg(room, DRAWING_CSS)
            )
        }
        OutputFormat::Story(changes) => {
            let session = open_and_warn(&story::told_link(lesson, typed), &changes)?;
            warn(session.live().map(|_| "this link opens free play, which has no story"));
            write!(out, "{}", session.story().printed_story())?;
            match session.trace.end_reason {
                end if end.is_final() || session.live().is_some() => Ok(()),
                limit => writeln!(out, "The run ends at a limit: {}.", end_word(limit)),
            }
        }
        OutputFormat::Variants(name) => {
            let link = &canonical_link(lesson, link, &lesson.run(link));
            let Some(mut variants) = VariantComparison::new(lesson, link, &name) else {
                return Err(io::Error::other(unknown_parameter(lesson, link, &name)));
            };
            while variants.advance(lesson) {}
            write!(out, "{variants}")
        }
        OutputFormat::Sweep(name) => {
            let sweep = lesson.tables().sweeps.iter().find(|sweep| sweep.name == name);
            let sweep = sweep.ok_or_else(|| io::Error::other(unknown_sweep(lesson, &name)))?;
            if !link.same_run(&Link::of(&link.pattern)) {
                let why = "a sweep uses its own settings; give only the name of the pattern";
                return Err(io::Error::other(why));
            }
            let mut survey = Survey::from_sweep(lesson, sweep);
            threads::measure(lesson, &mut survey);
            write!(out, "{}", survey.table(sweep))
        }
        OutputFormat::Break => {
            let params = lesson.params().canonicalize(&link.params);
            break_it(lesson, &Link { params, ..link.clone() }, out)
        }
        OutputFormat::Check(name, threads) => {
            if !link.same_run(&Link::of(&link.pattern)) {
                warn(["a check uses its own settings, so the rest of the link is ignored"]);
            }
            model_check::run_check(lesson, &name, threads, out)
        }
        OutputFormat::Seeds(seeds) => {
            let link = canonical_link(lesson, link, &lesson.run(link));
            let line = |seed: u64| {
                let trace = lesson.run(&link.clone().with_param("seed", Some(&seed.to_string())));
                serde_json::to_string(&SeedLine::new(seed, &trace))
            };
            let end = seeds.end;
            let lines =
                |first: u64| (first..end).take(SEEDS_PER_BATCH).map(line).collect::<Vec<_>>();
            threads::in_order(seeds.step_by(SEEDS_PER_BATCH), lines, |lines| {
                lines.into_iter().try_for_each(|line| writeln!(out, "{}", line?))
            })
        }
    }
}

/// Runs `link`, and reports its invalid parts on standard error. Used for output formats that
/// cannot include such complaints.
fn run_and_warn(lesson: &dyn AnyLesson, link: &Link) -> Trace {
    let trace = lesson.run(link);
    warn(&trace.complaints);
    trace
}

fn open_and_warn(link: &Link, changes: &[Change]) -> io::Result<Session> {
    let (session, warnings) = story::open(link, changes).map_err(io::Error::other)?;
    warn(warnings);
    Ok(session)
}

/// Prints to standard error. Unlike `eprintln!`, it does not panic if that is a closed pipe.
pub(super) fn warn(warnings: impl IntoIterator<Item = impl Display>) {
    for warning in warnings {
        let _ = writeln!(io::stderr(), "patternscope: {warning}");
    }
}

/// Returns the link in canonical form.
fn canonical_link(lesson: &dyn AnyLesson, link: &Link, trace: &Trace) -> Link {
    let params = lesson.params();
    let commands = lesson.commands(&params.resolve(&link.params).0);
    session::canonical_link(&params, &commands, trace, link.clone())
}

fn unknown_parameter(lesson: &dyn AnyLesson, link: &Link, name: &str) -> String {
    let params = lesson.params();
    let known =
        VariantComparison::comparable_params(&params, &params.resolve(&link.params).0).join(", ");
    let rejected = rejected(name);
    format!(
        "--variants needs a parameter with more than one value{rejected}; choose one of: {known}"
    )
}

fn unknown_sweep(lesson: &dyn AnyLesson, name: &str) -> String {
    let known: Vec<&str> = lesson.tables().sweeps.iter().map(|sweep| sweep.name).collect();
    let known = if known.is_empty() { "none".to_string() } else { known.join(", ") };
    format!("--sweep needs the name of a sweep{}; this pattern declares: {known}", rejected(name))
}

/// Renders the space-time diagram of the whole run, with the playhead at the link's event or at the
/// end.
fn diagram_svg(link: &Link, trace: &Trace) -> String {
    let cursor = link.cursor_event.as_deref().and_then(|at| at.parse().ok()).unwrap_or(u32::MAX);
    let shows_logical_clocks = link.show_clocks.as_deref() == Some("1");
    let options =
        SpacetimeOptions { width: 1200.0, shows_logical_clocks, ..SpacetimeOptions::default() };
    svg(
        &diagram_with_charts(trace, cursor.min(trace.last()), &options),
        DrawingKind::Diagram,
        DRAWING_CSS,
    )
}
