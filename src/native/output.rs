//! Implements `--output FILE`. It refuses a file that the command reads, and leaves an existing
//! file as it is until there is something to write.

use super::cli::Cli;
use super::log;
use same_file::{Handle, is_same_file};
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// A file that is created, or emptied, by the first write or flush.
pub(super) struct OutputFile {
    path: PathBuf,
    file: Option<File>,
}

impl OutputFile {
    /// Checks `path` before the work begins, because grading or a check can take minutes.
    pub(super) fn new(path: &Path, cli: &Cli) -> Result<OutputFile, String> {
        let refusal = |why: &str| format!("--output {}: {why}", path.display());
        if path.is_dir() {
            return Err(refusal("this is a folder; name a file"));
        }
        let resolved = resolve(path).map_err(|why| refusal(&why.to_string()))?;
        for input in inputs(cli)? {
            if is_read_as(&input, path) {
                return Err(refusal("the command reads this file; choose another"));
            }
            let folder = fs::canonicalize(&input).ok().filter(|it| it.is_dir());
            if folder.is_some_and(|it| resolved.starts_with(it)) {
                let folder = input.display();
                return Err(refusal(&format!(
                    "the command reads every file in {folder}; choose a file outside that folder"
                )));
            }
        }
        Ok(OutputFile { path: path.to_path_buf(), file: None })
    }

    fn with_file<T>(&mut self, work: impl FnOnce(&mut File) -> io::Result<T>) -> io::Result<T> {
        let locate = |why: io::Error| {
            io::Error::new(why.kind(), format!("--output {}: {why}", self.path.display()))
        };
        let file = match &mut self.file {
            Some(file) => file,
            empty => empty.insert(File::create(&self.path).map_err(locate)?),
        };
        work(file).map_err(locate)
    }
}

impl Write for OutputFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.with_file(|file| file.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.with_file(File::flush)
    }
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

/// Returns `path` without symbolic links. The file need not exist, but its folder must.
fn resolve(path: &Path) -> io::Result<PathBuf> {
    fs::canonicalize(path).or_else(|missing| {
        let absolute = std::path::absolute(path)?;
        let (folder, name) = absolute.parent().zip(absolute.file_name()).ok_or(missing)?;
        Ok(fs::canonicalize(folder)?.join(name))
    })
}
