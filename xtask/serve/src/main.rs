//! The server of `cargo xtask serve`. It builds the page in the current folder, serves it on
//! loopback, and rebuilds it after each edit in the watched folders.
//!
//! Usage: `devserver FOLDER PORT [--open] [--poll]`. It keeps its files in `FOLDER`.

mod program;
mod site;
mod source_page;
mod watch;

use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::process::{self, ExitCode};
use std::sync::mpsc::{self, Receiver};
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
    thread::spawn(move || {
        if let Err(message) = rebuild_after(&edits, &mut site) {
            eprintln!("error: {message}");
            process::exit(1);
        }
    });
    socket.serve(files, |address| {
        let url = format!("http://{address}");
        println!("-- The page is at {url}. Press Ctrl+C to stop.");
        if flags.iter().any(|flag| flag == "--open")
            && let Err(error) = open::that_detached(&url)
        {
            eprintln!("Cannot open a browser: {error}.");
        }
        Ok(())
    })
}

fn rebuild_after(edits: &Receiver<()>, site: &mut Site) -> Result {
    while edits.recv().is_ok() {
        while edits.recv_timeout(DEBOUNCE).is_ok() {}
        site.rebuild()?;
    }
    Ok(())
}

fn io_error(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("Cannot use {}: {error}.", path.display())
}
