//! The command-line tool: prints a link's run as text, as JSON, or once per seed.

mod grade;
mod prove;
mod serve;
mod site;
mod threads;

use crate::draw::Room;
use crate::export::document::{Document, SeedLine, lecture};
use crate::export::mermaid::{caution, mermaid};
use crate::export::shiviz::shiviz;
use crate::lesson::AnyLesson;
use crate::link::Link;
use crate::link::{LENGTH_MAX, length};
use crate::patterns::catalog;
use crate::run::Trace;
use crate::session::survey::Survey;
use crate::session::variants::Variants;
use crate::session::{Session, exactly};
use crate::view::{Sheet, SpacetimeOptions, keepsake, svg};
use std::io::{self, Write};
use std::ops::Range;
use std::path::Path;
use std::process::ExitCode;

const USAGE: &str = "\
patternscope [--json | --mermaid | --shiviz | --svg | --seeds A..B | --variants NAME] <link>
patternscope --scene [--room NAME] <link>
patternscope --sweep NAME <pattern>
patternscope --check NAME <pattern>
patternscope --grade <exercise> FILE
patternscope --algorithm <pattern or link>
patternscope --serve [PORT or ADDRESS]
patternscope --pages FOLDER [URL]

  <link>          the whole link as one argument, with or without #/, such as
                  'quorum?n=5&r=2&w=2&do=12ms.crash.E'; an address that was pasted from a mail or
                  a chat will do
  --json          one JSON document: complaints, events, messages, captions, properties, costs,
                  metrics, digest
  --mermaid       a sequence diagram as Mermaid text
  --shiviz        a log with vector clocks that ShiViz reads
  --svg           the space-time diagram of the whole run as an SVG picture, the playhead where
                  the link says, or at the end
  --scene         the scene at the link's moment (at=) as an SVG picture
  --room NAME     the layout of that scene: wide (the default), presenting or narrow
  --seeds A..B    the link once for every seed from A to B, B not included; one JSON line each:
                  seed, metrics, verdicts, digest
  --variants NAME the link once for every value of this parameter, on the same luck, as a table:
                  what differs first, then what is the same everywhere
  --sweep NAME    what this pattern declares to be measured over the values of a parameter, as
                  tables: means over many seeds, 95 % intervals, and what theory expects
  --check NAME    tries every order of events for one of the checks that this pattern declares, by
                  its number, or for the rule of this name, as --algorithm prints it: whether the
                  guarantee holds in all of them, or the shortest run that breaks it; all stands
                  for every check that it declares, side by side on all cores, and without a
                  pattern for those of all patterns
  --algorithm     the algorithm under the settings of the link: its lines with their names; ● is a
                  rule, which off=NAME switches off, and ○ one that is off
  --grade         marks hand-ins of the exercise that the first link names, such as
                  'quorum?exercise=lost-write': a CSV export, or one in a line as people paste
                  them, from the file or from standard input for -; prints CSV for a spreadsheet
  --serve         serves the page that is beside this program or in dist, to this machine only
                  unless an address such as 0.0.0.0:8080 says otherwise; after cargo install, the
                  first start builds the page into the cache folder
  --pages FOLDER  writes what can be read without an engine into the folder of a built page;
                  with the URL of the site, also a sitemap and absolute og: tags

What a link asks for and cannot be is complained about, and a default is used instead: the
complaints are part of the text and of the document; with --seeds they go to standard error.";

/// The style sheet for drawings, shared with the page.
const DRAWING_CSS: &str = include_str!("../../static/drawing.css");

/// Number of seeds per batch. Dispatching one short run to a thread takes about as long as
/// simulating it.
const SEEDS_PER_BATCH: usize = 16;

enum OutputFormat {
    Text,
    Json,
    Algorithm,
    Mermaid,
    Shiviz,
    Svg,
    Scene(Room),
    Seeds(Range<u64>),
    Variants(String),
    Sweep(String),
    Check(String),
}

/// Runs the command with these arguments (without the program's name).
pub fn main(args: impl Iterator<Item = String>) -> ExitCode {
    let mut out = io::BufWriter::new(io::stdout().lock());
    let outcome = command(args, &mut out).and_then(|()| out.flush().map_err(|e| e.to_string()));
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("patternscope: {why}");
            ExitCode::FAILURE
        }
    }
}

