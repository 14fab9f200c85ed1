//! The command-line flags, with their `--help` texts, their conflicts, and the valid values of
//! `--seeds`, `--room` and `--completions`. `docs/command-line.md` is the manual.

use super::story::{Change, parse_change};
use super::threads::{default_threads, parse_threads};
use clap::{ArgGroup, Args, Parser};
use clap_complete::Shell;
use grading::Repeats;
use lesson::draw::Room;
use std::num::NonZeroUsize;
use std::ops::{Range, RangeInclusive};
use std::path::PathBuf;

const AFTER_HELP: &str = "\
When a link is played, an invalid part is replaced by its default, and reported in the output or on
standard error. The flags that measure or check refuse such a link.";

const ENGINE_HELP: &str = if cfg!(feature = "wasmtime") {
    "This build compiles the challenges' engine with wasmtime."
} else {
    "This build interprets the challenges' engine. One with the Cargo feature wasmtime is faster."
};

/// Runs a scenario of the patternscope lab without a browser. Without a flag, prints the story, the
/// events and the verdicts as text.
#[derive(Debug, Parser)]
#[command(name = "patternscope", version, args_override_self = true)]
#[command(after_help = format!("{AFTER_HELP}\n\n{ENGINE_HELP}"))]
#[command(group = ArgGroup::new("mode"))]
pub(super) struct Cli {
    /// The run, as one quoted argument: 'quorum?n=5&r=2&do=12ms.crash.E', or a full address
    #[arg(value_name = "LINK")]
    pub(super) links: Vec<String>,
    /// Write to this file, in UTF-8, instead of standard output; it must not be an input
    #[arg(long, value_name = "FILE", conflicts_with_all = ["serve", "pages"])]
    pub(super) output: Option<PathBuf>,

    /// Print the run as one JSON document
    #[arg(long, group = "mode", help_heading = "Export")]
    pub(super) json: bool,
    /// Print the space-time diagram as SVG, with the playhead at at= or at the end
    #[arg(long, group = "mode", help_heading = "Export")]
    pub(super) svg: bool,
    /// Print the scene at at= as SVG
    #[arg(long, group = "mode", help_heading = "Export")]
    pub(super) scene: bool,
    /// The layout for --scene: wide (the default), presenting or narrow
    #[arg(long, value_name = "NAME", value_parser = room, help_heading = "Export")]
    pub(super) room: Option<Room>,
    /// Print the story that the page tells, with its questions and further runs
    #[arg(long, group = "mode", help_heading = "Export")]
    pub(super) story: bool,
    /// With --story or --scene, first change a setting as the page does; may be repeated
    #[arg(long, value_name = "NAME=VALUE", value_parser = parse_change, help_heading = "Export")]
    pub(super) set: Vec<Change>,
    /// Print a Mermaid sequence diagram
    #[arg(long, group = "mode", help_heading = "Export")]
    pub(super) mermaid: bool,
    /// Print a ShiViz log with vector clocks
    #[arg(long, group = "mode", help_heading = "Export")]
    pub(super) shiviz: bool,
    /// Print the pseudocode with its line names; ● marks a rule, and ○ one that is off
    #[arg(long, group = "mode", help_heading = "Export")]
    pub(super) algorithm: bool,

    /// Read your own log instead of a link; several files or a folder's files are merged, and - is
    /// standard input
    #[arg(long, value_name = "FILE", num_args = 1.., help_heading = "Your own log")]
    #[arg(conflicts_with_all = ["links", "scene", "room", "algorithm", "seeds", "variants"])]
    #[arg(conflicts_with_all = ["sweep", "check", "grade", "serve", "pages", "completions"])]
    #[arg(conflicts_with_all = ["break_it", "story", "set"])]
    pub(super) log: Vec<PathBuf>,
    /// A regular expression for one event of the log, with the groups host and event
    #[arg(long, value_name = "REGEX", requires = "log", help_heading = "Your own log")]
    #[arg(allow_hyphen_values = true)]
    pub(super) expression: Option<String>,
    /// A regular expression for the separator between executions
    #[arg(long, value_name = "REGEX", requires = "log", help_heading = "Your own log")]
    #[arg(allow_hyphen_values = true)]
    pub(super) separator: Option<String>,
    /// The execution to print, from 1, if the log has several
    #[arg(long, value_name = "NUMBER", requires = "log", help_heading = "Your own log")]
    pub(super) execution: Option<NonZeroUsize>,

