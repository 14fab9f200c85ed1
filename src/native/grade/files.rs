//! Reads the files and folders that `--grade` is given. Among several, a file that cannot be read
//! is passed on with the reason, so that the grader reports it.

use course::exercise::gradebook::{BYTES_MAX, Grader, Upload, check_is_plain_text};
use lesson::encoding::decode_text;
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
        return grader.load_files(&[upload], pack_for_link).map(drop);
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
    grader.load_files(&files.all, pack_for_link).map(drop)
}

#[derive(Default)]
struct Files {
    all: Vec<Upload>,
    /// The size of the texts that are not [`SMALL`].
    bytes: usize,
}

impl Files {
    fn add(&mut self, path: &Path, bytes: io::Result<Vec<u8>>) {
        let mut upload =
            upload(path, bytes.map(|it| decode_text(&it)).map_err(|why| why.to_string()));
        upload.discard_if_binary();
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

/// Reads and decodes a text file. The path `-` is standard input.
pub(super) fn read_text(path: impl AsRef<Path>) -> Result<String, String> {
    let name = path.as_ref().display().to_string();
    let text = decode_text(&read(path.as_ref()).map_err(|why| format!("{name}: {why}"))?);
    check_is_plain_text(&name, &text)?;
    Ok(text)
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
