//! Sorts the files that a lecturer chooses into class lists and the students' own files.

use super::Grader;

/// A file with hand-ins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Upload {
    /// The folders and the name, separated by `/`.
    pub path: String,
    /// The decoded content, or a clause that says why there is none.
    pub text: Result<String, String>,
}

impl Upload {
    /// Whether `path` is in or among the files that systems and tools leave in a folder.
    pub fn is_ignored(path: &str) -> bool {
        path.split('/').any(|part| part == "__MACOSX" || part == ".DS_Store")
    }
}

impl Grader {
    /// Appends the hand-ins in `files`, and returns a sentence for each file that is not graded.
    #[doc(hidden)]
    pub fn load_files(
        &mut self,
        files: &[Upload],
        _pack: fn(&str) -> Option<String>,
    ) -> Result<Vec<String>, String> {
        let mut reports = Vec::new();
        for Upload { path, text } in files.iter().filter(|it| !Upload::is_ignored(&it.path)) {
            match text {
                Ok(text) => self.load_file(path, text)?,
                Err(why) => reports.push(format!("The file {path} was skipped: {why}.")),
            }
        }
        self.warnings.extend(reports.iter().cloned());
        Ok(reports)
    }
}
