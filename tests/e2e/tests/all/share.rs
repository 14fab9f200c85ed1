//! Tests sharing and exports: links, embeds, pictures and texts.

use e2e::{Key, Page};

use crate::panels;

/// A script that captures clipboard writes in `copied` and downloads in `saved`.
pub const CAPTURE_OUTPUT: &str = r#"
    window.copied = [];
    window.saved = [];
    window.refusing = false;
    const clipboard = { writeText: text =>
        window.refusing ? Promise.reject('no') : (window.copied.push(text), Promise.resolve()) };
    Object.defineProperty(navigator, 'clipboard', { value: clipboard, configurable: true });
    const blobs = new Map(), make = URL.createObjectURL.bind(URL);
    URL.createObjectURL = blob => { const url = make(blob); blobs.set(url, blob); return url; };
    HTMLAnchorElement.prototype.click = function () {
        const blob = blobs.get(this.href), file = { name: this.download, type: blob.type };
        blob.arrayBuffer().then(bytes => {
            file.bytes = new Uint8Array(bytes);
            file.text = new TextDecoder().decode(bytes);
            window.saved.push(file);
        });
    };
"#;

/// Opens the share dialog, with the clipboard and downloads captured.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    page.wait_for("[data-test=stage] .node");
    page.exec(CAPTURE_OUTPUT);
    page.click("[data-test=share]");
    page.wait_for("[data-test=shared-link]");
    page
}

/// Clicks `button` and returns the text that it copies.
fn copied(page: &Page, button: &str) -> String {
    page.exec("window.copied = []");
    page.click(&format!("[data-test={button}]"));
    page.wait_until("a copied text", "window.copied.length == 1");
    let text = page.exec("return window.copied[0]");
    text.as_str().unwrap_or_default().to_owned()
}

/// Chooses a format under "Save as a file" in the open dialog.
pub fn choose_format(page: &Page, format: &str) {
    if page.count("[open] > [data-test=save-fold]") == 0 {
        page.click("[data-test=save-fold]");
    }
    page.click(&format!("[data-test=format] option[value={format}]"));
}

/// Saves `format` and checks the file. `condition` is a JavaScript expression about `file`.
pub fn assert_saves(page: &Page, format: &str, name: &str, condition: &str) {
    page.exec("window.saved = []");
    choose_format(page, format);
    page.click("[data-test=save]");
    page.wait_until(&format!("a file as {format}"), "window.saved.length == 1");
    page.wait_text("[data-test=share-status]", &format!("Saved as {name}."));
    let script = format!("const file = window.saved[0]; return Boolean({condition})");
    let file = page.exec("const f = window.saved[0]; return f.name + ': ' + f.text.slice(0, 300)");
    assert_eq!(page.exec(&script), true, "{format}: {condition}\n{file}");
    assert!(file.as_str().is_some_and(|file| file.starts_with(name)), "{file}");
}

#[test]
fn share_copies_the_link_to_this_moment_at_once_and_to_the_start_on_request() {
    let page = open("#/quorum?n=4&at=6&select=B");
    page.wait_text("[data-test=share-title]", "Link copied");
    let moment = page.prop("[data-test=shared-link]", "value").expect("a link");
    for part in ["#/quorum?n=4&", "at=6", "select=B", "run="] {
        assert!(moment.contains(part), "{moment}");
    }
    assert_eq!(page.exec("return window.copied"), serde_json::json!([moment]));
    let start = copied(&page, "at-moment");
    assert!(start.contains("#/quorum?n=4&note=chapter.2&run="), "{start}");
    assert!(!start.contains("at=") && !start.contains("select="), "{start}");
    assert_eq!(page.prop("[data-test=shared-link]", "value"), Some(start.clone()));
    let (_, link) = start.split_once('#').expect("a link of this page");
    page.visit(&format!("#{link}"));
    page.wait_text("[data-test=reproduced]", "Reproduced");
    page.wait_event(0);
    page.assert_no_console_errors();
}

