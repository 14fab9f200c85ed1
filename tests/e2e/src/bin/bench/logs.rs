//! Measures the log viewer and `--log` on logs of each kind, with a tenth of the size limit and at
//! that limit. A log past the limit must be refused without being parsed.

use std::path::Path;

use e2e::Page;

use crate::growth::{self, Cost, Scratch, hash};
use crate::page::start;
use crate::table::{Row, Table};

/// The sizes of a log, in units of 2²⁰ bytes.
const SIZES: [usize; 2] = [2, 20];

/// A kind of log: its name, its header, and the function that writes the record with an index.
type Format = (&'static str, &'static str, fn(usize) -> String);

const FORMATS: [Format; 5] = [
    ("a table", "time,host,event,msg_id\n", |at| {
        format!("{},{},{},m{}\n", time(at), host(at), event(at), at / 2)
    }),
    ("JSON", "", |at| {
        let (time, host, event) = (time(at), host(at), event(at));
        format!("{{\"ts\":{time:?},\"host\":{host:?},\"msg\":{event:?},\"msg_id\":{}}}\n", at / 2)
    }),
    ("clocks", "", |at| {
        let count = |host: usize| format!("\"h{host}\":{}", (at + 7 - host) / 7);
        let clock: Vec<String> = (0..7.min(at + 1)).map(count).collect();
        format!("{}\nh{} {{{}}}\n", event(at), at % 7, clock.join(","))
    }),
    ("spans", "", |at| {
        let parent = if at % 5 > 0 { format!("\"parentId\":\"{at:016x}\",") } else { "".into() };
        format!(
            "{{\"traceId\":\"{:032x}\",\"id\":\"{:016x}\",{parent}\"name\":\"get\",\
             \"timestamp\":{},\"duration\":{},\"localEndpoint\":{{\"serviceName\":{:?}}}}}\n",
            at / 5 + 1,
            at + 1,
            1_772_352_000_000_000 + at * 100,
            1_000 - at % 5 * 200,
            host(at)
        )
    }),
    ("long cells", "host,event\n", |at| format!("{},{}\n", host(at), "word ".repeat(400_000))),
];

fn time(at: usize) -> String {
    format!("2026-03-01T08:{:02}:{:02}.{:03}Z", at / 60_000, at / 1_000 % 60, at % 1_000)
}

fn host(at: usize) -> String {
    format!("h{}", hash("host", &(at / 2).to_string()) % 20 + at % 2)
}

fn event(at: usize) -> String {
    let order = hash("order", &(at / 2).to_string()) % 100_000;
    format!("{} order {order}", ["sends", "receives"][at % 2])
}

pub fn measure(table: &Table, command: Result<&Path, String>) {
    table.measure("logs", || {
        let (page, scratch) = (start()?, Scratch::new());
        let path = |size: usize| scratch.path(&format!("{size}.log"));
        let print = |size: usize, expected: &str| {
            Cost::of_command(command.clone()?, &["--log", &path(size)], expected)
        };
        for format @ (name, ..) in FORMATS {
            for size in SIZES {
                scratch.write(&format!("{size}.log"), &log(format, size << 20))?;
            }
            table.measure("--log", || {
                let job = format!("--log, {name}");
                growth::measure(&job, (&SIZES, "MB"), 3, |size| print(size, " arrow"))
            });
            table.measure("the log viewer", || {
                let job = format!("the log viewer, {name}");
                growth::measure(&job, (&SIZES, "MB"), 1, |size| Ok(open(&page, &path(size))))
            });
        }
        scratch.write("21.log", &log(FORMATS[0], 21 << 20))?;
        scratch.write("20.log", &log(FORMATS[0], 20 << 20))?;
        let ratio = print(21, "is larger than")?.ms / print(20, " arrow")?.ms;
        Ok(vec![
            Row::new("--log, refusing 21 MB / reading 20 MB", "ratio", vec![ratio]).at_most(0.1),
        ])
    });
}

/// Returns a log with as many records as fit into `bytes`.
fn log((_, header, record): Format, bytes: usize) -> String {
    let mut text = header.to_owned();
    for record in (0..).map(record) {
        if text.len() + record.len() > bytes {
            break;
        }
        text += &record;
    }
    text
}

fn open(page: &Page, path: &str) -> Cost {
    page.visit("#/your-log");
    page.wait_for("[data-test=log-text]");
    Cost::in_page(page, || page.type_keys("[data-test=log-file]", path), "[data-test=log-row]")
}
