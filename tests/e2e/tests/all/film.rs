//! Tests exporting part of a run as an animation (a GIF or a video), and exporting a picture for a
//! slide.

use e2e::{Key, Page};

use crate::share::choose_format;

/// A script that captures saved files in `saved` instead of downloading them.
const CAPTURE_DOWNLOADS: &str = r"
    window.saved = [];
    const blobs = new Map(), make = URL.createObjectURL.bind(URL);
    URL.createObjectURL = blob => { const url = make(blob); blobs.set(url, blob); return url; };
    HTMLAnchorElement.prototype.click = function () {
        const file = { name: this.download, type: blobs.get(this.href).type };
        blobs.get(this.href).arrayBuffer().then(bytes => {
            file.bytes = new Uint8Array(bytes);
            window.saved.push(file);
        });
    };
";

/// Opens the page and its export form, with the options unfolded.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    page.wait_for("[data-test=stage] .node");
    page.exec(CAPTURE_DOWNLOADS);
    page.click("[data-test=share]");
    choose_format(&page, "gif");
    page.click("[data-test=film-options]");
    page
}

/// Enters an event number into a field of the form.
fn choose(page: &Page, field: &str, event: u32) {
    page.exec(&format!(
        "const field = document.querySelector('[data-test={field}]');
         field.value = {event};
         field.dispatchEvent(new Event('change', {{ bubbles: true }}))"
    ));
}

#[test]
fn a_range_of_events_is_saved_as_a_gif() {
    let page = open("#/quorum?at=5&do=7ms.write.B.%3Cb%3E%20%26%20%22");
    choose(&page, "film-from", 3);
    choose(&page, "film-to", 6);
    page.wait_text("[data-test=film-about]", "It will have about");
    page.click("[data-test=film-make]");
    page.wait_until("a film", "window.saved.length == 1");
    page.wait_text("[data-test=film-status]", "Saved as quorum.gif. It has ");
    // Count the frames by their graphic control extensions, which hold each frame's delay.
    let film = page.exec(
        "const { name, type, bytes } = window.saved[0];
         const view = new DataView(bytes.buffer), text = new TextDecoder('latin1').decode(bytes);
         return [name, type, text.slice(0, 6), view.getUint16(6, true), view.getUint16(8, true),
                 text.split('\\x21\\xf9\\x04').length - 1, bytes.length]",
    );
    assert_eq!(film[0], "quorum.gif");
    assert_eq!(film[1], "image/gif");
    assert_eq!(film[2], "GIF89a");
    assert_eq!((film[3].as_u64(), film[4].as_u64()), (Some(1280), Some(720)), "{film}");
    assert!(film[5].as_u64().is_some_and(|frames| frames > 5), "{film}");
    assert!(film[6].as_u64().is_some_and(|bytes| bytes < 800_000), "{film}");
    // The pressed button has the focus again, and the dialog still handles keys.
    page.wait_until("it in focus", "document.activeElement.dataset.test == 'film-make'");
    page.press(Key::Escape);
    page.wait_until("a closed dialog", "!document.querySelector('[data-test=shared]').open");
    page.assert_no_console_errors();
}

#[test]
fn a_gif_is_the_same_from_a_worker_and_from_the_page() {
    let counted = "window.Worker = class extends Worker {
        constructor(...how) {
            super(...how);
            window.busy += 1;
            this.addEventListener('message', () => window.answers += 1);
        }
        terminate() { super.terminate(); window.busy -= 1; }
    };";
    let refused = "window.Worker = function () { throw new DOMException('none here') };";
    let [from_worker, from_page] =
        [(counted, true), (refused, false)].map(|(script, uses_worker)| {
            let page = open("#/quorum?at=5");
            page.exec(&format!("window.busy = window.answers = 0; {script}"));
            choose(&page, "film-from", 3);
            choose(&page, "film-to", 4);
            page.click("[data-test=film-make]");
            page.wait_until("a film, and no worker left", "saved.length == 1 && busy == 0");
            assert_eq!(page.exec("return answers > 5"), uses_worker);
            page.assert_no_console_errors();
            page.exec("return saved[0].bytes.join()")
        });
    assert!(from_worker == from_page, "the two files differ");
}

/// Each browser records in its own video format.
#[test]
fn a_video_export_plays_in_the_browser() {
    let page = open("#/quorum?at=5");
    choose(&page, "film-from", 3);
    choose(&page, "film-to", 4);
    choose_format(&page, "video");
    page.click("[data-test=film-make]");
    page.wait_until("a film", "window.saved.length == 1");
    page.assert_no_console_errors();
    let file = page.exec("const { name, type, bytes } = saved[0]; return [name, type, [...bytes]]");
    let extension = file[0].as_str().and_then(|name| name.strip_prefix("quorum.")).expect("a name");
    assert_eq!(file[1], format!("video/{extension}"));
    // The lab's content security policy blocks video playback, so use another document.
    page.visit("icon.svg");
    page.exec(&format!(
        "const [, type, bytes] = {file};
         window.video = document.createElementNS('http://www.w3.org/1999/xhtml', 'video');
         video.muted = true;
         video.src = URL.createObjectURL(new Blob([new Uint8Array(bytes)], {{ type }}));
         video.play()"
    ));
    page.wait_until("it play", "video.videoWidth == 1280 && video.currentTime > 0.5");
}

