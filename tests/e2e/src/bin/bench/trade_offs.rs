//! Measures **Show me** and **All values**: the time until both scenes move, the time until a
//! picture has its first and its final figures, and the frames that are missed meanwhile. Also
//! measures the charts that plan for a failure, and saving them.

use e2e::Page;

use crate::growth::Cost;
use crate::page::{numbers, percent_missed, start};
use crate::table::{Row, Table, catch_panic};

/// For each kind of picture: its name, and a link whose card has a price. It opens with **Show
/// me**, which restores the change.
const CHANGES: [(&str, &str); 3] = [
    ("R and W", "#/quorum?w=5&at=13&with=price~w:3"),
    ("φ", "#/failure-detector?phi=4&at=44&with=price~phi:8"),
    ("protocol", "#/two-phase-commit?protocol=saga&at=6&with=price~protocol:basic"),
];
/// For each assumption: its name, a link to its chart, its setting, and a small and a large value.
const FAILURES: [(&str, &str, &str, [&str; 2]); 3] = [
    ("Clinics down, N = 5", "#/quorum?tab=measure.values-r", "down", ["1", "3"]),
    ("Clinics down, N = 9", "#/quorum?n=9&tab=measure.values-r", "down", ["1", "7"]),
    ("Pause length", "#/failure-detector?tab=measure.values-phi", "gc", ["500ms", "10s"]),
];
const FINAL: &str = "[data-test=all-values][data-state=final]";
const REPEATS: usize = 3;

pub fn measure(table: &Table) {
    let page = match catch_panic(start) {
        Ok(page) => page,
        Err(reason) => return table.add(&Row::missing("trade-offs", reason)),
    };
    for change in CHANGES {
        table.measure("Show me and All values", || Ok(measure_change(&page, change).into()));
    }
    for (name, link, setting, values) in FAILURES {
        eprintln!("trade-offs, {name}");
        table.measure(name, || {
            page.visit(link);
            page.wait_for(FINAL);
            let assume = |value| assume(&page, &format!("{name}: {value}"), setting, value);
            let mut rows = Vec::from_iter(values.into_iter().flat_map(assume));
            rows.extend(save(&page));
            Ok(rows)
        });
    }
}

/// Chooses an assumption's `value` in the open chart.
fn assume(page: &Page, name: &str, setting: &str, value: &str) -> [Row; 2] {
    let choose = || page.click(&format!("#assume-{setting} option[value='{value}']"));
    let Cost { ms, blocked_ms, .. } = Cost::in_page(page, choose, FINAL);
    [
        Row::frames(&format!("{name}, final figures"), vec![ms]).at_most(180.0),
        Row::frames("  longest block", Vec::from_iter(blocked_ms)).at_most(6.0),
    ]
}

/// Saves the open chart in each format.
fn save(page: &Page) -> [Row; 3] {
    page.exec(
        "HTMLAnchorElement.prototype.click = function () {
            document.body.dataset.saved = this.download;
        }",
    );
    page.click("[data-test=share]");
    page.click("[data-test=save-fold]");
    ["png", "svg", "csv"].map(|format| {
        page.click(&format!("[data-test=format] option[value=chart-{format}]"));
        let saved = format!("[data-saved$={format}]");
        let cost = Cost::in_page(page, || page.click("[data-test=save]"), &saved);
        Row::frames(&format!("  saved as {}", format.to_uppercase()), vec![cost.ms]).at_most(30.0)
    })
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
        Row::frames(&format!("Show me, {name}: until both scenes show"), drawn).at_most(12.0),
        Row::frames(&format!("All values, {name}: first figures"), first).at_most(30.0),
        Row::frames(&format!("All values, {name}: final figures"), last).at_most(180.0),
        Row::new(&format!("All values, {name}: frames missed"), "%", missed).at_most(2.0),
    ]
}
