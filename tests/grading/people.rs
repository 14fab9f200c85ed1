//! Tests that two people are never merged, and that nobody gets a point, on a guess. The lists are
//! made up, in the layouts of forms and learning platforms.

use crate::grading::{RIGHT, STALE, book, flagged, stale_reads, totals, warns_of};
use grading::{Grader, Ids, Plan, Repeats, Upload};
use patternscope::patterns::catalog;

#[test]
fn a_canvas_section_is_not_a_student() {
    let book = stale_reads(
        "name,id,sis_id,section,section_id,section_sis_id,submitted,attempt,71: Your link,1.0\n\
         Finch,811,,Lab A,9,DS-A,2026-05-04 10:00:00 UTC,1,YES,0.0\n\
         Wren,812,,Lab A,9,DS-A,2026-05-04 10:00:00 UTC,1,NO,0.0\n\
         Tern,813,,Lab A,9,DS-A,2026-05-04 10:00:00 UTC,1,,0.0\n",
    );
    assert_eq!((totals(&book), book.id_heading.as_deref()), (vec![1.0, 0.0, 0.0], Some("id")));
    assert!(warns_of(&book, "“id”"), "{:?}", book.warnings);
}

#[test]
fn rounded_numbers_are_not_ids() {
    let book = stale_reads(
        "Name,Email,Student ID,Link\n\
         Finch,finch@example.org,2.02655E+11,YES\nWren,wren@example.org,2.02655E+11,NO",
    );
    assert!(totals(&book) == [1.0, 0.0] && warns_of(&book, "2.02655E+11"), "{book:?}");
}

/// In each layout, two students have the same name, and the first hands in twice.
#[test]
fn namesakes_are_told_apart_and_repeats_are_merged() {
    for (header, row) in [
        ("Zeitstempel,E-Mail-Adresse,Name,Link", "04.05.2026 10:0T:00,finkK@x.org,Kim Fink,L"),
        ("Nachname,Vorname,E-Mail-Adresse,Status,Antwort 1", "Fink,Kim,finkK@x.org,Beendet,L"),
        ("Nom de famille;Prénom;Adresse de courriel;Réponse 1", "Fink;Kim;finkK@x.org;L"),
        ("Apellido(s),Nombre,Dirección de correo,Respuesta 1", "Fink,Kim,finkK@x.org,L"),
        ("Időbélyeg,Név,Hivatkozás,Levélcím", "2026.05.04. 10:0T,Kim Fink,L,finkK@x.org"),
        ("Nimi,Opiskelijanumero,Vastaus", "Kim Fink,202600K,L"),
        ("Username\tLast Name\tFirst Name\tQuestion ID 1\tAnswer 1", "kfK\tFink\tKim\tQ7\tL"),
        ("OrgDefinedId,Username,FirstName,LastName,Answer", "#70K,#kfK,Kim,Fink,L"),
        ("name,id,sis_id,section_sis_id,Link", "Kim Fink,81K,,DS-A,L"),
        ("Name,ID number,Email address,Link", "Kim Fink,n/a,finkK@x.org,L"),
        ("Name,Tutor's email,Group ID number,Login,Link", "Kim Fink,t@x.org,7,kfK,L"),
        (
            "ID,Start time,Completion time,Email,Name,Link",
            "T,5/4/26 9:0T,5/4/26 9:1T,fK@x.org,Kim Fink,L",
        ),
    ] {
        let fill = |(time, student, link): (&str, &str, &str)| {
            let row = row.replace("Kim", "kim").replace('K', student).replace('T', time);
            row.replace('L', link)
        };
        let rows = [("1", "1", "NO"), ("2", "2", "NO"), ("3", "1", "YES")].map(fill);
        let book = stale_reads(&format!("{header}\n{}", rows.join("\n")));
        assert_eq!((totals(&book), flagged(&book)), (vec![1.0, 0.0], vec![]), "{header}: {book:?}");
    }
}

#[test]
fn different_people_with_one_id_get_a_row_and_a_flag_each() {
    for (list, id) in [
        ("Name,Student ID,Link\nKim Fink,4711,YES\nKim Wren,4711,NO", "4711"),
        ("Name,Student ID,Link\nJan Fink,047,YES\nJana Fink,47,NO", "47"),
        ("Name,Email,Link\nFinch,team@x.org,YES\nWren,team@x.org,NO", "team@x.org"),
        ("Name,Email,Link\nStudent 1,team@x.org,YES\nStudent 12,team@x.org,NO", "team@x.org"),
        ("Opiskelija,ID,Link\nFinch,7,YES\nWren,7,NO", "7"),
        ("Finch team@x.org YES\nWren team@x.org NO", "team@x.org"),
    ] {
        let book = stale_reads(list);
        assert_eq!((totals(&book), flagged(&book)), (vec![1.0, 0.0], vec![0, 1]), "{list}");
        assert!(warns_of(&book, id), "{:?}", book.warnings);
    }
    let book = stale_reads("Student ID,Email,Link\n4711,a@x.org,YES\n4711,b@x.org,NO");
    assert!(totals(&book) == [1.0, 0.0] && warns_of(&book, "“Student ID”"), "{book:?}");
}

