//! Tests the harness itself in the selected browser.

use std::fs;
use std::net::TcpListener;
use std::panic::{self, AssertUnwindSafe};

use e2e::{Browser, Key, Page};

/// Opens a page with this body. Its files stay in the target folder.
fn open(name: &str, body: &str) -> Page {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let head = "<meta name=viewport content='width=device-width'><link rel=icon href=data:,>";
    let text = format!("<!doctype html>{head}<title>x</title>{body}");
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join("index.html"), text).expect("a file");
    let page = Page::start_at(folder).unwrap_or_else(|message| panic!("{message}"));
    page.visit("");
    page
}

#[test]
fn errors_of_every_kind_are_seen_once() {
    let body = "<body><script>
        console.error('said aloud'); console.warn('a mere warning');
        Promise.reject(new Error('rejected'));
        setTimeout(() => { window.late = 1; throw new Error('thrown') });
        fetch('absent.json').then(() => window.fetched = 1);
        </script><script src='gone.js'></script>";
    let page = open("errors", body);
    page.wait_until("the last of it", "window.late && window.fetched");
    let errors = page.console_errors();
    for text in ["said aloud", "rejected", "thrown", "gone.js", "absent.json"] {
        assert!(errors.iter().any(|error| error.contains(text)), "no {text} in {errors:#?}");
    }
    assert!(!errors.iter().any(|error| error.contains("mere")), "{errors:#?}");
    if page.browser() == Browser::Chromium {
        page.assert_no_console_errors();
    }
}

#[test]
fn a_script_that_still_loads_when_its_page_is_left_is_no_error_but_a_missing_one_is() {
    let page = open("left", "<body>");
    // The system accepts connections to this port, and nothing answers them.
    let silent = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = silent.local_addr().expect("an address");
    let leaves: [fn(&Page); 2] = [|page| page.visit("#next"), Page::reload];
    for (number, leave) in leaves.into_iter().enumerate() {
        page.exec(&format!("import('./gone-{number}.js').catch(() => window.failed = true)"));
        page.wait_until("the missing script", "window.failed");
        page.exec(&format!("import('http://{address}/slow-{number}.js').catch(() => {{}})"));
        leave(&page);
        let errors = page.console_errors();
        assert!(errors.iter().any(|error| error.contains("gone-")), "{errors:#?}");
        assert!(!errors.iter().any(|error| error.contains("slow-")), "{errors:#?}");
    }
}

#[test]
fn mouse_and_keyboard_calls_dispatch_their_events() {
    let body = "<body style='margin:0;height:3000px'>
        <b id=a style='position:absolute;left:10px;top:20px;width:100px;height:40px'>a</b>
        <svg width=99 height=99 style='position:absolute;left:200px;top:20px'>
        <g id=g><circle cx=50 cy=50 r=30 /></g></svg><script>
        window.seen = [];
        const say = (event) => seen.push([event.type, event.shiftKey && 'shift', event.key,
            event.target.id].filter(Boolean).join(' '));
        for (const type of ['click', 'keydown', 'mouseover', 'wheel', 'mousedown', 'mouseup'])
            addEventListener(type, say);
        window.moves = 0;
        addEventListener('pointermove', (event) => { if (event.buttons) window.moves += 1 });
        </script>";
    let page = open("hands", body);
    page.set_viewport(400, 300);
    assert_eq!(page.rect("#a"), (10.0, 20.0, 100.0, 40.0));
    let seen = |what: &str| page.wait_until(what, &format!("seen.includes('{what}')"));
    page.hover("#a");
    seen("mouseover a");
    page.shift_click("#a");
    seen("click shift a");
    page.press_with(Key::Shift, 'K');
    seen("keydown shift K");
    page.click("#g");
    page.wait_until("a click in the drawing", "seen.filter((one) => one == 'click').length == 1");
    page.wheel("#a", 0, 40);
    // Chromium may scroll before it dispatches the wheel event.
    page.wait_until("the wheel turned", "seen.some((one) => one.startsWith('wheel'))");
    page.wait_until("the page scrolled", "scrollY > 0");
    page.wait_still("#a");
    page.exec("scrollTo(0, 0); seen.length = 0");
    page.drag_from_to((60.0, 40.0), (300.0, 200.0));
    seen("mousedown a");
    page.wait_until("moves with the button down", "window.moves >= 5");
    page.wait_until("the release", "seen.some((one) => one.startsWith('mouseup'))");
}

/// Simulates a slow render: the result of a click arrives after a long chain of zero-delay timers.
#[test]
fn reads_wait_until_the_page_has_caught_up() {
    let body = "<button onclick='slice(100)'>go</button><p>before</p><script>
        const slice = (left) => left > 0
            ? setTimeout(() => slice(left - 1))
            : document.querySelector('p').textContent = 'after';
        </script>";
    let page = open("slices", body);
    page.click("button");
    assert_eq!(page.text("p"), "after");
}

