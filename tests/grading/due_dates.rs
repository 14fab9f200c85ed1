//! Tests that a later due date holds back the 0 for missing work, as does one that is unclear.

use crate::grading::import::{column, fill, warns};
use crate::grading::uploads::book;
use crate::grading::{RIGHT, STALE, warns_of};
use course::exercise::gradebook::{Gradebook, Student};

const HEAD: &str = "Identifier,Full name,Status,Allow submissions from,Due date,Cut-off date,\
    Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)";
const NAMES: [&str; 5] = ["Ada", "Bo", "Cy", "Di", "Ed"];
const DECEMBER: &str = "Friday, 18 December 2026, 5:00 PM";
const JANUARY: &str = "Monday, 4 January 2027, 5:00 PM";
const FEBRUARY: &str = "Monday, 1 February 2027, 5:00 PM";

/// Returns Moodle's grading worksheet, with one student for each due date.
fn worksheet(dates: &[&str]) -> String {
    let mut list = HEAD.to_string();
    for ((number, name), date) in (1..).zip(NAMES).zip(dates) {
        list += &format!("\nParticipant {number},{name},No submission,,\"{date}\",,,1.00,Yes,-,-");
    }
    list
}

fn without_work(list: &str) -> Gradebook {
    book(STALE, &[("class.csv", list)])
}

/// Returns each student's total, or a question mark for none.
fn totals(book: &Gradebook) -> String {
    book.students.iter().map(|it| it.total_text().unwrap_or("?".into())).collect()
}

#[test]
fn an_override_stays_out_of_the_import_until_there_is_work() {
    let list = worksheet(&[DECEMBER, DECEMBER, FEBRUARY]);
    let filled = fill(STALE, &list, &[("Bo_2_assignsubmission_file/a.txt", RIGHT)], ["Grade", ""]);
    assert_eq!(column(&filled, "Full name"), ["Ada", "Bo"]);
    assert_eq!(column(&filled, "Grade"), ["0", "1"]);
    assert!(warns(&filled, &["Cy", "extension"]), "{:?}", filled.warnings);
    let filled = fill(STALE, &list, &[("Cy_3_assignsubmission_file/a.txt", RIGHT)], ["Grade", ""]);
    assert_eq!(column(&filled, "Grade"), ["0", "0", "1"]);
}

#[test]
fn only_a_later_date_is_an_extension_in_any_format() {
    for (earlier, later) in [
        (DECEMBER, FEBRUARY),
        ("Friday, 18 December 2026, 9:00 AM", DECEMBER),
        ("Friday, 18 December 2026, 12:30\u{202f}PM", DECEMBER),
        ("Friday, December 18, 2026, 12:00 AM", "Friday, December 18, 2026, 1:00 AM"),
        ("Mar 1, 2027 11:00 AM EST", "Mar 1, 2027 1pm EST"),
        ("Mittwoch, 31. März 2027, 23:59", "Donnerstag, 1. April 2027, 00:00"),
        ("mardi 29 juin 2027, 17:00", "jeudi 1 juillet 2027 à 9h30"),
        ("martes, 2 de febrero de 2027, 17:00", "lunes, 1 de marzo de 2027, 17:00"),
        ("mar., 2 feb. 2027, 9:00 a. m.", "mar., 2 feb. 2027, 5:00 p. m."),
        ("sexta-feira, 30 out. 2026, 17:00", "terça-feira, 1 dez. 2026, 17:00"),
        ("perjantai 30. lokakuuta 2026, 17.00", "maanantai 2. marraskuuta 2026, 9.00"),
        ("пятница, 30 апреля 2027, 17:00", "понедельник, 3 мая 2027, 17:00"),
        ("2026. december 18., péntek, 17:00", "2027. február 1., hétfő, 17:00"),
        ("2026年 9月 18日(金曜日) 17:00", "2026年 12月 1日(火曜日) 17:00"),
        ("2026년 12월 18일 오전 9:00", "2026년 12월 18일 오후 5:00"),
        ("2026-12-18T17:00:00", "2026-12-18"),
        ("02.01.2027 17:00", "01.02.2027 17:00"),
        ("18/01/27 17:00", "01/02/27 17:00"),
        ("1/18/2027 17:00", "2/1/2027 17:00"),
        ("18-Dec-26", "1-Feb-27"),
    ] {
        let book = without_work(&worksheet(&[earlier, later, earlier]));
        assert_eq!(totals(&book), "0?0", "{later}");
        assert!(warns_of(&book, &format!("“{earlier}”, “{later}”")), "{:?}", book.warnings);
        assert_eq!(totals(&without_work(&worksheet(&[later, earlier, later]))), "?0?", "{later}");
    }
}

#[test]
fn several_or_unclear_dates_name_their_column_and_give_no_doubtful_zero() {
    for (dates, expected) in [
        (&[FEBRUARY, DECEMBER][..], "?0"),
        (&[DECEMBER, JANUARY, FEBRUARY, FEBRUARY], "0???"),
        (&[DECEMBER, DECEMBER, JANUARY, FEBRUARY], "00??"),
        (&[DECEMBER, DECEMBER, FEBRUARY, FEBRUARY, FEBRUARY], "00???"),
        (&[DECEMBER, DECEMBER, ""], "00?"),
        (&["", "", FEBRUARY], "???"),
        (&[DECEMBER, DECEMBER, "after the break"], "???"),
        (&[DECEMBER, DECEMBER, "1 February, 5:00 PM"], "???"),
        (&["week 5", "week 5", "week 7"], "???"),
        (&["week 5", "week 7"], "??"),
        (&["2/1/2027", "2/1/2027", "1/2/2027", "3/3/2026"], "???0"),
        (&["2/1/2027", "2/1/2027", "1/2/2027"], "???"),
    ] {
        let book = without_work(&worksheet(dates));
        assert_eq!(totals(&book), expected, "{dates:?}");
        assert!(warns_of(&book, "“Due date”"), "{dates:?}");
        assert!(!book.students.iter().any(Student::has_work));
    }
}