fn command(args: impl Iterator<Item = String>, out: &mut impl Write) -> Result<(), String> {
    let (mut form, mut link, mut args) = (OutputFormat::Text, None, args);
    let mut chosen_room = None;
    while let Some(arg) = args.next() {
        match arg.as_str() {
            "--help" | "-h" => return writeln!(out, "{USAGE}").map_err(|e| e.to_string()),
            "--pages" => return pages(args.next(), args.next()),
            "--grade" => {
                let [exercise, file] = [args.next(), args.next()];
                return grade::grade(&catalog(), exercise.as_deref(), file.as_deref(), out);
            }
            "--serve" => return serve::serve(args.next().as_deref(), out),
            "--json" => form = OutputFormat::Json,
            "--algorithm" => form = OutputFormat::Algorithm,
            "--mermaid" => form = OutputFormat::Mermaid,
            "--shiviz" => form = OutputFormat::Shiviz,
            "--svg" => form = OutputFormat::Svg,
            "--scene" => form = OutputFormat::Scene(Room::Wide),
            "--room" => chosen_room = Some(room(args.next())?),
            "--seeds" => form = OutputFormat::Seeds(seeds(args.next())?),
            "--variants" => form = OutputFormat::Variants(args.next().unwrap_or_default()),
            "--sweep" => form = OutputFormat::Sweep(args.next().unwrap_or_default()),
            "--check" => form = OutputFormat::Check(args.next().unwrap_or_default()),
            _ if arg.starts_with("--") => {
                return Err(format!("{arg} is not understood\n\n{USAGE}"));
            }
            _ if link.is_some() => return Err("only one link is taken; quote it".to_string()),
            _ if length(&arg) > LENGTH_MAX => {
                let (most, has) = (LENGTH_MAX / 1_024, length(&arg).div_ceil(1_024));
                return Err(format!("a link may have at most {most} KB; this one has {has} KB"));
            }
            _ => link = Some(Link::parse(&arg)),
        }
    }
    if let Some(chosen) = chosen_room {
        let OutputFormat::Scene(room) = &mut form else {
            return Err("--room needs --scene".to_string());
        };
        *room = chosen;
    }
    let catalog = catalog();
    if link.is_none() && matches!(&form, OutputFormat::Check(name) if name == prove::ALL) {
        let lessons: Vec<&dyn AnyLesson> = catalog.iter().collect();
        return prove::prove_all(&lessons, out).map_err(|e| e.to_string());
    }
    let link = link.ok_or_else(|| format!("there is no link\n\n{USAGE}"))?;
    let link = catalog.meant(link);
    let lesson = catalog.get(&link.pattern).ok_or_else(|| {
        let known: Vec<&str> = catalog.iter().map(|lesson| lesson.about().name).collect();
        let near = catalog.nearest(&link.pattern).map(|near| format!("; did you mean {near}?"));
        let (name, near) = (&link.pattern, near.unwrap_or_default());
        format!("there is no pattern “{name}”{near}; known are: {}", known.join(", "))
    })?;
    print(lesson, &link, form, out).map_err(|e| e.to_string())
}

fn pages(folder: Option<String>, url: Option<String>) -> Result<(), String> {
    let folder = folder.ok_or("--pages needs the folder of a built page, such as dist")?;
    site::write(Path::new(&folder), url.as_deref())
}

fn room(name: Option<String>) -> Result<Room, String> {
    match name.as_deref() {
        Some("wide") => Ok(Room::Wide),
        Some("presenting") => Ok(Room::Presenting),
        Some("narrow") => Ok(Room::Narrow),
        _ => Err("--room needs wide, presenting or narrow".to_string()),
    }
}

fn seeds(text: Option<String>) -> Result<Range<u64>, String> {
    let text = text.unwrap_or_default();
    let range = text.split_once("..").and_then(|(a, b)| Some(a.parse().ok()?..b.parse().ok()?));
    range
        .filter(|range| range.start < range.end)
        .ok_or_else(|| format!("--seeds needs a range such as 1..1000, not “{text}”"))
}