#[test]
fn a_shared_link_restores_the_chart_and_the_card_until_the_run_moves() {
    let page = Page::open("#/quorum?r=1&w=4");
    page.click("[data-test='key-w+1']");
    page.click("[data-test=open-values]");
    page.wait_for("[data-test=all-values]");
    page.exec(CAPTURE_OUTPUT);
    let address = copied(&page, "share");
    let (_, link) = address.split_once('#').expect("a link of this page");
    page.visit("#/quorum");
    panels::open(&page, "state");
    let assert_restored = || {
        page.wait_count("[data-test=measure-panel] [data-test=value]", 25);
        page.wait_text("[data-test=change]", "You changed W from 4 to 5");
        assert_eq!(page.count("[data-test=complaints]"), 0);
    };
    page.exec(&format!("location.hash = {link:?}"));
    assert_restored();
    page.reload();
    assert_restored();
    panels::close(&page);
    page.press(Key::Right);
    page.wait_until("a plain address", "!/tab=|was=/.test(location.hash)");
    page.assert_no_console_errors();
}

#[test]
fn a_links_tab_opens_on_a_phone_and_a_bad_value_is_ignored() {
    let page = Page::open_sized("#/quorum?select=event.3&tab=state", 390, 750);
    page.wait_for("[data-test=state-panel]");
    page.visit("#/quorum?tab=nothing&w=5&was=w:99&at=4");
    page.wait_event(4);
    page.wait_text("#key-w", "5");
    page.wait_text("[data-test=change]", "You changed W from 3 to 5");
    assert_eq!(page.count(".drawer, [data-test=complaints]"), 0);
    page.assert_no_console_errors();
}

#[test]
fn the_embed_code_is_a_frame_of_the_right_size() {
    let page = open("#/quorum?n=4&at=6");
    page.click("[data-test=embed-fold]");
    let code = copied(&page, "copy-embed");
    page.wait_text("[data-test=share-title]", "Embed code copied");
    assert_eq!(page.prop("#embed-code", "value"), Some(code.clone()));
    let frame = format!(
        "const div = document.createElement('div'); div.innerHTML = {code:?};
         const frame = div.firstChild;
         return [frame.tagName, frame.width, frame.height, frame.title, new URL(frame.src).hash]"
    );
    let frame = page.exec(&frame);
    assert_eq!(frame[0], "IFRAME");
    assert_eq!((&frame[1], &frame[2]), (&"800".into(), &"640".into()));
    assert!(frame[3].as_str().is_some_and(|title| title.contains("Quorum")), "{frame}");
    assert_eq!(frame[4], "#/quorum?n=4&note=chapter.2&at=6&embed=story");
    page.visit("#/quorum");
    page.wait_for("[data-test=stage] .node");
    page.exec(CAPTURE_OUTPUT);
    page.click("[data-test=share]");
    page.click("[data-test=embed-fold]");
    page.click("[data-test=embed-1]");
    assert!(copied(&page, "copy-embed").contains("#/quorum?embed=1\""));
}

#[test]
fn an_embedded_story_numbers_its_parts_and_leads_to_the_next() {
    let page = Page::open("#/quorum?embed=story");
    page.wait_text("[data-test=beat-count]", "Part 1 of");
    page.wait_text("[data-test=beat-next]", "Next part");
    page.click("[data-test=beat-next]");
    page.wait_text("[data-test=beat-count]", "Part 2 of");
    assert_eq!(page.axe(), [""; 0]);
}

#[test]
fn the_scene_is_legible_in_every_offered_frame() {
    for (link, part) in [
        ("quorum?r=1&note=chapter.2&at=25", "story"),
        ("quorum?at=12", "1"),
        ("failure-detector?at=12", "chart"),
        ("isolation?exercise=lose-a-sale", "code"),
    ] {
        let page = open(&format!("#/{link}"));
        page.click("[data-test=embed-fold]");
        page.click(&format!("[data-test=embed-{part}]"));
        let code = copied(&page, "copy-embed");
        let values: Vec<&str> = code.split('"').collect();
        let [width, height] = [values[3], values[5]].map(|it| it.parse().expect("a length"));
        page.set_viewport(width, height);
        page.visit(&format!("#/{link}&embed={part}"));
        page.wait_for(".embedded .scene text");
        let size = crate::scenes::smallest_text(&page);
        assert!(size >= 11.0, "{link}: {size}");
    }
}

