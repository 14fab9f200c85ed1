//! Tests links and code in HTML: in text boxes, in web pages, and in the cells of a class list.

use crate::grading::uploads::{GOOD, NUMBERS, book, rows};
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{RIGHT, STALE, WRONG, totals};
use challenges::source_of;
use grading::{Grader, Ids, Plan, Upload};
use patternscope::patterns::catalog;
use session::code_grading::pack_for_link;

const TEXT_BOX: &str = "Ada_1_assignsubmission_onlinetext/onlinetext.html";
/// Code that an HTML parser would change.
const CODE: &str = r#"disk = { n: 0 };
on("take", (msg) => {
  const [a, b, lt, copy] = [1, 2, 3, 4];
  if (a<b && b>a && disk.n < 3000 && (a &lt) && a&copy) disk.n += 1;
  const at = nodes.findIndex((it) => it === me);
  reply(msg, { number: disk.n * 3 + at, note: "<b>&amp;</b><br>" });
});"#;

/// `LINK` is a link, and `START`, `MIDDLE` and `END` are its parts.
const FORMS: [&str; 20] = [
    "<table><tr><td>LINK</td><td>Thanks</td></tr></table>",
    "<table><tr><th>Mine</th><th>LINK</th></tr><tr><td>Thanks</td></tr></table>",
    "<h1>LINK</h1><h2>Thanks</h2>",
    "<ul><li>LINK<li>Thanks</ul>",
    "<dl><dt>LINK</dt><dd>Thanks</dd></dl>",
    "<blockquote>LINK</blockquote>Thanks",
    "<p>LINK&ensp;</p>",
    "<p>Mine:&emsp;LINK&thinsp;Thanks</p>",
    "<p>LINK&#x2003;Thanks</p>",
    "<p>LINK\u{3000}Thanks</p>",
    "<p>&ldquo;LINK&rdquo;</p>",
    "<p>LINK&mdash;thanks</p>",
    "<p>LINK&#128512;</p>",
    "<p>START<b>MIDDLE</b>END</p>",
    "<p><span>STARTMIDDLE</span><span>END</span></p>",
    "<p>START<wbr>MIDDLE<wbr/>END</p>",
    "<P><A HREF='LINK'>mine</A></P>",
    "<p><a title=\"a > b\" href = \"LINK\">mine</a></p>",
    "<p><a href=LINK>mine</a></p>",
    "LINK",
];

fn fill(form: &str, link: &str) -> String {
    let (start, rest) = link.split_at(link.len() - 20);
    let (middle, end) = rest.split_at(17);
    let parts = [("LINK", link), ("START", start), ("MIDDLE", middle), ("END", end)];
    parts
        .iter()
        .fold(form.to_string(), |it, part| it.replace(part.0, &part.1.replace('&', "&amp;")))
}

fn moodle(body: &str) -> String {
    format!("<!DOCTYPE html><html><head><meta charset=\"UTF-8\"></head><body>{body}</body></html>")
}

fn canvas(body: &str) -> String {
    format!(
        "<!DOCTYPE html>\n<html><head><title>Lab 3: Ada</title><style>p {{}}</style></head>\n\
         <body>\n<h1>Lab 3: Ada</h1>\n<div>{body}</div>\n</body></html>"
    )
}

/// Returns the code that is tested for the text box `page`.
fn tested_code(page: &str) -> String {
    let catalog = catalog();
    let mut grader = Grader::new(&catalog, Plan::parse(NUMBERS).unwrap(), Ids::Detect).unwrap();
    let upload = Upload { path: TEXT_BOX.to_string(), text: Ok(page.to_string()) };
    grader.load_files(&[upload.examine()], pack_for_link).unwrap();
    while grader.advance(&catalog).unwrap() {
        if let Some(link) = grader.take_untested().pop() {
            return source_of(&link).unwrap().unwrap().trim().to_string();
        }
    }
    panic!("no code was found in {page}");
}

#[test]
fn code_from_a_plain_text_box_is_taken_as_it_is() {
    let function = "on('take', function (msg) {\n  if (a<b && b>a || a<p ) reply(msg, a &lt);\n});";
    for code in [CODE, function] {
        assert_eq!(tested_code(&moodle(code)), code);
    }
}

#[test]
fn code_from_an_editor_is_decoded() {
    let escaped = CODE.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let lines = |tag: &str| escaped.lines().map(|it| format!("<{tag}>{it}</{tag}>")).collect();
    for body in [
        escaped.replace('\n', "<br>").replace("  ", "&nbsp; "),
        lines("p"),
        lines("div"),
        format!("<h2>My solution</h2><p>{}</p>", escaped.replace('\n', "<BR />")),
        format!("<p>Mine:</p><PRE class=js>{}</PRE>", escaped.replace("disk", "<i>disk</i>")),
        format!("<p>{}</p><!-- <pre>f() => {{}}</pre> -->", escaped.replace('\n', "<br>")),
    ] {
        for page in [moodle(&body), canvas(&body)] {
            assert_eq!(tested_code(&page), CODE, "{page}");
        }
    }
    let words = |code: &str| code.split_whitespace().collect::<String>();
    assert_eq!(words(&tested_code(&canvas(&lines("pre")))), words(CODE));
}

#[test]
fn a_link_is_found_whole_anywhere_in_a_page() {
    for (tasks, link, total) in [
        (STALE.to_string(), RIGHT.to_string(), 1.0),
        (sheet().to_file(), hand_in("s1", [1, 0], "R + W > N"), 6.0),
    ] {
        let bodies = FORMS.map(|form| fill(form, &link));
        let pages = bodies.iter().flat_map(|it| [it.clone(), moodle(it), canvas(it)]);
        let redirects = ["0; url=LINK", "0;URL='LINK'", "5, LINK"].map(|content| {
            let meta = format!("<META content=\"{content}\" http-equiv=Refresh>");
            fill(&format!("<html><head>{meta}</head><body></body></html>"), &link)
        });
        for page in pages.chain(redirects) {
            assert_eq!(totals(&book(&tasks, &[(TEXT_BOX, &page)])), [total], "{page}");
        }
    }
}

#[test]
fn a_link_is_found_whole_in_a_cell_of_html() {
    for (tasks, link, total) in [
        (STALE.to_string(), RIGHT.to_string(), 1.0),
        (sheet().to_file(), hand_in("s1", [1, 0], "R + W > N"), 6.0),
    ] {
        for form in FORMS.into_iter().chain(["<b>LINK</b>Thanks", "LINK&ensp;"]) {
            let cell = fill(form, &link).replace('"', "\"\"");
            let list = format!("Full name,ID number,Online text\nAda,s1,\"{cell}\"");
            assert_eq!(totals(&crate::grading::book(&tasks, &list)), [total], "{list}");
        }
    }
}

#[test]
fn a_wrong_answer_in_a_page_gets_no_points() {
    for form in FORMS {
        let page = canvas(&fill(form, WRONG));
        assert_eq!(rows(&book(STALE, &[(TEXT_BOX, &page)])), ["Ada|1|0"], "{page}");
    }
    let page = canvas(&format!("<pre>{}</pre>", GOOD.replace("+= 1", "+= 0")));
    assert_eq!(rows(&book(NUMBERS, &[(TEXT_BOX, &page)])), ["Ada|1|0"]);
}