#[test]
fn a_single_date_needs_no_warning() {
    for (dates, expected) in [
        (&["", ""][..], "00"),
        (&[DECEMBER, "2026-12-18 17:00"], "00"),
        (&["week 5", "week 5"], "00"),
    ] {
        let book = without_work(&worksheet(dates));
        assert_eq!(totals(&book), expected, "{dates:?}");
        assert!(!warns_of(&book, "Due date"), "{dates:?}");
    }
}

/// Gives the student `name` the remark that Moodle adds after their own due date.
fn with_overdue(list: &str, name: &str) -> String {
    let status = format!("{name},No submission");
    list.replace(&status, &format!("{status} - Assignment is overdue by: 2 days 3 hours"))
}

#[test]
fn an_overdue_status_settles_its_date_and_the_earlier_ones() {
    let list = worksheet(&[DECEMBER, JANUARY, JANUARY, FEBRUARY, ""]);
    for (name, expected) in [("Ada", "0????"), ("Bo", "000??"), ("Di", "0000?"), ("Ed", "????0")] {
        assert_eq!(totals(&without_work(&with_overdue(&list, name))), expected, "{name}");
    }
    let book = without_work(&with_overdue(&worksheet(&[DECEMBER, FEBRUARY]), "Bo"));
    assert!(totals(&book) == "00" && !warns_of(&book, "Due date"), "{:?}", book.warnings);
    let list = "Name,Status,Due date\nAda,Overdue,2027-01-04\nBo,Not overdue,2027-01-05";
    assert_eq!(totals(&without_work(list)), "0?");
}

#[test]
fn an_expired_extension_proves_nothing_about_a_later_due_date() {
    let list = with_overdue(&worksheet(&[DECEMBER, DECEMBER, FEBRUARY, FEBRUARY, FEBRUARY]), "Cy");
    let in_status = format!("\"No submission - Extension granted until: {JANUARY} - Overdue\"");
    let in_status =
        list.replace("No submission - Assignment is overdue by: 2 days 3 hours", &in_status);
    let in_column = "Name,Status,Due date,Extension\nAda,,2026-12-18,\nBo,,2026-12-18,\n\
                     Cy,Overdue,2027-02-01,2027-01-04\nDi,,2027-02-01,\nEd,,2027-02-01,";
    for list in [&in_status, in_column] {
        let book = without_work(list);
        assert_eq!(totals(&book), "00???", "{list}");
        assert!(warns_of(&book, "“Due date” has several dates"), "{:?}", book.warnings);
    }
    assert_eq!(totals(&without_work(&with_overdue(&in_status, "Di"))), "00?00");
}

#[test]
fn the_warning_says_that_the_earliest_date_is_only_assumed_to_have_passed() {
    let book = without_work(&worksheet(&["2099-02-01", "2099-03-01"]));
    assert_eq!(totals(&book), "0?");
    assert!(warns_of(&book, "earliest date is assumed to have passed"), "{:?}", book.warnings);
}

#[test]
fn the_larger_group_with_a_later_date_stays_out_of_the_import() {
    let list = worksheet(&[DECEMBER, DECEMBER, FEBRUARY, FEBRUARY, FEBRUARY]);
    let filled = fill(STALE, &list, &[("Cy_3_assignsubmission_file/a.txt", RIGHT)], ["Grade", ""]);
    assert_eq!(column(&filled, "Full name"), ["Ada", "Bo", "Cy"]);
    assert_eq!(column(&filled, "Grade"), ["0", "0", "1"]);
}

#[test]
fn the_column_is_found_by_moodles_layout_or_by_its_heading() {
    let head = "Tunniste,Nimi,Tila,Alkaen,Määräpäivä,Viimeistään,Arvosana,Enintään,Muutettavissa,\
        Palautettu,Arvioitu";
    let list = worksheet(&[DECEMBER, DECEMBER, FEBRUARY]).replace(HEAD, head);
    let list = list.replace("Participant", "Osallistuja").replace("No submission", "Ei palautusta");
    let filled = fill(STALE, &list, &[], ["Arvosana", ""]);
    assert_eq!(column(&filled, "Arvosana"), ["0", "0"], "a due date is no date of a hand-in");
    let list = "Name,Deadline\nAda,2027-01-04\nBo,2027-01-05\nCy,2027-01-04";
    assert_eq!(totals(&without_work(list)), "0?0");
}

#[test]
fn a_later_cut_off_date_is_an_extension() {
    for (dates, expected) in
        [([JANUARY, JANUARY, FEBRUARY], "00?"), ([JANUARY, FEBRUARY, FEBRUARY], "0??")]
    {
        let list = worksheet(&dates);
        let list = list.replace(",,\"", &format!(",,\"{DECEMBER}\",\"")).replace("\",,,", "\",,");
        assert_eq!(totals(&without_work(&list)), expected);
        assert_eq!(totals(&without_work(&with_overdue(&list, "Cy"))), expected);
    }
}

#[test]
fn a_cut_off_date_that_follows_a_passed_due_date_is_no_extension() {
    let list = "Name,Status,Due date,Cut-off date\nAda,Overdue,2027-01-04,2027-01-11\n\
                Bo,Overdue,2027-02-01,2027-02-08";
    assert_eq!(totals(&without_work(list)), "00");
}