#[test]
fn a_click_waits_until_its_target_stands_still() {
    let body = "<button onclick='window.clickedAt = left' style='position:absolute'>go</button>
        <script>
        let left = 0;
        window.slide = () => {
            document.querySelector('button').style.left = `${left += 1}px`;
            if (left < 30) requestAnimationFrame(slide);
        };
        </script>";
    let page = open("sliding", body);
    page.exec("slide()");
    page.click("button");
    assert_eq!(page.exec("return window.clickedAt"), 30);
}

#[test]
fn viewport_zoom_media_features_and_print_are_emulated() {
    let page = open("screen", "<body>");
    let matches = |query: &str| page.exec(&format!("return matchMedia('{query}').matches"));
    for (width, height) in [(1440, 900), (360, 640)] {
        page.set_viewport(width, height);
        let size = page.exec("return [innerWidth, innerHeight]");
        assert_eq!(size.to_string(), format!("[{width},{height}]"));
    }
    page.set_zoomed_viewport(720, 450, 2.0);
    page.emulate_media(&[("prefers-color-scheme", "dark"), ("prefers-reduced-motion", "reduce")]);
    for load in 0..2 {
        assert_eq!(page.exec("return [innerWidth, devicePixelRatio].join()"), "720,2", "{load}");
        assert_eq!(matches("(prefers-color-scheme: dark)"), true);
        assert_eq!(matches("(prefers-reduced-motion: reduce)"), true);
        page.visit("?again");
    }
    page.emulate_media(&[]);
    assert_eq!(matches("(prefers-reduced-motion: reduce)"), false);
    page.emulate_print();
    assert_eq!(matches("print"), true);
}

/// The second page usually reuses the browser of the first.
#[test]
fn a_reused_browser_keeps_no_state_of_the_previous_page() {
    let leftovers = "return [localStorage.length, sessionStorage.length, history.length > 5,
        innerWidth == 360, matchMedia('(prefers-reduced-motion: reduce)').matches].join()";
    for _ in 0..2 {
        let page = open("traces", "<body>");
        assert_eq!(page.exec(leftovers), "0,0,false,false,false");
        assert!(page.console_errors().iter().all(|error| !error.contains("left behind")));
        page.set_viewport(360, 640);
        page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
        page.exec(
            "localStorage.left = sessionStorage.left = 'behind'; console.error('left behind');
             for (const entry of 'abcde') history.pushState(null, '', '#' + entry)",
        );
    }
}

#[test]
fn a_visit_reloads_the_document_even_if_only_the_fragment_changes() {
    let page = open("fragments", "<body><iframe srcdoc=x></iframe>");
    for link in ["#a", "#a", "#b", ""] {
        page.exec("window.isOld = true");
        page.visit(link);
        assert_eq!(page.exec("return [!!window.isOld, location.search].join()"), "false,");
        assert_eq!(page.link(), link);
    }
    page.exec("window.isOld = true");
    page.enter_frame();
    page.visit("#c");
    assert_eq!(page.exec("return [!!window.isOld, window == top].join()"), "false,true");
}

#[test]
fn a_click_reaches_a_target_that_is_out_of_view_and_waits_for_one_that_is_covered() {
    let body = "<button id=near>near</button>
        <div id=cover style='position:fixed;inset:0'></div>
        <button id=far style='position:absolute;top:3000px'>far</button><script>
        window.seen = [];
        addEventListener('click', (event) => seen.push(event.target.id));
        </script>";
    let page = open("targets", body);
    page.exec("setTimeout(() => document.querySelector('#cover').remove(), 500)");
    for css in ["#near", "#near", "#far"] {
        page.click(css);
    }
    assert_eq!(page.exec("return seen.join()"), "near,near,far");
}

#[test]
fn a_script_that_throws_fails_and_is_not_run_again() {
    let page = open("throwing", "<body><script>window.runs = 0</script>");
    let run = AssertUnwindSafe(|| page.exec("window.runs += 1; throw new Error('on purpose')"));
    let message = panic::catch_unwind(run).expect_err("a failure");
    assert!(message.downcast_ref::<String>().is_some_and(|text| text.contains("on purpose")));
    assert_eq!(page.exec("return window.runs"), 1);
}

#[test]
fn axe_reports_all_violations_or_only_those_of_color() {
    let page = open("violations", "<body><p style='color:#eee'>pale</p><button></button>");
    if std::env::var_os("AXE").is_some_and(|path| path == "none") {
        return;
    }
    let has = |found: &[String], rule| found.iter().any(|line| line.starts_with(rule));
    let (all, colors) = (page.axe(), page.axe_colors());
    assert!(has(&all, "color-contrast ") && has(&all, "button-name "), "{all:#?}");
    assert!(colors.len() == 1 && has(&colors, "color-contrast "), "{colors:#?}");
}