    /// Print one JSON line for each seed from A up to, but not including, B
    #[arg(long, group = "mode", value_name = "A..B", value_parser = seeds)]
    #[arg(num_args = 0..=1, default_missing_value = "", help_heading = "Measure and check")]
    pub(super) seeds: Option<Range<u64>>,
    /// Compare the runs for all values of this setting, with the same seed
    #[arg(long, group = "mode", value_name = "NAME")]
    #[arg(num_args = 0..=1, default_missing_value = "", help_heading = "Measure and check")]
    pub(super) variants: Option<String>,
    /// Print the means, 95% intervals and theoretical values of one of the pattern's sweeps
    #[arg(long, group = "mode", value_name = "NAME")]
    #[arg(num_args = 0..=1, default_missing_value = "", help_heading = "Measure and check")]
    pub(super) sweep: Option<String>,
    /// Run a model check, given by its number or by the name of a rule, or "all" of them
    #[arg(long, group = "mode", value_name = "NAME")]
    #[arg(num_args = 0..=1, default_missing_value = "", help_heading = "Measure and check")]
    pub(super) check: Option<String>,
    /// Search for a run that breaks a guarantee under the link's settings, and print its link
    #[arg(long = "break", group = "mode", help_heading = "Measure and check")]
    pub(super) break_it: bool,
    /// Test the JavaScript in FILE against a challenge; the exit status is 0 if it passes
    #[arg(long, group = "mode", value_names = ["NAME", "FILE"], num_args = 2)]
    #[arg(action = clap::ArgAction::Set, conflicts_with_all = ["links", "log"])]
    #[arg(help_heading = "Measure and check")]
    pub(super) challenge: Option<Vec<String>>,
    /// With --check, the number of threads; the default is one per core
    #[arg(long, value_name = "NUMBER", value_parser = parse_threads)]
    #[arg(help_heading = "Measure and check")]
    pub(super) threads: Option<NonZeroUsize>,

    /// Grade the hand-ins in FILE and print CSV. LINK is one or more exercises, or a worksheet's
    /// file. FILE is one or more files or folders, or - for standard input
    #[arg(long, group = "mode", value_names = ["LINK", "FILE"], num_args = 0..)]
    #[arg(action = clap::ArgAction::Set, help_heading = "Teach and publish")]
    pub(super) grade: Option<Vec<String>>,
    #[command(flatten)]
    pub(super) grading: Grading,
    /// With --grade, --challenge or a challenge's link, run code in this code-engine file, or in
    /// that of this site's folder
    #[arg(long, value_name = "PATH", help_heading = "Teach and publish")]
    pub(super) engine: Option<PathBuf>,
    /// Serve the lab on this port or address; 0.0.0.0:8080 serves the whole network
    #[arg(
        long,
        group = "mode",
        value_name = "PORT or ADDRESS",
        help_heading = "Teach and publish"
    )]
    pub(super) serve: Option<Option<String>>,
    /// Add the static pages to the build in FOLDER; with the site's URL, also a sitemap
    #[arg(long, group = "mode", value_names = ["FOLDER", "URL"], num_args = 1..=2)]
    #[arg(action = clap::ArgAction::Set, help_heading = "Teach and publish")]
    pub(super) pages: Option<Vec<String>>,

    /// Print a completion script for this shell
    #[arg(long, group = "mode", value_name = "SHELL")]
    pub(super) completions: Option<Shell>,
}

