//! The methods of the released [`Worksheet`] that read, write and check it, by way of a [`Sheet`].
//!
//! `Worksheet` cannot gain a field, so an assessed one has [`NOTICE`] as the first line of its
//! introduction. Otherwise, reading a file and writing it again would switch the hints back on.

use crate::worksheet::{Problem, Sheet, Worksheet};

const NOTICE: &str =
    "This worksheet is assessed, so its exercises and challenges give no hints or explanations.";

impl Worksheet {
    /// Parses a worksheet's link, or a text that contains it, and checks it against the
    /// [limits](crate::worksheet::limits).
    pub fn from_link(text: &str) -> Result<Worksheet, String> {
        Sheet::from_link(text).map(Worksheet::from_sheet)
    }

    /// Returns the students' link, `/worksheet?v=1&…`, which never contains an answer key.
    pub fn to_link(&self) -> String {
        self.to_sheet().to_link()
    }

    /// Parses a worksheet's file, and checks it against the [limits](crate::worksheet::limits).
    pub fn from_file(text: &str) -> Result<Worksheet, String> {
        Sheet::from_file(text).map(Worksheet::from_sheet)
    }

    /// Returns the text of the lecturer's file, which contains the answer keys.
    pub fn to_file(&self) -> String {
        self.to_sheet().to_file()
    }

    /// Returns everything that is missing, invalid or over a limit. This does not check that the
    /// patterns and exercises exist.
    pub fn problems(&self) -> Vec<Problem> {
        self.to_sheet().problems()
    }

    fn from_sheet(Sheet { worksheet, is_assessed }: Sheet) -> Worksheet {
        if !is_assessed || after_notice(&worksheet.intro).is_some() {
            return worksheet;
        }
        let intro = format!("{NOTICE}\n{}", worksheet.intro).trim_end().to_string();
        Worksheet { intro, ..worksheet }
    }

    fn to_sheet(&self) -> Sheet {
        let rest = after_notice(&self.intro);
        let intro = rest.unwrap_or(&self.intro).to_string();
        Sheet { worksheet: Worksheet { intro, ..self.clone() }, is_assessed: rest.is_some() }
    }
}

/// Returns the other lines of `intro`, if its first line is the notice.
fn after_notice(intro: &str) -> Option<&str> {
    let (first, rest) = intro.split_once('\n').unwrap_or((intro, ""));
    (first == NOTICE).then_some(rest)
}
