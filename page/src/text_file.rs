//! Reads a chosen file as text. The decoder's tables are a chunk of their own, which loads with the
//! first file, so that a view with a file field does not carry them.

use crate::browser::read_file;
use crate::chunks::Wait;
use export::encoding::{Decoded, check_is_text, decode};
use lesson::chunk;
use lesson::split::Chunk;
use web_sys::File;
use yew::Callback;

type Decode = fn(&[u8]) -> Decoded;

const CHUNK: Chunk<Decode> = chunk!("encoding", Decode, decode);

/// The content of a text file.
pub struct TextFile {
    pub text: String,
    /// A sentence that names the encoding, if it is not Unicode.
    pub note: Option<String>,
}

impl TextFile {
    /// Returns `status`, followed by the note.
    pub fn with_note(&self, status: &str) -> String {
        self.note.as_ref().map_or_else(|| status.to_string(), |note| format!("{status} {note}"))
    }
}

/// Reads `file`, and calls `notify` with its text or with an error message for the user.
pub fn read_text(file: File, notify: Callback<Result<TextFile, String>>) {
    let read = move |()| {
        let (name, notify) = (file.name(), notify.clone());
        read_file(&file, move |bytes| notify.emit(bytes.and_then(|it| text_of(&name, &it))));
    };
    Wait::new(vec![CHUNK.name()], Callback::from(read)).forget();
}

fn text_of(name: &str, bytes: &[u8]) -> Result<TextFile, String> {
    let decoded = CHUNK.require()(bytes);
    check_is_text(name, &decoded.text)?;
    Ok(TextFile { note: decoded.note(name), text: decoded.text })
}
