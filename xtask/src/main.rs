//! The project's build commands. `cargo xtask <command>` installs the required tools and runs the
//! command.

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
  test [step ...]             Run all checks, or only the named steps
  bench                       Print speeds (native and browser) and sizes, with their targets
  screenshots [folder]        Save the page in all sizes and themes (target/screenshots)
  seal                        Make a built page work offline; trunk calls this, see Trunk.toml
  help                        Print this help

Steps of `test`, always in this order:
";

const HELP_END: &str = "
Missing tools are installed: rustup components with rustup, Chromium and Firefox with apt-get, the
others into the user's cache folder, keyed by version. Tools already on PATH in the right version
are used.

Environment:
  CHROME, CHROMEDRIVER   Chromium and its driver, instead of those on PATH
  FIREFOX, GECKODRIVER   Firefox and its driver, instead of those on PATH
  BENCH_MINUTES          Duration of the memory growth test in `bench` (default 5)
  AXE                    Path of axe-core's axe.min.js, instead of the copy from npm
  PATTERNSCOPE_SITE_URL  The default for `--site-url`
  XDG_CACHE_HOME         Parent of the tool cache folder patternscope (default ~/.cache)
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
        // Ignore a broken pipe, as in `cargo xtask help | head`.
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
            reject_extra_args("package", rest)?;
            package::package(&mut Toolbox::open()?)
        }
        "test" => {
            let chosen = steps::choose(rest)?;
            steps::run(&mut Toolbox::open()?, &chosen)
        }
        "bench" => {
            reject_extra_args("bench", rest)?;
            bench::bench(&mut Toolbox::open()?)
        }
        "seal" => {
            reject_extra_args("seal", rest)?;
            seal::seal()
        }
        "screenshots" => {
            let folder = screenshot_folder(rest)?;
            page::screenshots(&mut Toolbox::open()?, folder)
        }
        other => Err(format!("`{other}` is not a command; `cargo xtask --help` lists them.")),
    }
}

fn reject_extra_args(command: &str, rest: &[String]) -> Result {
    match rest.first() {
        None => Ok(()),
        Some(word) => Err(format!("Unexpected argument `{word}` for `{command}`.")),
    }
}

/// Parses the arguments of `build`. The native command validates the URL fully, but only at the end
/// of the build, so the common mistake is caught here.
fn site_url(rest: &[String]) -> Result<Option<&str>> {
    let is_url = |url: &str| url.starts_with("https://") || url.starts_with("http://");
    match rest {
        [flag, url, more @ ..] if flag == "--site-url" && is_url(url) => {
            reject_extra_args("build", more).map(|()| Some(url.as_str()))
        }
        [flag, ..] if flag == "--site-url" => {
            Err("`--site-url` needs an address such as https://example.org/lab/.".to_owned())
        }
        _ => reject_extra_args("build", rest).map(|()| None),
    }
}

/// Parses the arguments of `screenshots`. The folder is relative to the current directory, not to
/// the workspace.
fn screenshot_folder(rest: &[String]) -> Result<Option<PathBuf>> {
    match rest {
        [] => Ok(None),
        [folder] if !folder.starts_with('-') => std::path::absolute(folder)
            .map(Some)
            .map_err(|error| format!("`{folder}` is not a valid folder: {error}.")),
        [word] | [_, word, ..] => {
            reject_extra_args("screenshots", std::slice::from_ref(word)).map(|()| None)
        }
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