#[test]
fn a_merge_on_little_evidence_is_reported() {
    for (list, text) in [
        ("Name,Link\nKim Fink,NO\nKim Fink,YES", "kim fink"),
        ("Name,Email,Link\nAda L.,ada@x.org,NO\nAda Lovelace,ada@x.org,YES", "ada@x.org"),
        ("Nimi,Tunnus,Vastaus\nKim,kim@x.org,NO\nKim,kim@x.org,YES", "Tunnus"),
    ] {
        let book = stale_reads(list);
        assert!(totals(&book) == [1.0] && warns_of(&book, text), "{list}: {book:?}");
    }
    let sure = stale_reads("Name,Email,Link\nKim Fink,k@x.org,NO\n\"FINK, Kim\",K@x.org,YES");
    assert_eq!((totals(&sure), sure.warnings), (vec![1.0], vec![]));
}

#[test]
fn anonymous_responses_are_neither_identified_by_their_number_nor_merged() {
    for (header, row) in [
        ("ID,Start time,Completion time,Email,Name,Link", "#,5/4/26 9:00,5/4/26 9:05,anonymous,,"),
        ("Id;Startzeit;Fertigstellungszeit;E-Mail;Name;Link", "#;4.5.26 9:00;4.5.26 9:05;anonym;;"),
        ("Timestamp,Section,Link", "2026/05/04 9:0#:00 AM EST,Lab A,"),
        ("Timestamp,Which tutorial?,Link", "5/4/26 9:0#,Monday,"),
        ("Name,Link", "Anonymous,"),
    ] {
        let (first, second) = (row.replace('#', "1"), row.replace('#', "2"));
        let book = stale_reads(&format!("{header}\n{first}YES\n{second}NO"));
        assert_eq!((totals(&book), &book.id_heading), (vec![1.0, 0.0], &None), "{header}");
        assert!(warns_of(&book, "2 rows"), "{header}: {:?}", book.warnings);
    }
}

#[test]
fn repeats_in_an_anonymous_form_are_merged_by_what_students_entered() {
    let book = stale_reads(
        "ID,Start time,Completion time,Email,Name,Name2,Link\n\
         1,5/4/26 9:00,5/4/26 9:05,anonymous,,Finch,NO\n\
         2,5/4/26 9:10,5/4/26 9:15,anonymous,,Wren,NO\n\
         3,5/4/26 9:20,5/4/26 9:25,anonymous,,Finch,YES",
    );
    assert!(totals(&book) == [1.0, 0.0] && warns_of(&book, "finch"), "{book:?}");
}

#[test]
fn summary_rows_are_not_students() {
    for label in ["    Points Possible", "Mögliche Punkte", "Overall average"] {
        let book = stale_reads(&format!(
            "Student,ID,SIS User ID,Section,Link,Week 3\n,,,,,Manual Posting\n{label},,,,,10.00\n\
             Finch,811,s1,Lab A,YES,\nWren,,,Lab A,,0.00"
        ));
        let names: Vec<&str> = book.students.iter().map(|it| it.name.as_str()).collect();
        assert_eq!(names, ["Finch", "Wren"]);
    }
}

#[test]
fn the_lecturers_link_earns_no_points() {
    for headings in [
        "Response 1,Right answer 1",
        "Antwort 1,Richtige Antwort 1",
        "Réponse 1,Bonne réponse 1",
        "Válasz 1,Helyes válasz 1",
        "Your link,Feedback - Your link",
        "Válasz,Megoldókulcs",
    ] {
        let book = stale_reads(&format!(
            "Last name,Email address,{headings}\n\
             Finch,f@x.org,NO,YES\nWren,w@x.org,-,YES\nTern,t@x.org,YES,YES"
        ));
        let heading = headings.split_once(',').expect("two headings").1;
        assert!(totals(&book) == [0.0, 0.0, 1.0] && warns_of(&book, heading), "{book:?}");
    }
    for headings in ["Question 1,Answer 1", "Frage 1,Antwort 1", "Answer,Answer Match"] {
        let book = stale_reads(&format!("Name,Username,{headings}\nWren,w,Like YES,-"));
        assert_eq!(totals(&book), [0.0], "{headings}");
    }
    assert_eq!(totals(&stale_reads("Name,Username,Answer,Answer Match\nWren,w,YES,")), [1.0]);
}

