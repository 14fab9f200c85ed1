//! Measures a first visit on a slow connection: the time until a lesson shows its picture, and
//! until its run responds. Sets the connection's speed and the targets for both times. The cache is
//! empty, and the host uses gzip.

use std::thread;
use std::time::Duration;

use e2e::{Host, Page, StaticServer};
use serde_json::json;

use crate::table::{Row, Table};

/// A script that runs before the page's own scripts.
const WATCH: &str = include_str!("first_visit.js");

/// 1.6 Mbit/s.
const BYTES_PER_S: u32 = 200_000;
const LATENCY_MS: u32 = 150;
const VISITS: usize = 3;
/// Time that a reader spends on the home page before opening a lesson.
const READING: Duration = Duration::from_secs(5);

pub fn measure(table: &Table) {
    table.measure("first visit to a lesson", lessons);
    table.measure("home page to a lesson", from_home);
}

/// A browser on a slow connection to a host that it has never visited.
pub struct Visit {
    pub page: Page,
    _host: StaticServer,
}

impl Visit {
    pub fn open(link: &str) -> Result<Visit, String> {
        let host = StaticServer::start_as(Host::Gzip, e2e::dist_folder())?;
        let page = Page::start()?;
        page.set_viewport(1440, 790);
        page.cdp("Network.enable", json!({}));
        let conditions = json!({
            "offline": false,
            "latency": LATENCY_MS,
            "downloadThroughput": BYTES_PER_S,
            "uploadThroughput": BYTES_PER_S,
        });
        page.cdp("Network.emulateNetworkConditions", conditions);
        page.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH }));
        page.cdp("Page.navigate", json!({ "url": host.url() + link }));
        page.wait_until("the page", "window.visit && document.readyState == 'complete'");
        Ok(Visit { page, _host: host })
    }

    /// Returns the time until the picture is painted and the time until the run responds, in ms.
    pub fn times(&self) -> (f64, f64) {
        self.page.wait_until("the run respond", "visit.responds");
        let time = |name| self.page.exec(&format!("return visit.{name}")).as_f64();
        (time("picture").unwrap_or(f64::NAN), time("responds").unwrap_or(f64::NAN))
    }
}

/// Measures the link of every card on the home page.
fn lessons() -> Result<Vec<Row>, String> {
    let cards =
        "return [...document.querySelectorAll('[data-test^=entry-]')].map(card => card.hash)";
    let links = Visit::open("")?.page.exec(cards);
    let links: Vec<String> = serde_json::from_value(links).map_err(|why| why.to_string())?;
    let (mut pictures, mut slowest, mut patterns) = (Vec::new(), vec![0.0; VISITS], Vec::new());
    for link in &links {
        let name = link.trim_start_matches("#/").split('?').next().unwrap_or_default();
        eprintln!("a first visit to {name}");
        let mut responds = Vec::new();
        for slowest in &mut slowest {
            let (picture, response) = Visit::open(link)?.times();
            pictures.push(picture);
            responds.push(response);
            *slowest = response.max(*slowest);
        }
        patterns.push(Row::new(&format!("    {name}"), "ms", responds).at_most(4_000.0));
    }
    let mut rows = vec![
        Row::new("first visit, 1.6 Mbit/s: picture and text", "ms", pictures).at_most(1_000.0),
        Row::new("  until the run responds, slowest pattern", "ms", slowest).at_most(4_000.0),
    ];
    rows.extend(patterns);
    Ok(rows)
}

/// Measures a click without a preceding hover, on the suggested lesson and on the last card.
fn from_home() -> Result<Vec<Row>, String> {
    eprintln!("from the home page to a lesson");
    let open = |css: &str| -> Result<(Vec<f64>, Vec<f64>), String> {
        let once = |_| {
            let visit = Visit::open("")?;
            thread::sleep(READING);
            visit.page.exec(&format!("visit.open({css:?})"));
            Ok(visit.times())
        };
        (0..VISITS).map(once).collect()
    };
    let (_, suggested) = open("[data-test=start]")?;
    let (picture, responds) = open(".catalog > :nth-last-child(2) > a.entry:last-child")?;
    Ok(vec![
        Row::new("home to the suggested lesson after 5 s, responds", "ms", suggested)
            .at_most(500.0),
        Row::new("  to another lesson: picture and text", "ms", picture).at_most(500.0),
        Row::new("  to another lesson: responds", "ms", responds),
    ])
}
