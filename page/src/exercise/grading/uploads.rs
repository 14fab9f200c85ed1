//! Reads the files and folders that the lecturer chooses or drops, with their relative paths.

use export::encoding::{Decoded, Guesses, decode};
use grading::marking::{Attachment, Marking};
use grading::{BYTES_MAX, Upload};
use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File, FileList};

/// Maximum number of files and folders in one choice.
const COUNT_MAX: usize = 50_000;

#[wasm_bindgen]
extern "C" {
    /// A `FileSystemEntry`, which is a dropped file or folder.
    pub type Entry;
    #[wasm_bindgen(method, getter, js_name = isDirectory)]
    fn is_folder(entry: &Entry) -> bool;
    #[wasm_bindgen(method, getter, js_name = fullPath)]
    fn path(entry: &Entry) -> String;
    #[wasm_bindgen(method)]
    fn file(entry: &Entry, done: &Function, failed: &Function);
    #[wasm_bindgen(method, js_name = createReader)]
    fn reader(entry: &Entry) -> Reader;

    type Reader;
    #[wasm_bindgen(method, js_name = readEntries)]
    fn read(reader: &Reader, done: &Function, failed: &Function);

    type Item;
    #[wasm_bindgen(method, catch, js_name = webkitGetAsEntry)]
    fn entry(item: &Item) -> Result<Option<Entry>, JsValue>;
}

/// Something to read.
pub enum Source {
    File(File),
    Dropped(Entry),
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

pub(super) fn chosen(list: Option<FileList>) -> Vec<Source> {
    let files = list.iter().flat_map(|all| (0..all.length()).filter_map(|at| all.item(at)));
    files.map(Source::File).collect()
}

/// Returns the dropped files and folders. They are only available during the event.
pub(super) fn dropped(data: &DataTransfer) -> Vec<Source> {
    let items = Array::from(&property(data, "items"));
    let entries: Vec<Entry> =
        items.iter().filter_map(|it| it.unchecked_into::<Item>().entry().ok()?).collect();
    if entries.iter().any(Entry::is_folder) {
        entries.into_iter().map(Source::Dropped).collect()
    } else {
        chosen(data.files())
    }
}

/// The files of one choice.
pub struct Batch {
    pub(super) files: Vec<Attachment>,
    /// A sentence that names the encodings that are not Unicode.
    pub(super) note: Option<String>,
}

/// Reads `sources` in their order. The error is a message for the user.
pub(super) async fn read(mut sources: Vec<Source>) -> Result<Batch, String> {
    sources.reverse();
    let (mut files, mut size, mut encodings) = (Vec::new(), 0, Guesses::default());
    while let Some(source) = sources.pop() {
        let (path, file) = match source {
            Source::File(file) => {
                let path = property(&file, "webkitRelativePath").as_string();
                (path.filter(|it| !it.is_empty()).unwrap_or_else(|| file.name()), Some(file))
            }
            Source::Dropped(entry) => {
                let path = entry.path().trim_start_matches('/').to_string();
                if Upload::is_ignored(&path)
                    || entry.is_folder() && list(&entry, &mut sources).await
                {
                    continue;
                }
                (path, file_of(&entry).await)
            }
        };
        if Upload::is_ignored(&path) {
            continue;
        }
        let text = text(file).await.map(|Decoded { text, guess }| {
            encodings.add(&path, guess);
            text
        });
        size += text.as_ref().ok().filter(|it| !Marking::is_file(it)).map_or(0, String::len);
        files.push(Attachment { path, text: text.map(Into::into) });
        if size > BYTES_MAX {
            return Err(too_large());
        } else if files.len() + sources.len() > COUNT_MAX {
            return Err(format!("at most {COUNT_MAX} files can be added at once"));
        }
    }
    Ok(Batch { files, note: encodings.note() })
}

pub(super) fn too_large() -> String {
    format!("the files are larger than {} MB together", BYTES_MAX >> 20)
}

/// Adds the contents of `folder` to `sources`, and returns whether it could be read.
async fn list(folder: &Entry, sources: &mut Vec<Source>) -> bool {
    let reader = folder.reader();
    // A reader returns at most 100 entries at a time.
    loop {
        let batch = JsFuture::from(Promise::new(&mut |done, failed| reader.read(&done, &failed)));
        let Ok(batch) = batch.await.map(|it| Array::from(&it)) else { return false };
        if batch.length() == 0 {
            return true;
        }
        sources.extend(batch.iter().map(|it| Source::Dropped(it.unchecked_into())));
    }
}

async fn file_of(entry: &Entry) -> Option<File> {
    if entry.is_folder() {
        return None;
    }
    let file = JsFuture::from(Promise::new(&mut |done, failed| entry.file(&done, &failed)));
    file.await.ok().map(JsCast::unchecked_into)
}

/// Returns the text of `file`. Of a PDF, an archive or a picture, it returns only the start, by
/// which the grader recognizes it.
async fn text(file: Option<File>) -> Result<Decoded, String> {
    const UNREADABLE: &str = "it could not be read";
    let file = file.ok_or(UNREADABLE)?;
    Marking::check_size(file.size() as usize)?;
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| UNREADABLE)?;
    let decoded = decode(&Uint8Array::new(&buffer).to_vec());
    let start = &decoded.text[..decoded.text.floor_char_boundary(1_024)];
    let is_text = Upload { path: String::new(), text: Ok(start.to_string()) }.is_text();
    Ok(if is_text { decoded } else { Decoded { text: start.to_string(), guess: None } })
}
