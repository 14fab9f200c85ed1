//! Runs subprocesses with the right working directory and PATH, prints their command lines, and
//! reports their failures. Also finds programs on the PATH, including `.cmd` files on Windows.

use std::env;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// A result whose error is one clear sentence for the user.
pub type Result<T = ()> = std::result::Result<T, String>;

/// Suffixes of programs on Windows. The empty suffix is left out, because npm installs a POSIX
/// script under the bare name next to each `.cmd` file, and Windows cannot run that script.
const WINDOWS_SUFFIXES: &[&str] = &[".exe", ".cmd", ".bat"];

/// The environment shared by all subprocesses: the workspace root as working directory, PATH and
/// other variables.
pub struct Shell {
    root: PathBuf,
    path: Vec<PathBuf>,
    /// Suffixes to try when looking for a program on the PATH.
    suffixes: &'static [&'static str],
    vars: Vec<(String, OsString)>,
}

impl Shell {
    pub fn new(root: PathBuf) -> Self {
        let path = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
        let suffixes = if cfg!(windows) { WINDOWS_SUFFIXES } else { &[""] };
        Self { root, path, suffixes, vars: Vec::new() }
    }

    /// Returns a shell whose PATH is only `folder`, and whose programs have no suffix.
    #[cfg(test)]
    pub fn with_only(folder: PathBuf) -> Self {
        Self { path: vec![folder.clone()], suffixes: &[""], ..Self::new(folder) }
    }

    pub fn root(&self) -> &Path {
        &self.root
    }

    pub fn prepend_to_path(&mut self, folder: PathBuf) {
        self.path.insert(0, folder);
    }

    pub fn set(&mut self, name: &str, value: impl Into<OsString>) {
        self.vars.push((name.to_owned(), value.into()));
    }

    /// Returns the value most recently set for the variable `name`.
    pub fn var(&self, name: &str) -> Option<&OsStr> {
        let mut all = self.vars.iter().rev();
        all.find(|(set, _)| set == name).map(|(_, value)| value.as_os_str())
    }

    /// Searches PATH for the executable `name`.
    pub fn which(&self, name: &str) -> Option<PathBuf> {
        self.path.iter().find_map(|folder| {
            let mut files = self.suffixes.iter().map(|end| folder.join(format!("{name}{end}")));
            files.find(|file| file.is_file())
        })
    }

    pub fn command<S: AsRef<OsStr>>(
        &self,
        program: &str,
        args: impl IntoIterator<Item = S>,
    ) -> Command {
        // `Command` finds a bare name or an `.exe` by itself, but not a `.cmd` file.
        let with_suffix = self.which(program).filter(|file| !file.ends_with(program));
        let mut command = Command::new(with_suffix.unwrap_or_else(|| program.into()));
        command.args(args).current_dir(&self.root);
        if let Ok(path) = env::join_paths(&self.path) {
            command.env("PATH", path);
        }
        command.envs(self.vars.iter().map(|(name, value)| (name, value)));
        command
    }

    /// Returns a `cargo` command. `args` is split at whitespace, which none of our arguments
    /// contains.
    pub fn cargo(&self, args: &str) -> Command {
        self.command("cargo", args.split_whitespace())
    }

    /// Runs a program silently, and returns its standard output if it succeeds.
    pub fn try_output(&self, program: &str, args: &[&str]) -> Option<String> {
        let output = self.command(program, args).stdin(Stdio::null()).output().ok()?;
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        output.status.success().then_some(text)
    }
}

/// Returns whether the environment variable `CI` is set, and not to a false value.
pub fn is_ci() -> bool {
    !matches!(env::var("CI").unwrap_or_default().as_str(), "" | "0" | "false")
}

/// Runs a program in the foreground, showing its command line first.
pub fn run(command: &mut Command) -> Result {
    let line = command_line(command);
    println!("$ {line}");
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`{line}` failed ({status}).")),
        Err(error) => Err(format!("Cannot start `{line}`: {error}.")),
    }
}

/// Like `run`, but captures and returns the standard output.
pub fn run_for_output(command: &mut Command) -> Result<String> {
    let line = command_line(command);
    println!("$ {line}");
    let output = command.stdin(Stdio::null()).stderr(Stdio::inherit()).output();
    match output {
        Ok(output) if output.status.success() => {
            Ok(String::from_utf8_lossy(&output.stdout).into_owned())
        }
        Ok(output) => Err(format!("`{line}` failed ({}).", output.status)),
        Err(error) => Err(format!("Cannot start `{line}`: {error}.")),
    }
}

/// Replaces this process with `command`, so that termination signals reach the program.
#[cfg(unix)]
pub fn replace_process(command: &mut Command) -> Result {
    use std::os::unix::process::CommandExt;

    let line = command_line(command);
    println!("$ {line}");
    let error = command.exec();
    Err(format!("Cannot start `{line}`: {error}."))
}

#[cfg(not(unix))]
pub fn replace_process(command: &mut Command) -> Result {
    run(command)
}

pub fn command_line(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(OsStr::to_string_lossy).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::{Shell, WINDOWS_SUFFIXES};
    use std::fs;

    #[test]
    fn programs_are_found_and_started_by_their_windows_names() {
        let folder = std::env::temp_dir().join(format!("suffixes-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        for file in ["npm", "npm.cmd", "trunk.exe", "script"] {
            fs::write(folder.join(file), "").unwrap();
        }
        let path = vec![folder.join("absent"), folder.clone()];
        let mut shell = Shell { path, suffixes: WINDOWS_SUFFIXES, ..Shell::new(folder.clone()) };
        assert_eq!(shell.which("trunk"), Some(folder.join("trunk.exe")));
        assert_eq!(shell.which("script"), None);
        assert_eq!(shell.command("npm", ["install"]).get_program(), folder.join("npm.cmd"));
        shell.suffixes = &[""];
        assert_eq!(shell.which("trunk"), None);
        assert_eq!(shell.command("npm", ["install"]).get_program(), "npm");
        fs::remove_dir_all(&folder).unwrap();
    }
}