#[test]
fn a_class_in_which_all_hand_in_the_same_link_keeps_its_points() {
    for headings in ["Link,Comment", "Paste your correct solution,Anything else?"] {
        let list = format!("Name,{headings}\nFinch,YES,\nWren,YES,I first tried NO\nTern,YES,");
        assert_eq!(totals(&stale_reads(&list)), [1.0; 3], "{headings}");
    }
    let blocked = "2pc?exercise=blocked";
    let row = |name: &str, time: u32| format!("{name},{RIGHT},{blocked}&do={time}ms.crash.C\n");
    let list = format!("Name,Question 1,Question 2\n{}{}", row("Finch", 30), row("Wren", 0));
    assert_eq!(totals(&book(&format!("{STALE}\n{blocked}"), &list)), [2.0, 1.0]);
}

#[test]
fn rows_compare_names_as_files_do() {
    for (one, other, expected) in [
        ("José García", "Jose Garcia", &[1.0][..]),
        ("Seán O’Brien", "SEAN OBRIEN", &[1.0]),
        ("王 伟", "王伟", &[1.0]),
        ("Li Nan", "Lin An", &[0.0, 1.0]),
    ] {
        for list in [
            format!("Name,Student ID\n{one},1001\nName,Student ID,Link\n{other},1001,YES"),
            format!("Name,Link\n{one},NO\n{other},YES"),
        ] {
            assert_eq!(totals(&stale_reads(&list)), expected, "{list}");
        }
    }
}

#[test]
fn differently_accented_names_are_different_students() {
    for (rows, expected) in [
        ("Lê Thị Hà,YES\nLê Thị Hạ,NO", &[1.0, 0.0][..]),
        ("Lê Thị Thư,YES\nLê Thị Thu,NO", &[1.0, 0.0]),
        ("Søren Berg,YES\nSören Berg,NO", &[1.0, 0.0]),
        ("Le Thi Ha,YES\nLê Thị Hà,NO\nLê Thị Hạ,NO", &[1.0, 0.0, 0.0]),
        ("Lê Thị Hà,NO\nLê Thị Hạ,NO\nLe Thi Ha,YES", &[0.0, 0.0, 1.0]),
        ("Lê Thị Hà,NO\nLê Thị Hạ,NO\nLÊ THỊ HA\u{323},YES", &[0.0, 1.0]),
    ] {
        let book = stale_reads(&format!("Name,Link\n{rows}"));
        assert!(totals(&book) == expected && warns_of(&book, "accents"), "{book:?}");
    }
    assert_eq!(totals(&stale_reads("Name,Link\nİpek Işık,NO\nIPEK IŞIK,YES")), [1.0]);
}

#[test]
fn accents_decide_whom_a_hand_in_joins_in_the_class_list() {
    for rows in ["Lê Thị Hà,a@x\nLê Thị Hạ,b@x", "Lê Thị Hà,a@x"] {
        let book = stale_reads(&format!("Name,Email\n{rows}\nName,Link\nHạ Lê Thị,YES"));
        assert_eq!(totals(&book), [0.0, 1.0], "{rows}");
    }
    let one_id = stale_reads("Name,Email,Link\nJosé García,a@x,NO\nJosé Garcia,a@x,YES");
    assert!(totals(&one_id) == [1.0] && warns_of(&one_id, "a@x"), "{one_id:?}");
}

#[test]
fn a_flag_in_the_page_names_the_files_that_share_an_id() {
    let catalog = catalog();
    let mut grader = Grader::new(&catalog, Plan::parse(STALE).unwrap(), Ids::Detect).unwrap();
    grader.use_page_wording();
    let files = [("monday.csv", "Ada Lovelace"), ("friday.csv", "Ada L.")].map(|(path, name)| {
        Upload { path: path.into(), text: Ok(format!("Name,Student ID,Link\n{name},s1,{RIGHT}")) }
    });
    grader.load_files(&files.map(Upload::examine), |_| None).unwrap();
    while grader.advance(&catalog).unwrap() {}
    let flag = grader.gradebook(Repeats::Best).students[0].cheating_flags.concat();
    assert!(flag.contains("monday.csv") && flag.contains("friday.csv"), "{flag}");
}
