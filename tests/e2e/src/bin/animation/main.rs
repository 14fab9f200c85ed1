//! Records the README's GIF from the built page: a step shows a vote, the commit point plays, and
//! the money moves. Then the coordinator crashes before that point, and the **What if** card shows
//! the result. The argument is the file to write.

#[allow(dead_code, reason = "only the page reports a file's size while it grows")]
#[path = "../../../../../page/src/film/gif_writer.rs"]
mod gif_writer;
mod recorder;

use std::error::Error;
use std::{env, fs};

use recorder::Recorder;

fn main() -> Result<(), Box<dyn Error>> {
    let file = env::args_os().nth(1).ok_or("expected the path of the GIF to write")?;
    let mut recorder = Recorder::open("#/two-phase-commit");
    recorder.hold(1200);
    play_until_the_votes(&mut recorder);
    show_the_commit_point(&mut recorder);
    move_the_money(&mut recorder);
    crash_the_coordinator(&mut recorder);
    show_the_result(&mut recorder);
    recorder.page.assert_no_console_errors();
    Ok(fs::write(file, recorder.into_gif()?)?)
}

fn play_until_the_votes(recorder: &mut Recorder) {
    for part in 2..=4 {
        recorder.click_and_hurry("[data-test=beat-next]");
        recorder.page.wait_text("[data-test=beat-count]", &format!("Part {part} of"));
        recorder.hold(600);
    }
}

fn show_the_commit_point(recorder: &mut Recorder) {
    recorder.click("[data-test=forward]");
    recorder.page.wait_text(".subtitle", "yes");
    recorder.hold(2500);
    recorder.click_and_hurry("[data-test=beat-next]");
    recorder.hold(2000);
    recorder.click("[data-test=option]:nth-of-type(2)");
    recorder.page.wait_text("[data-test=beat-count]", "Part 6 of");
    recorder.hold(2500);
}

fn move_the_money(recorder: &mut Recorder) {
    recorder.click("[data-test=beat-next]");
    recorder.page.wait_text("[data-test=beat-count]", "Part 7 of");
    recorder.hold(2000);
}

fn crash_the_coordinator(recorder: &mut Recorder) {
    for part in [6, 5, 4] {
        recorder.click_and_hurry("[data-test=beat-back]");
        recorder.page.wait_text("[data-test=beat-count]", &format!("Part {part} of"));
    }
    recorder.click("[data-test=stage] .node[data-target=n0]");
    recorder.click("[data-test=selected] [data-test=crash]");
    recorder.page.wait_text("[data-test=fault-heading]", "coordinator");
    recorder.hold(1500);
}

fn show_the_result(recorder: &mut Recorder) {
    recorder.click_and_hurry("[data-test=reveal]");
    recorder.page.wait_for("[data-test=now-broken]");
    recorder.hold(6000);
}
