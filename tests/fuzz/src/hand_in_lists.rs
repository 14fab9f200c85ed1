//! Fuzzes the reader of hand-in lists, for an exercise and for a worksheet. A list must be refused,
//! or give every student a total within the possible points.
#![no_main]

use course::catalog::{Catalog, CatalogEntry};
use grading::{Grader, Ids, Plan, Repeats};

const PLANS: [&str; 2] = [
    "quorum?exercise=stale-read",
    "worksheet 1\ntitle Majorities\n\nchoice How many of 5 nodes are a majority?\noption 2\n\
     right 3\npoints 2\n",
];

thread_local! {
    static CATALOG: Catalog = Catalog::new(vec![CatalogEntry::new::<quorum::guide::Pattern>()]);
}

fn grade(catalog: &Catalog, plan: &str, list: &str) -> Result<(), String> {
    let plan = Plan::parse(plan).expect("a plan");
    let mut grader = Grader::new(catalog, plan, Ids::Detect).expect("a grader");
    grader.load(list.to_string());
    while grader.advance(catalog)? {}
    let book = grader.gradebook(Repeats::Best);
    let _ = (book.csv(), grader.hand_ins_csv());
    for (at, student) in book.students.iter().enumerate() {
        assert!((0.0..=f64::from(book.possible())).contains(&student.total()));
        book.gradescope(at);
    }
    Ok(())
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let list = String::from_utf8_lossy(bytes);
    let plan = PLANS[usize::from(list.contains("worksheet"))];
    let _ = CATALOG.with(|catalog| grade(catalog, plan, &list));
});
