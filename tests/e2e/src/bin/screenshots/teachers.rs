//! The pictures of docs/teaching.md: a week on quorums, from the lecture to the import into Moodle.

use e2e::Page;
use serde_json::json;
use url::form_urlencoded::byte_serialize;

use crate::picture::{Album, Result};

const WIDTH: u32 = 1200;
/// A height at which the builder and the grader need no scrolling.
const TALL: u32 = 2000;
const CLASS_LIST: &str = "\
    Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (grade),\
    Feedback comments\n\
    Participant 1,Zoë Müller,zoe@example.edu,Submitted for grading,,20.00,-,\n\
    Participant 2,José Núñez,jose@example.edu,Submitted for grading,,20.00,-,\n\
    Participant 3,Nora Whitlock,nora@example.edu,No submission,,20.00,-,\n";

/// A student's answers to the ready worksheet on quorums.
struct Student {
    file: &'static str,
    id: &'static str,
    choices: [u8; 3],
    stale_read: &'static str,
    lost_write: &'static str,
    explanation: &'static str,
}

const STUDENTS: [Student; 2] = [
    Student {
        file: "Zoë Müller_1_assignsubmission_file_hand-in.txt",
        id: "zoe@example.edu",
        choices: [3, 2, 3],
        stale_read: "420ms.read.A",
        lost_write: "0.delay.E-A.1.90ms~0.delay.E-B.1.90ms~0.delay.E-D.1.90ms~0.delay.E-F.1.90ms\
            ~20ms.crash.E~21ms.crash.C~24ms.restart.E~25ms.restart.C~30ms.read.C",
        explanation: "The write is on too few clinics, so only some reads meet it. A read must \
            write its value back before it answers.",
    },
    Student {
        file: "José Núñez_2_assignsubmission_file_hand-in.txt",
        id: "jose@example.edu",
        choices: [3, 2, 1],
        stale_read: "1230ms.read.B",
        lost_write: "120ms.crash.B~130ms.restart.B~140ms.read.B",
        explanation: "The second read asks other clinics, which do not have the write yet.",
    },
];

impl Student {
    fn hand_in(&self, fingerprint: &str) -> String {
        let encode = |text: &str| byte_serialize(text.as_bytes()).collect::<String>();
        let Student { id, choices: [first, second, third], .. } = self;
        let [stale, lost] = [("stale-read", self.stale_read), ("lost-write", self.lost_write)]
            .map(|(name, steps)| encode(&format!("quorum?exercise={name}.id.{id}&do={steps}")));
        format!(
            "#/worksheet?hand-in=1&sheet={fingerprint}&id={id}&seen=1&seen=1&chose={first}\
            &solution={stale}&chose={second}&seen=1&chose={third}&seen=1&solution={lost}\
            &wrote={}&end=10",
            encode(self.explanation)
        )
    }
}

pub fn capture(album: &Album) -> Result {
    let page = Page::open_sized("#/quorum?chapter=2&part=4&tab=present", WIDTH, 675);
    page.wait_for("[data-test=lecture] [data-test=option]");
    album.save(&page, "week-lecture")?;
    let link = build_the_worksheet(&page, album)?;
    let fingerprint = work_as_a_student(&page, album, &link)?;
    grade(&page, album, &fingerprint)?;
    page.assert_no_console_errors();
    Ok(())
}

/// Returns the students' link.
fn build_the_worksheet(page: &Page, album: &Album) -> Result<String> {
    page.set_viewport(WIDTH, TALL);
    page.visit("#/worksheet");
    page.click("[data-test=own-computer]");
    page.type_keys("[data-test=ready]", "Quorum");
    page.click("[data-test=open-ready]");
    page.wait_text("#items", "10 items");
    page.type_keys("[data-test=id-label]", "University email");
    page.click("[data-test=assess]");
    album.save_part(page, "week-worksheet", ["[data-item='3']", "[aria-labelledby=hand-out]"])?;
    copy_link(page)
}

/// Returns the worksheet's fingerprint, which every hand-in has.
fn work_as_a_student(page: &Page, album: &Album, link: &str) -> Result<String> {
    page.set_viewport(WIDTH, 700);
    page.visit(link);
    page.type_keys("[data-test=student-id]", &format!("{}\n", STUDENTS[0].id));
    page.click("[data-item='4'] [data-test=open-item]");
    page.wait_for("[data-test=press-read]");
    album.save(page, "week-exercise")?;
    page.click("[data-test=to-worksheet]");
    let hand_in = copy_link(page)?;
    let fingerprint = hand_in.split('&').find_map(|part| part.strip_prefix("sheet="));
    Ok(fingerprint.ok_or("the hand-in names no worksheet")?.to_owned())
}

fn grade(page: &Page, album: &Album, fingerprint: &str) -> Result {
    // The table of grades needs more room.
    page.set_viewport(1300, TALL);
    page.visit("#/mark-hand-ins");
    page.wait_for("[data-test=mark-draft]");
    let mut files = vec![("Grades.csv", CLASS_LIST.to_owned())];
    files.extend(STUDENTS.iter().map(|student| (student.file, student.hand_in(fingerprint))));
    page.exec(&format!(
        "const dataTransfer = new DataTransfer();
        for (const [name, text] of {}) dataTransfer.items.add(new File([text], name));
        document.querySelector('[data-test=marks]')
            .dispatchEvent(new DragEvent('drop', {{ dataTransfer, bubbles: true }}));",
        json!(files)
    ));
    page.wait_count("[data-test=mark-attached]", files.len());
    page.click("[data-test=mark]");
    let answers = "[data-test=mark-answers]";
    for (row, points) in [(1, "2\t"), (2, "1\t")] {
        page.type_keys(&format!("{answers} li:nth-child({row}) [data-test=mark-points]"), points);
    }
    page.wait_text("[data-test=import-summary]", "2 of 3");
    page.exec("document.activeElement.blur()");
    album.save_part(page, "week-answers", [answers; 2])?;
    album.save_part(page, "week-grades", ["[data-test=grades]"; 2])
}

/// Copies the page's link, and returns its fragment.
fn copy_link(page: &Page) -> Result<String> {
    page.click("[data-test=copy-link]");
    let url = page.prop("[data-test=link]", "value").unwrap_or_default();
    Ok(url[url.find('#').ok_or("no link was copied")?..].to_owned())
}
