//! A minimal static file server. It serves a folder under a path prefix, with MIME types.
//!
//! Each request has its own thread and connection, so a connection that the browser leaves open or
//! unread cannot block the next request.

use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// The path prefix of the site. It is not the host's root, so that absolute links in the page
/// break.
const MOUNT: &str = "/some/where/";
/// Read timeout, because a browser opens connections in advance and may never use them.
const READ_TIMEOUT: Duration = Duration::from_secs(20);

/// A static host's rules for mapping URLs to files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Host {
    /// Serves `index.html` for a folder.
    Plain,
    /// Redirects `x.html` to `x` and `index.html` to its folder, as Cloudflare Pages does.
    CleanUrls,
    /// Serves files by their full names only, as an object store does.
    NoIndexes,
    /// Like `Plain`, but sends the `.gz` copy of a file if there is one.
    Gzip,
}

pub struct StaticServer {
    address: SocketAddr,
    is_stopped: Arc<AtomicBool>,
    thread: Option<JoinHandle<()>>,
}

impl StaticServer {
    pub fn start(folder: PathBuf) -> Result<Self, String> {
        Self::start_as(Host::Plain, folder)
    }

    /// Serves the folder the way `host` would.
    pub fn start_as(host: Host, folder: PathBuf) -> Result<Self, String> {
        if !folder.join("index.html").is_file() {
            let folder = folder.display();
            return Err(format!("There is no page in {folder}: run `cargo xtask build` first."));
        }
        let (listener, address) = listen_on_new_port()
            .map_err(|error| format!("The page cannot be served on a local port: {error}."))?;
        let is_stopped = Arc::new(AtomicBool::new(false));
        let thread = thread::spawn({
            let (is_stopped, folder) = (Arc::clone(&is_stopped), Arc::<Path>::from(folder));
            move || {
                for stream in listener.incoming() {
                    if is_stopped.load(Ordering::Relaxed) {
                        return;
                    }
                    let folder = Arc::clone(&folder);
                    // An error only means that the browser closed the connection.
                    thread::spawn(move || {
                        stream.and_then(|stream| handle_request(&stream, host, &folder))
                    });
                }
            }
        });
        Ok(Self { address, is_stopped, thread: Some(thread) })
    }

    /// Returns the URL of the page, without a fragment.
    pub fn url(&self) -> String {
        format!("http://{}{MOUNT}", self.address)
    }
}

impl Drop for StaticServer {
    fn drop(&mut self) {
        self.is_stopped.store(true, Ordering::Relaxed);
        // Connect to unblock the accept loop, which then closes the port.
        let _ = TcpStream::connect(self.address);
        if let Some(thread) = self.thread.take() {
            let _ = thread.join();
        }
    }
}

/// Listens on a port that this process has not used before, because browsers keep storage per
/// origin.
fn listen_on_new_port() -> io::Result<(TcpListener, SocketAddr)> {
    static HAD: Mutex<Vec<SocketAddr>> = Mutex::new(Vec::new());
    let mut used = HAD.lock().unwrap_or_else(PoisonError::into_inner);
    loop {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let address = listener.local_addr()?;
        if !used.contains(&address) {
            used.push(address);
            return Ok((listener, address));
        }
    }
}

/// Reads one request and answers it.
fn handle_request(stream: &TcpStream, host: Host, folder: &Path) -> io::Result<()> {
    stream.set_read_timeout(Some(READ_TIMEOUT))?;
    let mut lines = BufReader::new(stream).lines();
    let request = lines.next().unwrap_or_else(|| Ok(String::new()))?;
    for header in lines {
        if header?.is_empty() {
            break;
        }
    }
    let mut words = request.split(' ');
    let (method, url) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let mut stream = stream;
    if let Some(target) = redirect(url, host) {
        return write!(
            stream,
            "HTTP/1.1 308 Permanent Redirect\r\nLocation: {target}\r\nContent-Length: 0\r\n\
             Connection: close\r\n\r\n"
        );
    }
    let found =
        file_of(url, host, folder).and_then(|path| fs::read(&path).ok().map(|file| (path, file)));
    let copy = found.as_ref().filter(|_| host == Host::Gzip);
    let copy = copy.and_then(|(path, _)| fs::read(path.with_added_extension("gz")).ok());
    let encoding = if copy.is_some() { "Content-Encoding: gzip\r\n" } else { "" };
    let (status, kind, body) = match &found {
        Some((path, file)) => ("200 OK", mime(path), copy.as_ref().unwrap_or(file).as_slice()),
        None => ("404 Not Found", "text/plain; charset=utf-8", b"not here".as_slice()),
    };
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n\
         Cache-Control: no-cache\r\nAccess-Control-Allow-Origin: *\r\n\
         {encoding}Connection: close\r\n\r\n",
        body.len()
    )?;
    if method != "HEAD" {
        stream.write_all(body)?;
    }
    stream.flush()
}

/// Returns the target to which the host redirects `url`, if any.
fn redirect(url: &str, host: Host) -> Option<String> {
    let (path, query) = url.split_at(url.find('?').unwrap_or(url.len()));
    let path = path.strip_suffix("index.html").or_else(|| path.strip_suffix(".html"))?;
    (host == Host::CleanUrls).then(|| format!("{path}{query}"))
}

fn file_of(url: &str, host: Host, folder: &Path) -> Option<PathBuf> {
    let path = url.split('?').next()?.strip_prefix(MOUNT)?;
    let path = PathBuf::from(match host {
        Host::Plain | Host::CleanUrls | Host::Gzip if path.is_empty() => "index.html".to_owned(),
        Host::CleanUrls if !path.contains('.') => format!("{path}.html"),
        _ => path.to_owned(),
    });
    let stays_inside = path.components().all(|part| matches!(part, Component::Normal(_)));
    let file = folder.join(path);
    (stays_inside && file.is_file()).then_some(file)
}

fn mime(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("css") => "text/css; charset=utf-8",
        Some("html") => "text/html; charset=utf-8",
        Some("ico") => "image/x-icon",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("json" | "map") => "application/json",
        Some("png") => "image/png",
        Some("svg") => "image/svg+xml",
        Some("txt") => "text/plain; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("webmanifest") => "application/manifest+json",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_below_the_mount_are_served() {
        let folder = PathBuf::from("src");
        let file = |url| file_of(url, Host::Plain, &folder);
        assert_eq!(file("/some/where/lib.rs?x=1"), Some(folder.join("lib.rs")));
        assert_eq!(file("/lib.rs"), None);
        assert_eq!(file("/some/where/absent.rs"), None);
        assert_eq!(file("/some/where/../Cargo.toml"), None);
        assert_eq!(file("/some/where//etc/hostname"), None);
    }

    #[test]
    fn hosts_differ_in_redirects_and_folder_indexes() {
        assert_eq!(redirect("/a/x.html?b", Host::CleanUrls).as_deref(), Some("/a/x?b"));
        assert_eq!(redirect("/a/index.html", Host::CleanUrls).as_deref(), Some("/a/"));
        assert_eq!(redirect("/a/x.html", Host::Plain), None);
        let root = Path::new("../..");
        assert_eq!(file_of(MOUNT, Host::Plain, root), Some(root.join("index.html")));
        assert_eq!(file_of(MOUNT, Host::NoIndexes, root), None);
    }
}
