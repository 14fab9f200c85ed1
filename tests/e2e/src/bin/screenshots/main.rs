//! Takes the manual's pictures, and screenshots for visual review. The argument is the folder to
//! write to. Its subfolder `pictures` replaces docs/pictures.

#[allow(dead_code, reason = "a still picture needs only the palette")]
#[path = "../../../../../page/src/film/gif_writer.rs"]
mod gif_writer;
mod learners;
mod picture;
mod review;
mod teachers;

use std::env;
use std::path::PathBuf;

use e2e::Page;

fn main() -> picture::Result {
    let folder = env::args_os().nth(1).map_or_else(|| "target/screenshots".into(), PathBuf::from);
    let album = picture::Album::create(folder.join("pictures"))?;
    learners::capture(&album)?;
    teachers::capture(&album)?;
    review::capture(&Page::start()?, &folder);
    Ok(())
}
