//! Generates the link preview images: `cargo run --example previews`.
//!
//! Each image shows a pattern's title above the scene of its problem. The command needs
//! `rsvg-convert` (librsvg) and the font Noto Sans. The images are committed, so a build needs
//! neither.

use course::catalog::Catalog;
use lesson::draw::{Room, text};
use maud::{Html, html};
use patternscope::guide::home::{HEADLINE, LIVE_PATTERN, TAGLINE, hook};
use patternscope::guide::recap::recaps;
use patternscope::patterns::catalog;
use session::Session;
use std::io::Write;
use std::path::Path;
use std::process::{Command, ExitCode, Stdio};

const CSS: &str = include_str!("../static/drawing.css");
/// Maximum width of a title.
const TITLE_WIDTH: f64 = 1080.0;

fn main() -> ExitCode {
    let catalog = catalog();
    let patterns = catalog.listed().iter().map(|listed| {
        let (name, title) = (listed.about.name, listed.about.title);
        (
            format!("crates/patterns/{}/src/guide/preview.png", name.replace('-', "_")),
            name,
            title,
            hook(name),
        )
    });
    let home = ("static/preview.png".to_string(), LIVE_PATTERN, HEADLINE, TAGLINE);
    for (file, pattern, title, sentence) in patterns.chain([home]) {
        let svg = preview(&catalog, pattern, title, sentence);
        let svg = svg.ok_or_else(|| format!("{pattern} has no chapters"));
        if let Err(why) = svg.and_then(|svg| rasterize(&svg, &file)) {
            eprintln!("error: {file}: {why}");
            return ExitCode::FAILURE;
        }
        println!("{file}");
    }
    ExitCode::SUCCESS
}

/// Returns the light-theme value of a CSS variable.
fn color(variable: &str) -> &'static str {
    let declared = CSS.split_once(&format!("{variable}:")).map_or("", |(_, rest)| rest);
    declared.split(';').next().unwrap_or_default().trim()
}

fn preview(catalog: &Catalog, pattern: &str, title: &str, sentence: &str) -> Option<String> {
    let problem = recaps(catalog, pattern).into_iter().next()?;
    let scene = Session::open(catalog, problem.link)?.inspector().scene_svg(Room::Wide, CSS);
    let size = (TITLE_WIDTH / text::width(title, 1.0)).min(52.0).floor();
    let svg = html! {
        svg xmlns="http://www.w3.org/2000/svg" width="1200" height="630" {
            rect width="1200" height="630" fill=(color("--bg")) {}
            g font-family="Noto Sans, sans-serif" text-anchor="middle" {
                text x="600" y="76" font-size=(size) font-weight="700" fill=(color("--ink")) {
                    (title)
                }
                text x="600" y="118" font-size="24" fill=(color("--soft")) { (sentence) }
            }
            g transform="translate(49 146) scale(1.06)" { (Html::from_already_escaped(scene)) }
        }
    };
    Some(svg.into_string())
}

fn rasterize(svg: &str, file: &str) -> Result<(), String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
    let run = || {
        let mut command = Command::new("rsvg-convert");
        let mut child = command.arg("--output").arg(&path).stdin(Stdio::piped()).spawn()?;
        child.stdin.take().expect("a pipe").write_all(svg.as_bytes())?;
        child.wait()
    };
    match run() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("rsvg-convert failed ({status})")),
        Err(why) => Err(format!("rsvg-convert, a part of librsvg, could not be run: {why}")),
    }
}
