//! Records the README's GIF from the built page, in about 30 s: the votes, the commit point and the
//! moving money. Then the coordinator crashes before that point, and recovers after its
//! restart. The argument is the file to write.

#[allow(dead_code, reason = "only the page reports a file's size while it grows")]
#[path = "../../../../../page/src/film/gif_writer.rs"]
mod gif_writer;
mod recorder;

use std::error::Error;
use std::{env, fs};

use recorder::Recorder;

const NEXT: &str = "[data-test=beat-next]";

fn main() -> Result<(), Box<dyn Error>> {
    let file = env::args_os().nth(1).ok_or("expected the path of the GIF to write")?;
    let mut recorder = Recorder::open("#/two-phase-commit?part=3");
    recorder.hold(600);
    show_the_votes(&mut recorder);
    show_the_commit_point(&mut recorder);
    move_the_money(&mut recorder);
    crash_the_coordinator(&mut recorder);
    recover(&mut recorder);
    recorder.page.assert_no_console_errors();
    Ok(fs::write(file, recorder.into_gif()?)?)
}

fn rest_at_part(recorder: &mut Recorder, part: u32, ms: u32) {
    recorder.page.wait_text("[data-test=beat-count]", &format!("Part {part} of"));
    recorder.hold(ms);
}

fn show_the_votes(recorder: &mut Recorder) {
    recorder.click(NEXT);
    rest_at_part(recorder, 4, 500);
    recorder.click_and_hurry(NEXT);
    rest_at_part(recorder, 5, 1000);
}

fn show_the_commit_point(recorder: &mut Recorder) {
    recorder.click("[data-test=option]:nth-of-type(2)");
    rest_at_part(recorder, 6, 1000);
}

fn move_the_money(recorder: &mut Recorder) {
    recorder.click(NEXT);
    rest_at_part(recorder, 7, 800);
}

fn crash_the_coordinator(recorder: &mut Recorder) {
    // A rewind would look as if the money went back.
    recorder.click_and_cut("[data-test=beat]:nth-of-type(4)");
    rest_at_part(recorder, 4, 300);
    recorder.click("[data-test=stage] .node[data-target=n0]");
    recorder.click("[data-test=selected] [data-test=crash]");
    recorder.page.wait_text("[data-test=fault-heading]", "coordinator");
    recorder.hold(1200);
}

fn recover(recorder: &mut Recorder) {
    recorder.click_and_cut("[data-test=beat]:nth-of-type(6)");
    recorder.page.wait_text(NEXT, "Restart");
    recorder.hold(2000);
    recorder.click_and_hurry(NEXT);
    rest_at_part(recorder, 7, 1500);
    recorder.click("[data-test=option]:nth-of-type(2)");
    rest_at_part(recorder, 8, 3000);
}
