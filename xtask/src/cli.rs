//! The command line of `cargo xtask`: its commands, flags and defaults (such as the port for
//! `serve`), and the `--help` text, which lists the environment variables.

use std::path::PathBuf;

use clap::{Args, Parser};

use crate::shell::Result;
use crate::test_steps;

const AFTER_HELP: &str = "\
Missing tools are installed: rustup components with rustup, the three browsers with apt-get (on
Debian, after asking, if that needs no password), the others into the user's cache folder, keyed by
version. Tools already on PATH in the right version are used.

Environment:
  CHROME, CHROMEDRIVER   Chromium and its driver, instead of those that are found
  FIREFOX, GECKODRIVER   Firefox and its driver, instead of those that are found
  WEBKITDRIVER           WebKitGTK's driver, instead of the WebKitWebDriver on PATH
  BENCH_MINUTES          Duration of the memory growth test in `bench` (default 5)
  AXE                    Path of axe-core's axe.min.js, instead of the copy from npm
  PATTERNSCOPE_SITE_URL  The default for `--site-url`
  PATTERNSCOPE_WITHOUT_CHALLENGES
                         If 1, the same as `--without-challenges`; also works with trunk
  CI                     If true, `test` fails without the challenges' engine, as with --full,
                         and installs browsers without asking
  XDG_CACHE_HOME         Parent of the tool cache folder patternscope (default ~/.cache)
";

/// Builds, serves and tests patternscope.
#[derive(Debug, PartialEq, Parser)]
#[command(bin_name = "cargo xtask", version, after_help = AFTER_HELP)]
pub enum Command {
    /// Serve the page, rebuilding it after each edit
    Serve(ServeOptions),
    /// Build the release page into dist/, for any static host
    Build {
        /// The site's public URL, for a sitemap and absolute og: tags
        #[arg(long, value_name = "URL", value_parser = site_url)]
        site_url: Option<String>,
        /// Leave out the challenges' engine and editor, and so the need for a C compiler and npm
        #[arg(long)]
        without_challenges: bool,
    },
    /// Compile the challenges' JavaScript engine; the page and the tests do so when they need it
    Engine,
    /// Make one archive of the page and the native command that serves it
    Package {
        /// Leave out the challenges' engine and editor, and so the need for a C compiler and npm
        #[arg(long)]
        without_challenges: bool,
    },
    /// Run the native tests; with --full, all checks; or only the named steps
    #[command(after_help = format!("Steps, always in this order:\n{}", test_steps::list()))]
    Test(TestOptions),
    /// Print speeds (native and browser) and sizes, with their targets
    Bench(BenchOptions),
    /// Save the page in all sizes and themes, and record the README's animation
    Screenshots {
        /// The output folder [default: target/screenshots]
        #[arg(value_parser = absolute)]
        folder: Option<PathBuf>,
    },
    /// Print what each source file is for; without a path, what each folder is for
    Map {
        /// Folders or files, relative to the repository's root, such as crates/view
        paths: Vec<PathBuf>,
    },
    /// Add the wasm32 target, and check the challenges' tools; trunk calls this, see Trunk.toml
    Preflight,
    /// Make a built page work offline; trunk calls this, see Trunk.toml
    Seal,
    /// Build the challenges' engine and editor; the server of `serve` calls this
    #[command(hide = true)]
    CodeFiles,
}

impl Command {
    /// Returns whether `--without-challenges` was given.
    pub fn is_without_challenges(&self) -> bool {
        matches!(
            self,
            Self::Serve(ServeOptions { without_challenges: true, .. })
                | Self::Build { without_challenges: true, .. }
                | Self::Package { without_challenges: true }
        )
    }
}

/// The flags of `cargo xtask serve`.
#[derive(Debug, PartialEq, Args)]
pub struct ServeOptions {
    /// The port to listen on
    #[arg(long, value_name = "N", default_value_t = 8080)]
    pub port: u16,
    /// Open the page in the default browser
    #[arg(long)]
    pub open: bool,
    /// Look for edits every second, where the system reports none, as under /mnt/c in WSL
    #[arg(long)]
    pub poll: bool,
    /// Leave out the challenges' engine and editor, and so the need for a C compiler and npm
    #[arg(long)]
    pub without_challenges: bool,
}

