//! Watches the page's sources for edits. It uses the system's notifications, and polls if they fail
//! or `--poll` is given. No failure here stops the server.

use std::path::Path;
use std::sync::mpsc::Sender;
use std::time::Duration;

use notify::{Config, Event, EventHandler, PollWatcher, RecursiveMode, Watcher};

/// The folders with the page's sources. The files directly in the root are watched too.
const WATCHED: [&str; 5] = [".cargo", "crates", "page", "src", "static"];

const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Sends a message to `edits` for each edit, while the result is kept. Tries `Native` first.
pub fn notifications_or_poll<Native: Watcher + 'static>(
    root: &Path,
    edits: Sender<()>,
) -> Option<Box<dyn Watcher>> {
    let sender = edits.clone();
    let handler = move |event: notify::Result<Event>| {
        // A build reads the sources, which must not start another build.
        if !event.is_ok_and(|event| event.kind.is_access()) {
            let _ = sender.send(());
        }
    };
    start::<Native>(root, handler).map(Some).unwrap_or_else(|error| {
        eprintln!("warning: Cannot watch for edits ({error}). Polling for them instead.");
        poll(root, edits)
    })
}

/// Like [`notifications_or_poll`], but only polls.
pub fn poll(root: &Path, edits: Sender<()>) -> Option<Box<dyn Watcher>> {
    let handler = move |event: notify::Result<Event>| {
        // An unreadable file, such as a dangling link, causes an error in every scan.
        if event.is_ok() {
            let _ = edits.send(());
        }
    };
    let warn = |error: &notify::Error| {
        eprintln!("warning: Cannot poll for edits ({error}). Restart the server after an edit.");
    };
    start::<PollWatcher>(root, handler).inspect_err(warn).ok()
}

fn start<W: Watcher + 'static>(
    root: &Path,
    handler: impl EventHandler,
) -> notify::Result<Box<dyn Watcher>> {
    let mut watcher = W::new(handler, Config::default().with_poll_interval(POLL_INTERVAL))?;
    watcher.watch(root, RecursiveMode::NonRecursive)?;
    for folder in WATCHED.iter().map(|name| root.join(name)).filter(|folder| folder.is_dir()) {
        watcher.watch(&folder, RecursiveMode::Recursive)?;
    }
    Ok(Box::new(watcher))
}

#[cfg(test)]
mod tests {
    use super::{Config, EventHandler, POLL_INTERVAL, Path, RecursiveMode, Watcher};
    use notify::{Error, ErrorKind, Result, WatchedPath, WatcherKind};
    use std::{env, fs, process, sync::mpsc};

    /// A watcher that cannot be created, or else cannot add a folder below the root.
    struct Failing<const CAN_START: bool>;

    impl<const CAN_START: bool> Watcher for Failing<CAN_START> {
        fn new<F: EventHandler>(_: F, _: Config) -> Result<Self> {
            if CAN_START { Ok(Failing) } else { Err(Error::generic("not implemented")) }
        }

        fn watch(&mut self, _: &Path, mode: RecursiveMode) -> Result<()> {
            match mode {
                RecursiveMode::NonRecursive => Ok(()),
                RecursiveMode::Recursive => Err(Error::new(ErrorKind::MaxFilesWatch)),
            }
        }

        fn unwatch(&mut self, _: &Path) -> Result<()> {
            Ok(())
        }

        fn watched_paths(&self) -> Result<Vec<WatchedPath>> {
            Ok(Vec::new())
        }

        fn kind() -> WatcherKind {
            WatcherKind::NullWatcher
        }
    }

    fn assert_polls<Native: Watcher + 'static>(name: &str) {
        let root = env::temp_dir().join(format!("watch-{name}-{}", process::id()));
        fs::create_dir_all(root.join("page/src")).unwrap();
        fs::write(root.join("page/src/lib.rs"), "old").unwrap();
        #[cfg(unix)]
        std::os::unix::fs::symlink("absent", root.join("page/dangling")).unwrap();
        let (sender, edits) = mpsc::channel();
        let _watcher = super::notifications_or_poll::<Native>(&root, sender);
        assert!(edits.recv_timeout(2 * POLL_INTERVAL).is_err(), "nothing was edited");
        fs::write(root.join("page/src/lib.rs"), "new").unwrap();
        assert_eq!(edits.recv_timeout(60 * POLL_INTERVAL), Ok(()));
        fs::remove_dir_all(root).unwrap();
    }

    #[test]
    fn trunk_watches_the_same_folders() {
        let paths = [&super::WATCHED[..], &["index.html", "Cargo.toml"]].concat();
        let setting = format!("\n[watch]\nwatch = {paths:?}\n");
        assert!(include_str!("../../../Trunk.toml").contains(&setting), "{setting}");
    }

    #[test]
    fn edits_are_polled_if_the_watcher_cannot_be_created() {
        assert_polls::<Failing<false>>("creation");
    }

    #[test]
    fn edits_are_polled_if_a_folder_cannot_be_watched() {
        assert_polls::<Failing<true>>("folder");
    }
}
