//! Fuzzes the readers of worksheets and their hand-ins, as files and as links. Whatever is accepted
//! must open again after it is written, and must still be the same worksheet.
#![no_main]

use course::worksheet::{Submission, Worksheet};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let text = String::from_utf8_lossy(bytes);
    if let Ok(sheet) = Worksheet::from_file(&text).or_else(|_| Worksheet::from_link(&text)) {
        let saved = Worksheet::from_draft(&sheet.to_file()).expect("the saved file opens");
        assert_eq!((saved.fingerprint(), saved.points()), (sheet.fingerprint(), sheet.points()));
        let shared = Worksheet::from_link(&sheet.to_link()).expect("the students' link opens");
        assert_eq!(shared.fingerprint(), sheet.fingerprint());
    }
    if let Ok(submission) = Submission::from_link(&text) {
        let link = submission.to_link();
        assert_eq!(Submission::from_link(&link).expect("the hand-in opens").to_link(), link);
    }
});
