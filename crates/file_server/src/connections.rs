//! Accepts HTTP connections, with limits on open and keep-alive connections, and timeouts for idle
//! and slow clients.
//!
//! The browsers in a classroom can open more connections than the process has file descriptors. The
//! server therefore has a fixed number of slots, each of which holds one connection:
//!
//! - A connection is served only once it has a slot. Further connections wait in the listen queue,
//!   where they use no descriptor.
//! - At most half of the slots hold keep-alive connections. On the other connections, each response
//!   says `Connection: close`, which frees the slot. If the server closed an idle connection
//!   without sending this header, the close would race with the client's next request.
//! - Browsers open connections in advance and may never use them. Such a connection is closed when
//!   another client is waiting for a slot.

use super::files::Files;
use hyper::header::{CONNECTION, HeaderValue};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use std::future::poll_fn;
use std::io;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::Poll;
use std::time::Duration;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio::time::{sleep, timeout};
use tokio_io_timeout::TimeoutStream;

/// Upper bound on open connections, however high the descriptor limit is.
const SLOTS_MAX: usize = 4_096;
/// Number of descriptors that are kept free instead of becoming slots. One is for the file being
/// read, and one is for the accepted connection that waits for a slot. The other two are for the C
/// library.
const RESERVED: usize = 4;
/// How long a client waits for a slot before unused connections are closed.
const EVICT_AFTER: Duration = Duration::from_millis(100);
/// How long a new connection may stay without a request while others wait.
const FIRST_REQUEST_GRACE: Duration = Duration::from_secs(1);
/// How long any connection may stay without a request.
const IDLE_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a client may stop reading a response, as a laptop does when its lid is closed.
const WRITE_TIMEOUT: Duration = Duration::from_secs(20);
/// Pause after `accept` fails, which it does when the whole system is out of descriptors.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(50);

/// A listening socket and the limits on its connections.
pub(super) struct Server {
    listener: TcpListener,
    slots: Arc<Semaphore>,
    shared: Arc<Shared>,
}

/// State that all connections share.
struct Shared {
    files: Files,
    keep_alive_slots: Arc<Semaphore>,
    /// Notified repeatedly while a client waits for a slot. Connections that have never sent a
    /// request then close.
    crowded: Notify,
}

impl Server {
    pub(super) fn new(listener: TcpListener, files: Files) -> Result<Server, String> {
        let slots = free_descriptors(SLOTS_MAX + RESERVED).saturating_sub(RESERVED);
        if slots == 0 {
            return Err("the limit on open files is too low; raise it with `ulimit -n`".to_string());
        }
        let keep_alive_slots = Arc::new(Semaphore::new(slots / 2));
        let shared = Arc::new(Shared { files, keep_alive_slots, crowded: Notify::new() });
        Ok(Server { listener, slots: Arc::new(Semaphore::new(slots)), shared })
    }

    pub(super) async fn run(self) -> ! {
        loop {
            let Ok((stream, _)) = self.listener.accept().await else {
                sleep(ACCEPT_BACKOFF).await;
                continue;
            };
            let (slot, shared) = (self.slot().await, Arc::clone(&self.shared));
            tokio::spawn(async move {
                serve_connection(stream, shared).await;
                drop(slot);
            });
        }
    }

    async fn slot(&self) -> OwnedSemaphorePermit {
        loop {
            match timeout(EVICT_AFTER, Arc::clone(&self.slots).acquire_owned()).await {
                Ok(slot) => return slot.expect("the semaphore is never closed"),
                Err(_) => self.shared.crowded.notify_waiters(),
            }
        }
    }
}

/// Counts the descriptors that can still be opened, up to `max`. Unlike `getrlimit`, this works
/// on every platform and accounts for inherited descriptors.
fn free_descriptors(max: usize) -> usize {
    let open: Vec<TcpSocket> = (0..max).map_while(|_| TcpSocket::new_v4().ok()).collect();
    open.len()
}

/// Answers requests until the connection ends. Errors concern only this client and are dropped.
async fn serve_connection(stream: TcpStream, shared: Arc<Shared>) {
    let _ = stream.set_nodelay(true);
    let mut stream = TimeoutStream::new(stream);
    stream.set_write_timeout(Some(WRITE_TIMEOUT));
    let keep_alive = Arc::clone(&shared.keep_alive_slots).try_acquire_owned().ok();
    let (is_used, must_close) = (AtomicBool::new(false), keep_alive.is_none());
    let service = service_fn(|request| {
        is_used.store(true, Ordering::Relaxed);
        let shared = Arc::clone(&shared);
        // Respond in a separate task, which finishes even if the connection is dropped. Otherwise a
        // read could be canceled halfway, with its file still open.
        let response = tokio::spawn(async move { shared.files.respond(request).await });
        async move {
            let mut response = response.await.map_err(io::Error::other)?;
            if must_close {
                response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
            }
            Ok::<_, io::Error>(response)
        }
    });
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(IDLE_TIMEOUT).half_close(true);
    let mut connection = pin!(http.serve_connection(TokioIo::new(Box::pin(stream)), service));
    let mut eviction = pin!(async {
        sleep(FIRST_REQUEST_GRACE).await;
        shared.crowded.notified().await;
    });
    // The connection is polled first, so a request that has arrived always wins over eviction.
    poll_fn(|context| match connection.as_mut().poll(context) {
        Poll::Ready(_) => Poll::Ready(()),
        Poll::Pending if is_used.load(Ordering::Relaxed) => Poll::Pending,
        Poll::Pending => eviction.as_mut().poll(context),
    })
    .await;
}