/// Recorder failure modes, each as methods of a `MediaRecorder` subclass.
const BROKEN_RECORDERS: [(&str, &str); 5] = [
    ("no data", "set ondataavailable(_) {}"),
    (
        "headers only",
        "set ondataavailable(keep) {
            super.ondataavailable = keep && (({ data }) => keep({ data: data.slice(0, 40) })) }",
    ),
    ("an error", "start() { super.start(); this.dispatchEvent(new Event('error')) }"),
    ("an error at the end", "stop() { super.stop(); this.dispatchEvent(new Event('error')) }"),
    ("an early stop", "start() { super.start(); setTimeout(() => super.stop(), 1) }"),
];

#[test]
fn a_failed_or_empty_recording_is_not_saved() {
    let page = open("#/quorum?at=5");
    choose(&page, "film-from", 3);
    choose(&page, "film-to", 4);
    choose_format(&page, "video");
    page.exec("window.Recorder = MediaRecorder");
    for (fault, methods) in BROKEN_RECORDERS {
        page.exec(&format!("window.MediaRecorder = class extends Recorder {{ {methods} }}"));
        page.click("[data-test=film-make]");
        page.wait_text("[data-test=film-status]", "could not record");
        assert_eq!(page.exec("return saved.length"), 0, "{fault}");
    }
    page.assert_no_console_errors();
}

/// A story part's range ends at the event where the story pauses for that part.
#[test]
fn the_default_range_ends_where_the_story_part_pauses() {
    for (link, from, to) in [("#/quorum?at=19", 12, "19"), ("#/quorum?at=10", 3, "10")] {
        let page = open(link);
        let first = page.prop("[data-test=film-from]", "value").and_then(|it| it.parse().ok());
        assert!(first.is_some_and(|first: u32| first <= from), "{link}: {first:?}");
        assert_eq!(page.prop("[data-test=film-to]", "value").as_deref(), Some(to), "{link}");
        page.wait_text("[data-test=film-about]", "It plays for about");
    }
}

#[test]
fn the_options_change_the_announced_film() {
    let page = open("#/two-phase-commit?chapter=2");
    let seconds =
        "document.querySelector('[data-test=film-about]').textContent.match(/about (\\d+)/)[1]";
    assert_eq!(page.exec(&format!("window.usual = {seconds}; return usual <= 25")), true);
    page.exec(
        "const list = document.querySelector('[data-test=film-speed]');
         list.value = 200;
         list.dispatchEvent(new Event('change', { bubbles: true }))",
    );
    page.wait_until("half the time", &format!("{seconds} < 0.6 * usual"));
    page.click("[data-test=film-diagram]");
    page.wait_text("[data-test=film-about]", "It will have about");
    page.assert_no_console_errors();
}

/// The file is small enough to post in a chat.
#[test]
fn the_default_film_is_small() {
    let page = open("#/quorum");
    page.wait_text("[data-test=film-about]", "It will have about");
    let about = page.text("[data-test=film-about]");
    let size = about.trim_end_matches('.').rsplit("about ").next().unwrap_or_default();
    let is_small = match size.split_once(char::is_whitespace) {
        Some((_, "kB")) => true,
        Some((size, "MB")) => size.parse::<f64>().is_ok_and(|size| size < 2.0),
        _ => false,
    };
    assert!(is_small, "{about}");
}

#[test]
fn a_film_that_is_too_long_is_refused_beforehand() {
    let page = open("#/state-machine-replication?seed=1&note=0.Look");
    page.click("[data-test=film-whole]");
    page.wait_text("[data-test=film-refused]", "Choose fewer events");
    assert_eq!(page.count("[data-test=film-make]"), 0);
    choose(&page, "film-from", 9);
    choose(&page, "film-to", 9);
    page.wait_text("[data-test=film-refused]", "Choose a first event before the last one");
    choose(&page, "film-to", 12);
    page.wait_for("[data-test=film-make]");
    page.assert_no_console_errors();
}

/// The form works by keyboard, and closing the dialog cancels the export.
#[test]
fn a_film_can_be_stopped() {
    let page = open("#/quorum");
    page.click("[data-test=film-whole]");
    page.exec("document.querySelector('[data-test=film-make]').focus()");
    page.press(Key::Enter);
    page.click("[data-test=film-stop]");
    page.wait_for("[data-test=film-make]");
    assert_eq!(page.exec("return window.saved.length"), 0);
    page.assert_no_console_errors();
}

#[test]
fn the_current_scene_is_saved_as_a_slide_sized_png() {
    let page = open("#/quorum?at=12&select=D");
    choose_format(&page, "slide");
    page.click("[data-test=save]");
    page.wait_until("a picture", "window.saved.length == 1");
    page.wait_text("[data-test=share-status]", "Saved as quorum.slide.png");
    let size = page.exec(
        "const view = new DataView(window.saved[0].bytes.buffer);
         return [view.getUint32(16), view.getUint32(20)]",
    );
    assert_eq!((size[0].as_u64(), size[1].as_u64()), (Some(1920), Some(1080)));
    let margin = page.exec(
        "return createImageBitmap(new Blob([saved[0].bytes])).then((image) => {
             const context = new OffscreenCanvas(1920, 1080).getContext('2d');
             context.drawImage(image, 0, 0);
             return context.getImageData(1200, 6, 1, 1).data.join() })",
    );
    assert_eq!(margin, "247,246,242,255", "the margin of the scene has the scene's background");
    page.assert_no_console_errors();
}

#[test]
fn the_form_fits_a_phone() {
    let page = open("#/quorum?at=4");
    page.set_viewport(390, 844);
    page.wait_until(
        "the form on the screen",
        "[...document.querySelectorAll('.film *')].every(part => {
             const box = part.getBoundingClientRect();
             return box.left >= 0 && box.right <= innerWidth })
         && document.documentElement.scrollWidth <= innerWidth",
    );
}
