//! Writes a file so that an earlier one stays as it is until the new one is whole.

use std::fs::{self, File};
use std::io::{self, Seek, Write};
use std::path::{Path, PathBuf};

/// Paths that stand for a descriptor of this process, even if a regular file is behind it.
const DESCRIPTORS: [&str; 4] = ["/dev/stdout", "/dev/stderr", "/dev/fd", "/proc"];

/// Like [`fs::write`], but keeps the old file after an error.
pub(super) fn write(path: &Path, text: &str) -> io::Result<()> {
    let mut replacement = Replacement::new(path)?;
    replacement.write_all(text.as_bytes())?;
    replacement.commit()
}

/// The new content of a file. Dropping it without [`Replacement::commit`] changes nothing.
pub(super) struct Replacement {
    /// A temporary file without a name, so that even a killed process leaves nothing behind. For a
    /// device or a pipe, the target itself.
    content: File,
    /// The file to replace, without symbolic links. `None` for a device or a pipe.
    target: Option<PathBuf>,
}

impl Replacement {
    /// Fails if `path` cannot be written.
    pub(super) fn new(path: &Path) -> io::Result<Replacement> {
        let is_stream = DESCRIPTORS.iter().any(|it| path.starts_with(it))
            || fs::metadata(path).is_ok_and(|it| !it.is_file());
        if is_stream {
            // The shell may have opened the file behind a descriptor with `>>`.
            let content = File::options().append(true).open(path)?;
            return Ok(Replacement { content, target: None });
        }
        let target = resolve(path)?;
        if target.exists() {
            // A rename would replace a read-only file too.
            File::options().write(true).open(&target)?;
        }
        let content = tempfile::tempfile_in(folder_of(&target)).map_err(|why| {
            io::Error::new(why.kind(), format!("no file can be created in its folder: {why}"))
        })?;
        Ok(Replacement { content, target: Some(target) })
    }

    /// Puts the content in place, with the old file's permissions.
    pub(super) fn commit(mut self) -> io::Result<()> {
        let Some(target) = self.target else { return self.content.flush() };
        // Unlike `tempfile`'s private files, this one gets the usual mode of a new file.
        let mut new = tempfile::Builder::new()
            .prefix(".patternscope-")
            .make_in(folder_of(&target), |path| File::create_new(path))?;
        if let Ok(old) = fs::metadata(&target) {
            #[cfg(unix)]
            keep_owner(new.as_file(), &old);
            new.as_file().set_permissions(old.permissions())?;
        }
        self.content.rewind()?;
        io::copy(&mut self.content, new.as_file_mut())?;
        new.as_file().sync_all()?;
        new.persist(target)?;
        Ok(())
    }
}

impl Write for Replacement {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.content.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.content.flush()
    }
}

/// Gives `new` the group and the owner of `old`, as far as this user may.
#[cfg(unix)]
fn keep_owner(new: &File, old: &fs::Metadata) {
    use std::os::unix::fs::{MetadataExt, fchown};
    let _ = fchown(new, None, Some(old.gid()));
    let _ = fchown(new, Some(old.uid()), None);
}

fn folder_of(resolved: &Path) -> &Path {
    resolved.parent().unwrap_or(resolved)
}

/// Returns `path` without symbolic links. The file need not exist, but its folder must.
pub(super) fn resolve(path: &Path) -> io::Result<PathBuf> {
    fs::canonicalize(path).or_else(|why| {
        let names_folder = path.to_string_lossy().ends_with(std::path::is_separator);
        if why.kind() != io::ErrorKind::NotFound || names_folder {
            return Err(why);
        }
        let absolute = std::path::absolute(path)?;
        let (folder, name) = absolute.parent().zip(absolute.file_name()).ok_or(why)?;
        match fs::read_link(&absolute) {
            Ok(target) => resolve(&folder.join(target)),
            Err(_) => Ok(fs::canonicalize(folder)?.join(name)),
        }
    })
}
