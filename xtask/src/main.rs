//! The project's own commands. `cargo xtask <command>` installs what a command needs and runs it.

mod bench;
mod browser;
mod chunks;
mod package;
mod page;
mod program;
mod seal;
mod shell;
mod steps;
mod tools;

use std::env;
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use shell::Result;
use tools::Toolbox;

const HELP: &str = "\
Usage: cargo xtask <command>

Commands:
  serve [--port N] [--open]   Serve the page, rebuilding it at each edit (port 8080)
  build [--site-url URL]      Build the release page into dist/, for any static host; with its
                              public URL, also write a sitemap and absolute og: tags
  package                     Make one archive of the page and the native command that serves it
  test [step ...]             Run all checks, or only the steps named
  bench                       Print speeds, native and in the browser, and sizes, with the aims
  screenshots [folder]        Save the page in all sizes and themes (target/screenshots)
  seal                        Make a built page work offline; trunk calls this, see Trunk.toml
  help                        Print this

Steps of `test`, always in this order:
";

const HELP_END: &str = "
Missing tools are installed: rustup components with rustup, Chromium and Firefox with apt-get, the
others into the user's cache folder, keyed by version. Tools already on PATH in the right version
are used.

Environment:
  CHROME, CHROMEDRIVER   Browser and driver to use instead of those on PATH
  FIREFOX, GECKODRIVER   The same
  BENCH_MINUTES          How long `bench` plays to see whether memory grows (5)
  AXE                    The script axe.min.js of axe-core, instead of the one that npm installs
  PATTERNSCOPE_SITE_URL  The default for `--site-url`
  XDG_CACHE_HOME         Where tools are kept (default ~/.cache, in the folder patternscope)
";

fn main() -> ExitCode {
    match run(env::args().skip(1).collect()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            eprintln!("error: {sentence}");
            ExitCode::FAILURE
        }
    }
}

fn run(args: Vec<String>) -> Result {
    let wants_help = |arg: &String| arg == "--help" || arg == "-h";
    if args.is_empty() || args[0] == "help" || args.iter().any(wants_help) {
        // Whoever reads only the head of it, through a pipe, has not made a mistake.
        let _ = write!(io::stdout(), "{HELP}{}{HELP_END}", steps::list());
        return Ok(());
    }
    let (command, rest) = (args[0].as_str(), &args[1..]);
    match command {
        "serve" => {
            let options = page::ServeOptions::parse(rest)?;
            page::serve(&mut Toolbox::open()?, &options)
        }
        "build" => {
            let mut toolbox = Toolbox::open()?;
            if let Some(url) = site_url(rest)? {
                toolbox.shell.set(seal::SITE_URL, url);
            }
            page::build(&mut toolbox)
        }
        "package" => {
            no_more("package", rest)?;
            package::package(&mut Toolbox::open()?)
        }
        "test" => {
            let chosen = steps::choose(rest)?;
            steps::run(&mut Toolbox::open()?, &chosen)
        }
        "bench" => {
            no_more("bench", rest)?;
            bench::bench(&mut Toolbox::open()?)
        }
        "seal" => {
            no_more("seal", rest)?;
            seal::seal()
        }
        "screenshots" => {
            let folder = screenshot_folder(rest)?;
            page::screenshots(&mut Toolbox::open()?, folder)
        }
        other => Err(format!("`{other}` is not a command; `cargo xtask --help` lists them.")),
    }
}

fn no_more(command: &str, rest: &[String]) -> Result {
    match rest.first() {
        None => Ok(()),
        Some(word) => Err(format!("`{command}` does not know what to do with `{word}`.")),
    }
}

/// Parses the arguments of `build`. The native command validates the URL fully, but only at the end
/// of the build, so the common mistake is caught here.
fn site_url(rest: &[String]) -> Result<Option<&str>> {
    let is_url = |url: &str| url.starts_with("https://") || url.starts_with("http://");
    match rest {
        [flag, url, more @ ..] if flag == "--site-url" && is_url(url) => {
            no_more("build", more).map(|()| Some(url.as_str()))
        }
        [flag, ..] if flag == "--site-url" => {
            Err("`--site-url` needs an address such as https://example.org/lab/.".to_owned())
        }
        _ => no_more("build", rest).map(|()| None),
    }
}

/// Relative to where the user typed the command, not to the workspace.
fn screenshot_folder(rest: &[String]) -> Result<Option<PathBuf>> {
    match rest {
        [] => Ok(None),
        [folder] if !folder.starts_with('-') => std::path::absolute(folder)
            .map(Some)
            .map_err(|error| format!("`{folder}` cannot be a folder: {error}.")),
        [word] | [_, word, ..] => no_more("screenshots", std::slice::from_ref(word)).map(|()| None),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn build_takes_an_optional_site_url() {
        let parse = |line: &str| {
            let words: Vec<_> = line.split_whitespace().map(str::to_owned).collect();
            super::site_url(&words).map(|url| url.map(str::to_owned))
        };
        assert_eq!(parse(""), Ok(None));
        assert_eq!(parse("--site-url https://a.org/b"), Ok(Some("https://a.org/b".to_owned())));
        for line in ["--site-url", "--site-url a.org", "--site-url https://a.org b", "--site"] {
            assert!(parse(line).is_err(), "{line}");
        }
    }
}
