//! Measures a first visit on a slow connection: the time until a lesson shows its picture, and the
//! time and the bytes until Next has had its effect. The cache is empty, and the host uses gzip.

use std::thread;
use std::time::{Duration, SystemTime};

use e2e::{Host, Page, StaticServer};
use serde_json::json;

use crate::page::card_links;
use crate::slow_link::SlowLink;
use crate::table::Row;

/// A script that runs before the page's own scripts.
const WATCH: &str = include_str!("first_visit.js");

const VISITS: usize = 3;
/// Time that a reader spends on the home page before opening a lesson.
const READING: Duration = Duration::from_secs(5);

/// A browser on a slow connection to a host that it has never visited.
pub struct Visit {
    pub page: Page,
    pub connection: SlowLink,
    _host: StaticServer,
}

impl Visit {
    pub fn open(link: &str) -> Result<Visit, String> {
        let host = StaticServer::start_as(Host::Gzip, e2e::dist_folder())?;
        let connection = SlowLink::to(host.address()).map_err(|why| why.to_string())?;
        let url = host.url().replace(&host.address().to_string(), &connection.address.to_string());
        let page = Page::start()?;
        page.set_viewport(1440, 790);
        page.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH }));
        page.cdp("Page.navigate", json!({ "url": url + link }));
        page.wait_until("the page", "window.visit && document.readyState == 'complete'");
        Ok(Visit { page, connection, _host: host })
    }

    /// Returns the time until the picture is painted and the time until the run responds, in ms.
    pub fn times(&self) -> (f64, f64) {
        self.page.wait_until("the run respond", "visit.responds");
        let time = |name| self.page.exec(&format!("return visit.{name}")).as_f64();
        (time("picture").unwrap_or(f64::NAN), time("responds").unwrap_or(f64::NAN))
    }

    /// Returns the kilobytes that had arrived when the run responded, of finished and unfinished
    /// downloads.
    fn kilobytes(&self) -> f64 {
        let ms = self.page.exec("return performance.timeOrigin + visit.start + visit.responds");
        let time =
            SystemTime::UNIX_EPOCH + Duration::from_secs_f64(ms.as_f64().unwrap_or(0.0) / 1e3);
        self.connection.bytes_until(time) as f64 / 1e3
    }
}

/// Visits the link of every pattern's card once. The connection sets the pace, so visits differ
/// little.
pub fn measure() -> Result<Vec<Row>, String> {
    let links = card_links(&Visit::open("")?.page);
    let (mut pictures, mut patterns, mut rows) = (Vec::new(), Vec::new(), Vec::new());
    for link in &links {
        let name = link.trim_start_matches("#/").split('?').next().unwrap_or_default();
        eprintln!("a first visit to {name}");
        let visit = Visit::open(link)?;
        let (picture, responds) = visit.times();
        pictures.push(picture);
        patterns.push((name, visit.kilobytes(), responds));
    }
    patterns.sort_by(|one, other| one.1.total_cmp(&other.1));
    let quorum = patterns.iter().find(|it| it.0 == "quorum");
    for (pattern, most) in [(quorum, 680.0), (patterns.last(), 830.0)] {
        let (name, size, _) = pattern.ok_or("The home page lacks a card.")?;
        let label = format!("downloaded until Next has had its effect: {name}");
        rows.push(Row::new(&label, "KB", vec![*size]).at_most(most));
    }
    rows.push(Row::new("first visit, 1.6 Mbit/s: picture and text", "ms", pictures));
    for (name, size, responds) in patterns {
        let label = format!("  until Next works: {name}, {size:.0} KB");
        rows.push(Row::new(&label, "ms", vec![responds]));
    }
    Ok(rows)
}

/// Measures a click without a preceding hover, on the first scenario and on the largest.
pub fn from_home() -> Result<Vec<Row>, String> {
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
    let (_, suggested) = open("[data-test=scenario-vector-clock]")?;
    let (picture, responds) = open("[data-test=entry-federated-query]")?;
    Ok(vec![
        Row::new("home to the first scenario after 5 s, responds", "ms", suggested),
        Row::new("  to another lesson: picture and text", "ms", picture),
        Row::new("  to another lesson: responds", "ms", responds),
    ])
}