/// The flags of `cargo xtask bench`.
#[derive(Debug, PartialEq, Args)]
pub struct BenchOptions {
    /// Another build of the page, which takes turns with this one when a setting is changed
    #[arg(long, value_name = "FOLDER", value_parser = absolute)]
    pub baseline: Option<PathBuf>,
    /// Measure only these groups, which docs/performance.md names
    #[arg(long, value_name = "GROUP", num_args = 1..)]
    pub only: Vec<String>,
}

/// The arguments of `cargo xtask test`.
#[derive(Debug, PartialEq, Args)]
pub struct TestOptions {
    /// Run the checks of .ci/run: also the lints, the release build and the core browser tests
    #[arg(long, conflicts_with_all = ["full", "deep", "steps"])]
    pub core: bool,
    /// Run every step, with the full number of cases in the random and exhaustive tests
    #[arg(long)]
    pub full: bool,
    /// Like --full, but search for hours, and test the feature wasmtime
    #[arg(long, conflicts_with = "full")]
    pub deep: bool,
    /// Like --full, or like --core if that is given, but without what `cargo test` runs
    #[arg(long, conflicts_with_all = ["full", "deep", "steps"])]
    pub rest: bool,
    /// Run only these steps, and fail if one cannot run
    pub steps: Vec<String>,
}

/// Rejects a URL without `http://` or `https://`, which is the common mistake. The native command
/// validates the URL fully, but only at the end of the build.
fn site_url(url: &str) -> Result<String> {
    if url.starts_with("https://") || url.starts_with("http://") {
        Ok(url.to_owned())
    } else {
        Err("expected an address such as https://example.org/lab/".to_owned())
    }
}

/// Makes `folder` absolute. The user gives it relative to the current directory, but subprocesses
/// run in the workspace root.
fn absolute(folder: &str) -> std::io::Result<PathBuf> {
    std::path::absolute(folder)
}

#[cfg(test)]
mod tests {
    use super::{Command, Parser, ServeOptions};
    use clap::error::ErrorKind;

    fn parse(line: &str) -> Result<Command, ErrorKind> {
        Command::try_parse_from(format!("xtask {line}").split_whitespace()).map_err(|e| e.kind())
    }

    #[test]
    fn build_takes_an_optional_site_url() {
        assert_eq!(
            parse("build"),
            Ok(Command::Build { site_url: None, without_challenges: false })
        );
        let site_url = Some("https://a.org/b".to_owned());
        assert_eq!(
            parse("build --site-url https://a.org/b"),
            Ok(Command::Build { site_url, without_challenges: false })
        );
        for line in ["--site-url", "--site-url a.org", "--site-url https://a.org b", "--site"] {
            assert!(parse(&format!("build {line}")).is_err(), "{line}");
        }
    }

    #[test]
    fn serve_takes_its_options_in_any_order() {
        let plain =
            || ServeOptions { port: 8080, open: false, poll: false, without_challenges: false };
        assert_eq!(parse("serve"), Ok(Command::Serve(plain())));
        let options = ServeOptions { port: 9000, open: true, poll: true, ..plain() };
        assert_eq!(parse("serve --open --port 9000 --poll"), Ok(Command::Serve(options)));
    }

    #[test]
    fn every_command_that_builds_the_page_can_leave_out_the_challenges() {
        for name in ["serve", "build", "package"] {
            assert!(!parse(name).unwrap().is_without_challenges());
            assert!(
                parse(&format!("{name} --without-challenges")).unwrap().is_without_challenges()
            );
        }
        assert!(super::AFTER_HELP.contains(crate::code_files::OPT_OUT));
    }

    #[test]
    fn serve_reports_an_invalid_argument() {
        assert_eq!(parse("serve --prot 9000"), Err(ErrorKind::UnknownArgument));
        assert_eq!(parse("serve --port many"), Err(ErrorKind::ValueValidation));
    }
}
