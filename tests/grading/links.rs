//! Tests grading links that were redirected, wrapped, or pasted with no space between them.

use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{LAB, RIGHT, STALE, book, stale_reads, totals};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use lesson::link::encode;

const SLOPPY: &str = "quorum?exercise=sloppy-quorum";

fn sloppy_solution() -> String {
    format!("{LAB}/{SLOPPY}&do=60ms.read.B~1ms.split.A,D,E.B,C")
}

fn proofpoint_v3(url: &str) -> String {
    let is_masked = |c: char| "#%+~*".contains(c);
    let bytes: String = url.matches(is_masked).collect();
    let masked = url.replace(is_masked, "*").replace("**", "**A");
    format!("https://urldefense.com/v3/__{masked}__;{}!!Ab-c!dE_f$", URL_SAFE_NO_PAD.encode(bytes))
}

const REDIRECTS: [fn(&str) -> String; 8] = [
    |url| format!("https://www.google.com/url?q={}&sa=D&usg=AOv", encode(url, ":/?.-,~")),
    |url| {
        format!("https://safelinks.example.com/?url={}&data=05%7C02&reserved=0", encode(url, "-."))
    },
    |url| format!("https://l.example.com/l.php?h=AT0&u={}", encode(&encode(url, "-."), "-.")),
    |url| format!("https://track.example.com/L0/{}/1/0100ab", encode(url, ":-.")),
    |url| format!("https://filter.example.com/?d=x&u={}&i=7", encode(&STANDARD.encode(url), "")),
    |url| format!("https://search.example.com/ck/a?p=1&u=a1{}&ntb=1", URL_SAFE_NO_PAD.encode(url)),
    |url| {
        let target = encode(url, "/.").replace('%', "-").replace('/', "_");
        format!("https://urldefense.proofpoint.com/v2/url?u={target}&d=DwM&c=x-Y&e=")
    },
    proofpoint_v3,
];

#[test]
fn redirects_are_followed_even_inside_each_other() {
    for (tasks, link, total) in [
        (SLOPPY.to_string(), sloppy_solution(), 1.0),
        (sheet().to_file(), hand_in("s1", [1, 0], "R + W > N"), 6.0),
    ] {
        let once = REDIRECTS.map(|redirect| redirect(&link));
        let twice = once.iter().flat_map(|url| REDIRECTS[..7].iter().map(move |outer| outer(url)));
        for url in once.iter().cloned().chain(twice).chain([proofpoint_v3(&once[1])]) {
            for list in [format!("Student ID,Link\ns1,\"{url}\""), format!("s1 {url}")] {
                assert_eq!(totals(&book(&tasks, &list)), [total], "{list}");
            }
        }
    }
}

#[test]
fn a_shortened_link_is_reported() {
    let book = stale_reads("Name,Link\nFinch,https://short.example/3xYz\nWren,");
    let remarks: Vec<usize> = book.students.iter().map(|it| it.remarks.len()).collect();
    assert_eq!(remarks, [1, 0]);
    assert_eq!([book.students[0].ungraded_count(), book.students[1].ungraded_count()], [1, 0]);
}

#[test]
fn links_need_no_space_between_them() {
    let tasks = format!("{STALE}\n2pc?exercise=blocked");
    let second = format!("{LAB}/two-phase-commit?exercise=blocked&do=30ms.crash.C");
    let mut cells =
        ["", ",", ";", "|", "、", "/"].map(|gap| format!("{RIGHT}{gap}{second}")).to_vec();
    cells.extend([
        format!("[one]({RIGHT}),[two]({second})"),
        format!("({RIGHT})({second})"),
        format!("{RIGHT},{second}").replace("https://lab.example.edu/", ""),
        format!("{RIGHT};{second}").replace("https://lab.example.edu/#/", ""),
    ]);
    cells.extend(REDIRECTS.map(|redirect| format!("{},{}", redirect(RIGHT), redirect(&second))));
    for cell in cells {
        assert_eq!(totals(&book(&tasks, &format!("Name,Link\nFinch,\"{cell}\""))), [2.0], "{cell}");
    }
}

