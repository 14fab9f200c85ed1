//! Reads the files and folders that `--grade` is given. Among several, a file that cannot be read
//! is passed on with the reason, so that the grader reports it.

use crate::native::print::warn;
use export::encoding::{Decoded, Guesses, decode};
use grading::{BYTES_MAX, ExaminedUpload, Grader, Upload, check_is_plain_text};
use session::code_grading::pack_for_link;
use sim::sorted::sort_by_key;
use std::fs;
use std::io::{self, Read};
use std::path::{MAIN_SEPARATOR, Path};

/// Size in bytes up to which a file is always read, whatever the others have.
const SMALL: usize = 1 << 20;

/// Gives the files and folders at `paths` to `grader`.
pub(super) fn load(paths: &[&str], grader: &mut Grader) -> Result<(), String> {
    let is_folder = |path: &str| path != "-" && Path::new(path).is_dir();
    if let [path] = paths
        && !is_folder(path)
    {
        let upload = upload(Path::new(path), Ok(read_text(path)?));
        // The name of a single list says nothing about a student.
        if upload.is_list() {
            grader.load(upload.text?);
            return Ok(());
        }
        return grader.load_files(&[upload.examine()], pack_for_link).map(drop);
    }
    let mut files = Files::default();
    for path in paths {
        let locate = |why| format!("{path}: {why}");
        if is_folder(path) {
            files.add_folder(Path::new(path)).map_err(locate)?;
        } else {
            match read(Path::new(path)) {
                Err(why) if why.kind() == io::ErrorKind::NotFound => return Err(locate(why)),
                bytes => files.add(Path::new(path), bytes),
            }
        }
    }
    warn(files.encodings.note());
    let uploads: Vec<ExaminedUpload> = files.all.into_iter().map(Upload::examine).collect();
    grader.load_files(&uploads, pack_for_link).map(drop)
}

#[derive(Default)]
struct Files {
    all: Vec<Upload>,
    /// The size of the texts that are not [`SMALL`].
    bytes: usize,
    encodings: Guesses,
}

impl Files {
    fn add(&mut self, path: &Path, bytes: io::Result<Vec<u8>>) {
        let decoded = bytes.map(|it| decode(&it)).map_err(|why| why.to_string());
        let guess = decoded.as_ref().ok().and_then(|it| it.guess);
        let mut upload = upload(path, decoded.map(|it| it.text));
        upload.discard_if_binary();
        if upload.is_text() {
            self.encodings.add(&upload.path, guess);
        }
        match upload.text.as_ref().map_or(0, String::len) {
            0..=SMALL => {}
            size if self.bytes + size <= BYTES_MAX => self.bytes += size,
            _ => {
                let limit = BYTES_MAX >> 20;
                upload.text = Err(format!("the files are larger than {limit} MB together"));
            }
        }
        self.all.push(upload);
    }

    /// Adds the files below `folder` in the order of their names. Symbolic links are not followed.
    fn add_folder(&mut self, folder: &Path) -> io::Result<()> {
        let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
        entries.retain(|entry| !Upload::is_ignored(&entry.file_name().to_string_lossy()));
        sort_by_key(&mut entries, fs::DirEntry::file_name);
        for entry in entries {
            let path = entry.path();
            let bytes = match entry.file_type() {
                Ok(kind) if kind.is_dir() => match self.add_folder(&path) {
                    Ok(()) => continue,
                    Err(why) => Err(why),
                },
                Ok(kind) if kind.is_file() => read(&path),
                _ => Err(io::Error::other("it is not a regular file")),
            };
            self.add(&path, bytes);
        }
        Ok(())
    }
}

fn upload(path: &Path, text: Result<String, String>) -> Upload {
    Upload { path: path.to_string_lossy().replace(MAIN_SEPARATOR, "/"), text }
}

/// Reads a text file, and reports a guessed encoding. The path `-` is standard input.
pub(super) fn read_text(path: &str) -> Result<String, String> {
    let decoded = peek_text(path)?;
    warn(decoded.note(path));
    Ok(decoded.text)
}

/// Like [`read_text`], but reports nothing, for a file that will be read again.
pub(super) fn peek_text(path: &str) -> Result<Decoded, String> {
    let decoded = decode(&read(Path::new(path)).map_err(|why| format!("{path}: {why}"))?);
    check_is_plain_text(path, &decoded.text)?;
    Ok(decoded)
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    let source: Box<dyn Read> = if path == Path::new("-") {
        Box::new(io::stdin())
    } else {
        Box::new(fs::File::open(path)?)
    };
    let mut bytes = Vec::new();
    source.take(BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    if bytes.len() > BYTES_MAX {
        return Err(io::Error::other(format!("it is larger than {} MB", BYTES_MAX >> 20)));
    }
    Ok(bytes)
}