fn print(
    lesson: &dyn AnyLesson,
    link: &Link,
    form: OutputFormat,
    out: &mut impl Write,
) -> io::Result<()> {
    match form {
        OutputFormat::Text => {
            let trace = lesson.run(link);
            write!(out, "{}", lecture(&canonical_link(lesson, link, &trace), &trace))
        }
        OutputFormat::Algorithm => {
            let params = lesson.params();
            let (values, complaints) = params.resolve(&link.params);
            for complaint in complaints {
                eprintln!("patternscope: {complaint}");
            }
            let listing = lesson.algorithm(&values);
            if listing.rows.is_empty() {
                let why = format!("{} has no listing yet", lesson.about().title);
                return Err(io::Error::other(why));
            }
            write!(out, "{}", listing.text(&params, &values))
        }
        OutputFormat::Json => {
            let trace = lesson.run(link);
            let link = canonical_link(lesson, link, &trace);
            serde_json::to_writer(&mut *out, &Document::new(&link, &trace))?;
            writeln!(out)
        }
        OutputFormat::Mermaid => {
            let trace = lesson.run(link);
            let text = mermaid(&canonical_link(lesson, link, &trace), &trace);
            if let Some(caution) = caution(&text) {
                eprintln!("patternscope: {caution}");
            }
            write!(out, "{text}")
        }
        OutputFormat::Shiviz => write!(out, "{}", shiviz(&lesson.run(link))),
        OutputFormat::Svg => {
            let trace = lesson.run(link);
            write!(out, "{}", diagram_svg(&canonical_link(lesson, link, &trace), &trace))
        }
        OutputFormat::Scene(room) => {
            let session = Session::open(&catalog(), link.clone()).expect("the pattern was found");
            for complaint in session.complaints() {
                eprintln!("patternscope: {complaint}");
            }
            write!(out, "{}", session.scene_svg(room, DRAWING_CSS))
        }
        OutputFormat::Variants(name) => {
            let link = &canonical_link(lesson, link, &lesson.run(link));
            let Some(mut variants) = Variants::new(lesson, link, &name) else {
                return Err(io::Error::other(unknown_parameter(lesson, link, &name)));
            };
            while variants.advance(lesson) {}
            write!(out, "{variants}")
        }
        OutputFormat::Sweep(name) => {
            let sweep = lesson.sweeps().iter().find(|sweep| sweep.name == name);
            let sweep = sweep.ok_or_else(|| io::Error::other(unknown_sweep(lesson, &name)))?;
            if !link.same_experiment(&Link::of(&link.pattern)) {
                let why = "a sweep has settings of its own: give it the name of the pattern alone";
                return Err(io::Error::other(why));
            }
            let mut survey = Survey::declared(lesson, sweep);
            threads::measure(lesson, &mut survey);
            write!(out, "{}", survey.table(sweep))
        }
        OutputFormat::Check(name) => prove::prove(lesson, &name, out),
        OutputFormat::Seeds(seeds) => {
            let trace = lesson.run(link);
            for complaint in &trace.complaints {
                eprintln!("patternscope: {complaint}");
            }
            let link = canonical_link(lesson, link, &trace);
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

/// Returns the link in canonical form.
fn canonical_link(lesson: &dyn AnyLesson, link: &Link, trace: &Trace) -> Link {
    let params = lesson.params();
    let commands = lesson.commands(&params.resolve(&link.params).0);
    exactly(&params, &commands, trace, link.clone())
}

fn unknown_parameter(lesson: &dyn AnyLesson, link: &Link, name: &str) -> String {
    let params = lesson.params();
    let known = Variants::choices(&params, &params.resolve(&link.params).0).join(", ");
    format!(
        "--variants needs a parameter with more than one value, not “{name}”; known are: {known}"
    )
}

fn unknown_sweep(lesson: &dyn AnyLesson, name: &str) -> String {
    let known: Vec<&str> = lesson.sweeps().iter().map(|sweep| sweep.name).collect();
    let known = if known.is_empty() { "none".to_string() } else { known.join(", ") };
    format!("--sweep needs the name of a sweep, not “{name}”; this pattern declares: {known}")
}

/// Renders the space-time diagram of the whole run, with the playhead at the link's event or at the
/// end.
fn diagram_svg(link: &Link, trace: &Trace) -> String {
    let cursor = link.at.as_deref().and_then(|at| at.parse().ok()).unwrap_or(u32::MAX);
    let clocks = link.clocks.as_deref() == Some("1");
    let options = SpacetimeOptions { width: 1200.0, clocks, ..SpacetimeOptions::default() };
    svg(&keepsake(trace, cursor.min(trace.last()), &options), Sheet::Diagram, DRAWING_CSS)
}