#[test]
fn a_markdown_link_is_a_link() {
    let list = "Name,Email,Link\nFir,fir@example.org,[my run: LINK](LINK)";
    let link = format!("{LAB}/{STALE}&do=50ms.read.C");
    assert_eq!(totals(&book(STALE, &list.replace("LINK", &link))), [1.0]);
    for (tasks, link, total) in [
        (SLOPPY.to_string(), sloppy_solution(), 1.0),
        (sheet().to_file(), hand_in("s1", [1, 0], "Yes (mostly)"), 6.0),
    ] {
        for form in [
            "[my run: LINK](LINK)",
            "[LINK](LINK).",
            "[LINK is mine](LINK)",
            "[LINK](https://short.example/3xYz)",
            "[run](LINK 'A title')",
            "[run](<LINK> \"A title\")",
            "[LINK](<LINK>)",
            "**[run](LINK)**!",
            "[run](LINK).Thanks",
            "[LINK][1]",
            "<LINK>.",
            "(LINK)?",
            "`LINK`",
        ] {
            let cell = form.replace("LINK", &link);
            let quoted = format!("Student ID,Link\ns1,\"{}\"", cell.replace('"', "\"\""));
            for list in [quoted, format!("Student ID,Link\ns1,{cell}"), format!("s1 {cell}")] {
                let book = book(&tasks, &list);
                assert_eq!(
                    (totals(&book), book.students[0].remarks.len()),
                    (vec![total], 0),
                    "{list}"
                );
            }
        }
    }
}

fn wrap(text: &str, width: usize, gap: &str) -> String {
    text.as_bytes().chunks(width).map(String::from_utf8_lossy).collect::<Vec<_>>().join(gap)
}

#[test]
fn a_hand_in_may_be_wrapped_anywhere() {
    let text =
        "Any two majorities of the same clinics share one of them and that one has the write";
    let link = hand_in("s1", [1, 0], text);
    for (width, gap) in (40..80).zip(["\n", "\r\n", "\n> ", " ", "<br>"].into_iter().cycle()) {
        let quoted_printable = wrap(&link.replace('=', "=3D"), width, "=\n");
        let redirected = wrap(&REDIRECTS[1](&link), width, gap);
        for link in [wrap(&link, width, gap), quoted_printable, redirected] {
            for list in [format!("Student ID,Link\ns1,\"{link}\nThanks\""), format!("s1 {link}")] {
                let student = &book(&sheet().to_file(), &list).students[0];
                assert_eq!((student.total(), &*student.grades[3].answer), (6.0, text), "{list}");
            }
        }
    }
}

#[test]
fn a_link_to_an_exercise_may_be_broken_anywhere() {
    for (task, link) in [(STALE, RIGHT.to_string()), (SLOPPY, sloppy_solution())] {
        let rows =
            (1..link.len()).map(|at| format!("s{at},\"{}\n{}\"\n", &link[..at], &link[at..]));
        let book = book(task, &format!("Student ID,Link\n{}", rows.collect::<String>()));
        let grades = book.students.iter().map(|it| &it.grades[0]);
        for (at, grade) in (1..).zip(grades) {
            assert_eq!(grade.points, Some(1.0), "{}: {grade:?}", &link[..at]);
            assert!(link.ends_with(&grade.link), "{}: {grade:?}", &link[..at]);
        }
    }
}

#[test]
fn the_next_line_is_not_taken_for_a_part_of_the_link() {
    for next in ["Wren", "47", "A", "J.Wren", "Wren,r=3&w=3", "S2,do=4ms.read.B", "Wren 4ms.heal"] {
        let book = stale_reads(&format!("Finch YES\n{next}\nTern NO"));
        let lines: Vec<u32> = book.students.iter().map(|it| it.line).collect();
        assert_eq!((totals(&book), lines), (vec![1.0, 0.0, 0.0], vec![1, 2, 3]), "{next}");
    }
    let book = stale_reads(&format!("Finch {}\nWren NO", wrap(RIGHT, 50, "\n")));
    assert_eq!((totals(&book), book.students[1].line), (vec![1.0, 0.0], 3));
}