#[test]
fn pictures_are_saved_as_svg_and_png() {
    let page = open("#/quorum?at=9&do=7ms.write.B.%3Cb%3E%20%26%20%22");
    let svg = "(() => {
        const picture = new DOMParser().parseFromString(file.text, 'image/svg+xml');
        const root = picture.documentElement;
        return file.type == 'image/svg+xml' && !picture.querySelector('parsererror')
            && root.namespaceURI == 'http://www.w3.org/2000/svg' && root.querySelector('title')
            && /^#f[0-9a-f]{5}$/.test(picture.querySelector('.paper').getAttribute('fill'))
            && picture.querySelector('text[font-size]') && !picture.querySelector('style')
            && !file.text.includes('var(') && picture.querySelectorAll('g').length > 5 })()";
    let png = |picture: &str| {
        let size = "['width', 'height'].map(side => 2 * window.size[side])";
        page.exec(
            "const picture = new DOMParser().parseFromString(window.saved[0].text, 'text/xml');
             const side = name => Number(picture.documentElement.getAttribute(name));
             window.size = { width: side('width'), height: side('height') }",
        );
        let condition = format!(
            "(() => {{ const view = new DataView(file.bytes.buffer);
             const [width, height] = {size};
             return file.type == 'image/png' && view.getUint32(0) == 0x89504e47
                 && view.getUint32(16) == width && Math.abs(view.getUint32(20) - height) <= 1
                 && width >= 1520 }})()"
        );
        assert_saves(
            &page,
            &format!("{picture}-png"),
            &format!("quorum.{picture}.png"),
            &condition,
        );
    };
    for picture in ["diagram", "stage"] {
        assert_saves(&page, &format!("{picture}-svg"), &format!("quorum.{picture}.svg"), svg);
        png(picture);
    }
    // The picture is not blank.
    page.exec(
        "createImageBitmap(new Blob([window.saved[0].bytes])).then(image => {
             const canvas = document.createElement('canvas');
             [canvas.width, canvas.height] = [image.width, image.height];
             const context = canvas.getContext('2d');
             context.drawImage(image, 0, 0);
             const { data } = context.getImageData(0, 0, image.width, image.height);
             window.paper = [...data.slice(0, 4)].join();
             window.colours = new Set(new Uint32Array(data.buffer)).size; })",
    );
    page.wait_until("a picture of many colours", "window.colours > 50");
    assert_eq!(page.exec("return window.paper"), "247,246,242,255", "the stage, dressed");
    page.assert_no_console_errors();
}

/// The picture shows the range on the screen, including the events after the playhead.
#[test]
fn a_saved_diagram_depends_on_the_visible_range_and_not_on_the_playhead() {
    let diagram = |link: &str, zoom_key: char| {
        let page = Page::open(link);
        panels::open(&page, "diagram");
        page.wait_for("[data-test=diagram] .lane");
        page.press(zoom_key);
        page.exec(CAPTURE_OUTPUT);
        page.click("[data-test=share]");
        assert_saves(&page, "diagram-svg", "quorum.diagram.svg", "file.text.includes('<svg')");
        page.exec("return window.saved[0].text")
    };
    let whole = diagram("#/quorum", '0');
    assert!(whole == diagram("#/quorum?at=26", '0'), "the picture depends on the moment");
    assert!(whole != diagram("#/quorum", '+'), "the picture ignores the zoom");
}

#[test]
fn the_run_is_saved_for_other_programs() {
    let page = open("#/quorum?loss=10%&seed=3&at=4");
    let json = "file.type == 'application/json' && JSON.parse(file.text).cast[0].name == \
                'Clinic A' && JSON.parse(file.text).events.length > 10 && \
                JSON.parse(file.text).story[0].event === 0";
    assert_saves(&page, "json", "quorum.json", json);
    let mermaid = "file.text.startsWith('sequenceDiagram\\n') && file.text.includes('A->>')";
    assert_saves(&page, "mermaid", "quorum.mmd", mermaid);
    let shiviz = r"(() => {
        const [parser, blank] = file.text.split('\n');
        const log = [...file.text.matchAll(new RegExp(parser, 'gm'))].map(found => found.groups);
        const times = {};
        return blank == '' && log.length > 10 && log.every(({ event, host, clock }) => {
            times[host] = (times[host] ?? 0) + 1;
            return event && JSON.parse(clock)[host] == times[host] }) })()";
    assert_saves(&page, "shiviz", "quorum.shiviz.log", shiviz);
    page.assert_no_console_errors();
}

