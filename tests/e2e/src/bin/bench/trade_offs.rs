//! Measures **Show me** and **All values**: the time until both scenes move, the time until a
//! picture has its first and its final figures, and the frames that are missed meanwhile.

use e2e::Page;

use crate::page::{numbers, percent_missed, start};
use crate::table::{Row, Table, catch_panic};

/// For each kind of picture: its name, and a link whose card has a price. It opens with **Show
/// me**, which restores the change.
const CHANGES: [(&str, &str); 3] = [
    ("R and W", "#/quorum?w=5&at=13&with=price~w:3"),
    ("φ", "#/failure-detector?phi=4&at=44&with=price~phi:8"),
    ("protocol", "#/two-phase-commit?protocol=saga&at=6&with=price~protocol:basic"),
];
const REPEATS: usize = 3;

pub fn measure(table: &Table) {
    let page = match catch_panic(start) {
        Ok(page) => page,
        Err(reason) => return table.add(&Row::missing("trade-offs", reason)),
    };
    for change in CHANGES {
        table.measure("Show me and All values", || Ok(measure_change(&page, change).into()));
    }
}

/// Each repetition loads the page again, so that it includes starting the workers. A picture
/// can take as few as 40 frames, so the missed frames are counted over all repetitions.
fn measure_change(page: &Page, (name, link): (&str, &str)) -> [Row; 4] {
    let [mut drawn, mut first, mut last, mut gaps] = [const { Vec::new() }; 4];
    for _ in 0..REPEATS {
        eprintln!("trade-offs, {name}");
        page.visit(link);
        page.click("[data-test=show-back]");
        page.wait_gone("[data-test=demonstration]");
        page.wait_for("[data-test=price] [data-test=show-me]");
        drawn.extend(page.exec("return watch.showMe()").as_f64());
        page.click("[data-test=show-back]");
        page.wait_gone("[data-test=demonstration]");
        page.wait_for("[data-test=open-values]");
        let filled = page.exec("return watch.allValues()");
        first.extend(filled["first"].as_f64());
        last.extend(filled["last"].as_f64());
        gaps.extend(numbers(&filled["gaps"]));
    }
    let missed = vec![percent_missed(&gaps)];
    [
        Row::new(&format!("Show me, {name}: until both scenes show"), "ms", drawn).at_most(200.0),
        Row::new(&format!("All values, {name}: first figures"), "ms", first).at_most(500.0),
        Row::new(&format!("All values, {name}: final figures"), "ms", last).at_most(3_000.0),
        Row::new(&format!("All values, {name}: frames missed"), "%", missed).at_most(2.0),
    ]
}
