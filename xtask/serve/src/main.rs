//! The server of `cargo xtask serve`. It builds the page in the current folder, serves it on
//! loopback, and rebuilds it after each edit in the watched folders.
//!
//! Usage: `devserver FOLDER PORT [--open] [--poll] [--code-files]`. It keeps its files in `FOLDER`.
//! With the last flag, it builds the challenges' engine and editor once the page is served.

mod program;
mod site;
mod source_page;
mod watch;

use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::process::{self, Command, ExitCode};
use std::sync::mpsc::{self, Receiver};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use std::{env, io, thread};

use file_server::{Files, Socket};
use notify::RecommendedWatcher;

use site::Site;

/// A result whose error is meant for the user.
type Result<T = ()> = std::result::Result<T, String>;

/// How long the sources must stay unchanged before a build starts. Editors save in several steps.
const DEBOUNCE: Duration = Duration::from_millis(50);

fn main() -> ExitCode {
    let args: Vec<String> = env::args().skip(1).collect();
    let Err(message) = run(&args) else { return ExitCode::SUCCESS };
    eprintln!("error: {message}");
    ExitCode::FAILURE
}

fn run(args: &[String]) -> Result {
    let [folder, port, flags @ ..] = args else {
        return Err("Start this program with `cargo xtask serve`.".to_owned());
    };
    let port: u16 = port.parse().map_err(|_| format!("`{port}` is not a port."))?;
    let socket = Socket::bind(SocketAddr::from((Ipv4Addr::LOCALHOST, port)))
        .map_err(|error| format!("Cannot serve on port {port} ({error})."))?;
    // Watch before the first build, so that an edit during that build is not missed.
    let root = env::current_dir().map_err(io_error(Path::new(".")))?;
    let (sender, edits) = mpsc::channel();
    let _watcher = if flags.iter().any(|flag| flag == "--poll") {
        watch::poll(&root, sender)
    } else {
        watch::notifications_or_poll::<RecommendedWatcher>(&root, sender)
    };
    let mut site = Site::new(Path::new(folder))?;
    site.rebuild()?;
    let files = Files::plain(&site.served());
    let site = Arc::new(Mutex::new(site));
    in_background(&site, move |site| rebuild_after(&edits, site));
    socket.serve(files, |address| {
        let url = format!("http://{address}");
        println!("-- The page is at {url}. Press Ctrl+C to stop.");
        if flags.iter().any(|flag| flag == "--code-files") {
            in_background(&site, add_code_files);
        }
        if flags.iter().any(|flag| flag == "--open")
            && let Err(error) = open::that_detached(&url)
        {
            eprintln!("Cannot open a browser: {error}.");
        }
        Ok(())
    })
}

/// Runs `work` on a thread of its own. An error stops the server.
fn in_background(
    site: &Arc<Mutex<Site>>,
    work: impl FnOnce(&Mutex<Site>) -> Result + Send + 'static,
) {
    let site = Arc::clone(site);
    thread::spawn(move || {
        if let Err(message) = work(&site) {
            eprintln!("error: {message}");
            process::exit(1);
        }
    });
}

fn lock(site: &Mutex<Site>) -> Result<MutexGuard<'_, Site>> {
    site.lock().map_err(|_| "An earlier build has panicked.".to_owned())
}

fn add_code_files(site: &Mutex<Site>) -> Result {
    println!("-- Building the challenges' engine and editor. The rest of the lab is ready.");
    // A missing tool is no failure here. The next build of the page says what to install.
    let status = Command::new("cargo").args(["xtask", "code-files"]).status();
    if !status.is_ok_and(|status| status.success()) {
        eprintln!("warning: The challenges were not built. Restart the server to try again.");
        return Ok(());
    }
    lock(site)?.rebuild_with_code_files()
}

fn rebuild_after(edits: &Receiver<()>, site: &Mutex<Site>) -> Result {
    while edits.recv().is_ok() {
        while edits.recv_timeout(DEBOUNCE).is_ok() {}
        lock(site)?.rebuild()?;
    }
    Ok(())
}

fn io_error(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("Cannot use {}: {error}.", path.display())
}