#[test]
fn a_link_is_copied_without_the_clipboard_api() {
    let page = open("#/quorum?at=4");
    page.exec(
        "Object.defineProperty(navigator, 'clipboard', { value: undefined });
         document.addEventListener('copy', () => {
             const { value, selectionStart, selectionEnd } = document.activeElement;
             window.copied.push(value.slice(selectionStart, selectionEnd));
         });",
    );
    let link = copied(&page, "at-moment");
    assert!(link.starts_with("http") && link.contains("#/quorum?run="), "{link}");
    page.wait_until("the box in focus", "document.activeElement.dataset.test == 'at-moment'");
    assert_eq!(page.count("[data-test=copy-link]"), 0, "only a refusal offers another try");
    page.assert_no_console_errors();
}

#[test]
fn a_refused_clipboard_write_selects_the_text_instead() {
    let page = Page::open("#/quorum?at=4");
    page.wait_event(4);
    page.exec(CAPTURE_OUTPUT);
    page.exec("window.refusing = true; document.execCommand = () => false");
    for (button, field, part) in [
        ("share", "shared-link", "at=4"),
        ("at-moment", "shared-link", "#/quorum?run="),
        ("copy-embed", "embed-code", "<iframe"),
        ("copy-link", "shared-link", "#/quorum?run="),
    ] {
        if button == "copy-embed" {
            page.click("[data-test=embed-fold]");
        }
        page.click(&format!("[data-test={button}]"));
        page.wait_until(
            &format!("{field} selected by {button}"),
            &format!(
                "(() => {{ const field = document.activeElement;
                 return field.dataset.test == '{field}' && field.value.includes('{part}')
                     && field.selectionStart == 0
                     && field.selectionEnd == field.value.length }})()"
            ),
        );
        page.wait_text("[data-test=share-title]", "not copied");
        page.wait_text("[data-test=copy-status]", "is selected");
    }
}

#[test]
fn the_dialog_closes_by_keyboard_and_by_mouse() {
    let page = open("#/quorum?at=4");
    let closed = "!document.querySelector('[data-test=shared]').open
        && document.activeElement.dataset.test == 'share'
        && document.activeElement.ariaExpanded == 'false'";
    page.wait_until("the link in focus", "document.activeElement.id == 'shared-link'");
    page.wait_until("it to be said", "document.querySelector('[aria-expanded=true]')");
    // The dialog captures keys: the run does not step behind it, and Escape only closes it.
    page.press(Key::Tab);
    page.press(Key::Right);
    page.press(Key::Escape);
    page.wait_until("a closed dialog", closed);
    page.wait_event(4);
    page.press(Key::Enter);
    page.wait_for("[data-test=shared-link]");
    page.click("[data-test=share-close]");
    page.wait_until("a closed dialog", closed);
    // Use Enter, because after a click the space bar would start playback.
    page.press(Key::Enter);
    page.wait_for("[data-test=shared-link]");
    page.exec("document.elementFromPoint(300, 500).click()");
    page.wait_until("a closed dialog", closed);
    page.press(Key::Right);
    page.wait_event(5);
    // The dialog still handles keys after the focused button is removed.
    page.click("[data-test=share]");
    page.wait_until("the link in focus", "document.activeElement.id == 'shared-link'");
    page.exec("document.activeElement.blur()");
    page.press(Key::Right);
    page.press(Key::Escape);
    page.wait_until("a closed dialog", closed);
    page.wait_event(5);
    page.assert_no_console_errors();
}

#[test]
fn the_dialog_fits_small_screens() {
    let page = open("#/quorum?at=4");
    for (width, height) in [(360, 640), (390, 844), (640, 360)] {
        page.set_viewport(width, height);
        page.wait_until(
            &format!("the dialog on the screen at {width}×{height}"),
            "(() => { const box = document.querySelector('[data-test=shared]')
                 .getBoundingClientRect();
             return box.left >= 0 && box.right <= innerWidth && box.top >= 0
                 && box.bottom <= innerHeight
                 && document.documentElement.scrollWidth <= innerWidth })()",
        );
        choose_format(&page, "shiviz");
        page.click("[data-test=save]");
        page.wait_text("[data-test=share-status]", "Saved as");
    }
}
