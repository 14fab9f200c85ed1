//! `compress FOLDER`: writes a Brotli (`.br`) and a gzip (`.gz`) copy of each file of a built page,
//! for hosts that send precompressed files. The compression levels and skipped file types are here.

use std::cmp::Reverse;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Mutex;
use std::{env, fs, thread};

use brotli::enc::BrotliEncoderParams;
use flate2::Compression;
use flate2::write::GzEncoder;

/// Extensions of files that are compressed already.
const COMPRESSED: [&str; 3] = ["br", "gz", "png"];
/// The Brotli level.
const QUALITY: i32 = 10;

fn main() -> ExitCode {
    let Some(folder) = env::args_os().nth(1).map(PathBuf::from) else {
        eprintln!("error: `cargo xtask build` runs this, with the folder of the page.");
        return ExitCode::FAILURE;
    };
    match compress_folder(&folder) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: Cannot compress the files in {}: {error}.", folder.display());
            ExitCode::FAILURE
        }
    }
}

/// Compresses the files of a folder that has no subfolders, on all cores.
fn compress_folder(folder: &Path) -> io::Result<()> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if !path.extension().is_some_and(|end| COMPRESSED.iter().any(|it| end == *it)) {
            files.push((fs::metadata(&path)?.len(), path));
        }
    }
    // Start with the largest, so that the threads finish at about the same time.
    files.sort_by_key(|(size, _)| Reverse(*size));
    let queue = Mutex::new(files.iter());
    let next = || queue.lock().ok()?.next();
    let work = || std::iter::from_fn(next).try_for_each(|(_, path)| compress_file(path));
    thread::scope(|scope| {
        let count = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..count).map(|_| scope.spawn(work)).collect();
        let panicked = |_| io::Error::other("a thread panicked");
        workers.into_iter().try_for_each(|worker| worker.join().map_err(panicked)?)
    })
}

fn compress_file(path: &Path) -> io::Result<()> {
    let plain = fs::read(path)?;
    let params =
        BrotliEncoderParams { quality: QUALITY, size_hint: plain.len(), ..Default::default() };
    let mut packed = Vec::new();
    brotli::BrotliCompress(&mut plain.as_slice(), &mut packed, &params)?;
    fs::write(path.with_added_extension("br"), packed)?;
    let mut gzip = GzEncoder::new(Vec::new(), Compression::best());
    gzip.write_all(&plain)?;
    fs::write(path.with_added_extension("gz"), gzip.finish()?)
}

#[cfg(test)]
mod tests {
    use super::compress_folder;
    use std::fs::{self, File};
    use std::io::read_to_string;

    #[test]
    fn files_get_copies_that_decode_to_them_unless_they_are_compressed() {
        let folder = std::env::temp_dir().join(format!("compress-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let text = "a quorum of replicas ".repeat(100);
        for name in ["a.wasm", "b.png"] {
            fs::write(folder.join(name), &text).unwrap();
        }
        for _ in 0..2 {
            compress_folder(&folder).unwrap();
            assert_eq!(fs::read_dir(&folder).unwrap().count(), 4);
        }
        let open = |name| File::open(folder.join(name)).unwrap();
        assert_eq!(read_to_string(brotli::Decompressor::new(open("a.wasm.br"), 64)).unwrap(), text);
        assert_eq!(read_to_string(flate2::read::GzDecoder::new(open("a.wasm.gz"))).unwrap(), text);
        fs::remove_dir_all(&folder).unwrap();
        assert!(compress_folder(&folder).is_err());
    }
}