/// The options of `--grade`.
#[derive(Debug, Args)]
#[command(group(clap::ArgGroup::new("import").multiple(true)))]
pub(super) struct Grading {
    /// With --grade, print one row per student even for a single exercise
    #[arg(long, requires = "grade", help_heading = "Teach and publish")]
    pub(super) gradebook: bool,
    /// With --grade, which of a student's hand-ins counts: best, first or last; the default is last
    /// for a worksheet with choices, and otherwise best
    #[arg(long, requires = "grade", value_name = "RULE", help_heading = "Teach and publish")]
    pub(super) repeats: Option<Repeats>,
    /// With --grade, the heading of the column with the student IDs
    #[arg(long, requires = "grade", value_name = "NAME", help_heading = "Teach and publish")]
    pub(super) id_column: Option<String>,
    /// With --grade, treat all of FILE as the work of this student, or of a group: ID,ID
    #[arg(long, requires = "grade", value_name = "ID", help_heading = "Teach and publish")]
    #[arg(conflicts_with = "id_column")]
    pub(super) student: Option<String>,
    /// With --grade, also write Gradescope's results.json into FOLDER
    #[arg(long, requires = "grade", value_name = "FOLDER", help_heading = "Teach and publish")]
    pub(super) gradescope: Option<PathBuf>,
    /// With --grade, start the CSV with a byte order mark, so that Excel reads it as UTF-8
    #[arg(long, requires = "grade", help_heading = "Teach and publish")]
    pub(super) bom: bool,
    /// With --grade, also try passing code with the seeds from A up to B; this changes no points
    #[arg(long, requires = "grade", value_name = "A..B", value_parser = extra_seeds)]
    #[arg(help_heading = "Teach and publish")]
    pub(super) extra_seeds: Option<RangeInclusive<u32>>,
    /// With --grade, leave the code ungraded whose test has not ended after this many seconds
    #[arg(long, requires = "grade", value_name = "SECONDS", help_heading = "Teach and publish")]
    pub(super) time_limit: Option<u32>,
    /// With --grade, print the class list with each student's total in this column
    #[arg(long, requires = "grade", value_name = "NAME", help_heading = "Teach and publish")]
    #[arg(conflicts_with = "student", group = "import")]
    pub(super) total_column: Option<String>,
    /// With --grade, print the class list with each student's feedback in this column
    #[arg(long, requires = "grade", value_name = "NAME", help_heading = "Teach and publish")]
    #[arg(conflicts_with = "student", group = "import")]
    pub(super) feedback_column: Option<String>,
    /// With --grade, give 0 to students without work, unless the list shows an extension, an excuse
    /// or a submission
    #[arg(long, requires = "grade", help_heading = "Teach and publish")]
    pub(super) zero_missing: bool,
    /// With --total-column, replace the grades that differ; comments are never replaced
    #[arg(long, requires = "import", help_heading = "Teach and publish")]
    pub(super) replace_grades: bool,
    /// With --feedback-column, the lab's address, for the links to failing runs
    #[arg(long, requires = "import", value_name = "URL", value_parser = site_url)]
    #[arg(help_heading = "Teach and publish")]
    pub(super) site_url: Option<String>,
}

impl Cli {
    /// Returns the number of threads for `--check`.
    pub(super) fn threads(&self) -> NonZeroUsize {
        self.threads.unwrap_or_else(default_threads)
    }

    /// Parses the arguments after the program's name.
    pub(super) fn from_args(args: impl Iterator<Item = String>) -> Result<Cli, clap::Error> {
        // A link that was copied from a bulleted list may start with the bullet's dash. Prepend a
        // space, so that clap does not take it for a flag.
        let is_list_item = |arg: &str| arg.starts_with("- ") || arg.starts_with("-http");
        let args = args.map(|arg| if is_list_item(&arg) { format!(" {arg}") } else { arg });
        Cli::try_parse_from(std::iter::once("patternscope".to_string()).chain(args))
    }
}

/// Returns the address of the lab, which may be given as any link into it.
fn site_url(url: &str) -> Result<String, String> {
    let site = url.trim().split('#').next().unwrap_or_default();
    match site.split_once("://") {
        Some(("http" | "https", rest)) if !rest.is_empty() => Ok(site.to_string()),
        _ => Err("expected an address such as https://example.org/lab/".to_string()),
    }
}

fn room(name: &str) -> Result<Room, String> {
    match name {
        "wide" => Ok(Room::Wide),
        "presenting" => Ok(Room::Presenting),
        "narrow" => Ok(Room::Narrow),
        _ => Err("--room needs wide, presenting or narrow".to_string()),
    }
}

fn seeds(text: &str) -> Result<Range<u64>, String> {
    let range = text.split_once("..").and_then(|(a, b)| Some(a.parse().ok()?..b.parse().ok()?));
    range
        .filter(|range| range.start < range.end)
        .ok_or_else(|| format!("--seeds needs a range such as 1..1000{}", rejected(text)))
}

fn extra_seeds(text: &str) -> Result<RangeInclusive<u32>, String> {
    let range =
        seeds(text).ok().filter(|range| range.start > challenges::check::RUNS_WITH_FAULTS.into());
    let narrow = |it: Range<u64>| Some(it.start.try_into().ok()?..=u32::try_from(it.end).ok()? - 1);
    range.and_then(narrow).ok_or_else(|| {
        format!("--extra-seeds needs a range above 1000, such as 5000..6000{}", rejected(text))
    })
}

/// Returns the part of an error message that quotes a flag's value. Empty if no value was given.
pub(super) fn rejected(value: &str) -> String {
    if value.is_empty() { String::new() } else { format!(", not “{value}”") }
}
