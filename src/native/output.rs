//! The command's output: standard output, or `--output FILE`. It refuses a file that the command
//! reads, and leaves an existing file as it is until the result is whole.

use super::cli::Cli;
use super::log;
use super::replace::{Replacement, resolve};
use same_file::{Handle, is_same_file};
use std::fs;
use std::io::{self, BufWriter, StdoutLock, Write};
use std::path::{Path, PathBuf};

/// The buffered destination of the result.
pub(super) struct Output {
    sink: Sink,
    /// Whether the reader of a pipe has gone, as `head` does once it has enough.
    pub(super) is_closed: bool,
}

enum Sink {
    Standard(BufWriter<StdoutLock<'static>>),
    /// The content is `None` after [`Output::finish`].
    File(PathBuf, Option<BufWriter<Replacement>>),
}

impl Output {
    /// Checks the file before the work begins, because grading or a check can take minutes.
    pub(super) fn new(cli: &Cli) -> Result<Output, String> {
        let Some(path) = cli.output.as_deref().filter(|path| *path != "-") else {
            return Ok(Output {
                sink: Sink::Standard(BufWriter::new(io::stdout().lock())),
                is_closed: false,
            });
        };
        let content = check_target(path, &inputs(cli)?).and_then(|()| Replacement::new(path));
        let content = content.map_err(|why| locate(path, why).to_string())?;
        Ok(Output {
            sink: Sink::File(path.to_path_buf(), Some(BufWriter::new(content))),
            is_closed: false,
        })
    }

    /// Declares the result whole, which puts a file in its place.
    pub(super) fn finish(&mut self) -> io::Result<()> {
        let result = match &mut self.sink {
            Sink::Standard(out) => out.flush(),
            Sink::File(path, content) => {
                let commit = |content: BufWriter<Replacement>| content.into_inner()?.commit();
                content.take().map_or(Ok(()), commit).map_err(|why| locate(path, why))
            }
        };
        self.note_closing(result)
    }

    fn with<T>(&mut self, work: impl FnOnce(&mut dyn Write) -> io::Result<T>) -> io::Result<T> {
        let result = match &mut self.sink {
            Sink::Standard(out) => work(out),
            Sink::File(path, content) => {
                let content = content.as_mut().expect("nothing is written after `finish`");
                work(content).map_err(|why| locate(path, why))
            }
        };
        self.note_closing(result)
    }

    fn note_closing<T>(&mut self, result: io::Result<T>) -> io::Result<T> {
        result.inspect_err(|why| self.is_closed |= why.kind() == io::ErrorKind::BrokenPipe)
    }
}

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.with(|out| out.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.with(|out| out.flush())
    }
}

fn locate(path: &Path, why: io::Error) -> io::Error {
    io::Error::new(why.kind(), format!("--output {}: {why}", path.display()))
}

/// Refuses a folder, and a file that is among `inputs` or inside one of them.
fn check_target(path: &Path, inputs: &[PathBuf]) -> io::Result<()> {
    if path.is_dir() {
        return Err(io::Error::other("this is a folder; name a file"));
    }
    if path.exists() && !path.is_file() {
        return Ok(());
    }
    let resolved = resolve(path)?;
    for input in inputs {
        if is_read_as(input, path) {
            return Err(io::Error::other("the command reads this file; choose another"));
        }
        let folder = fs::canonicalize(input).ok().filter(|it| it.is_dir());
        if folder.is_some_and(|it| resolved.starts_with(it)) {
            let folder = input.display();
            return Err(io::Error::other(format!(
                "the command reads every file in {folder}; choose a file outside that folder"
            )));
        }
    }
    Ok(())
}

/// Returns the arguments that may name a file or a folder to read.
fn inputs(cli: &Cli) -> Result<Vec<PathBuf>, String> {
    let mut all = cli.log.clone();
    // A folder of logs may have symbolic links to files outside it.
    all.extend(log::files(&cli.log)?);
    all.extend(cli.grade.iter().flatten().map(PathBuf::from));
    all.extend(cli.challenge.iter().flatten().skip(1).map(PathBuf::from));
    all.extend(cli.engine.clone());
    Ok(all)
}

/// Whether reading `input` reads the file `output`, under any of its names.
fn is_read_as(input: &Path, output: &Path) -> bool {
    // Comparing opens both files, which would disturb a named pipe.
    if !output.is_file() {
        return false;
    }
    if input == "-" {
        let handles = Handle::stdin().ok().zip(Handle::from_path(output).ok());
        return handles.is_some_and(|(stdin, output)| stdin == output);
    }
    input.is_file() && is_same_file(input, output).unwrap_or(false)
}
