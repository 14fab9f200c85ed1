//! Serves a folder over HTTP, for `patternscope --serve` and `cargo xtask serve`. This file opens
//! the socket and sizes its listen queue.

mod connections;
mod files;

use std::io;
use std::net::SocketAddr;
use tokio::net::TcpSocket;

pub use files::Files;

/// Length of the listen queue, where connections wait without using a file descriptor. The
/// operating system may shorten it.
const BACKLOG: u32 = 4_096;

/// A bound socket that does not listen yet.
pub struct Socket {
    socket: TcpSocket,
    address: SocketAddr,
}

impl Socket {
    /// Binds `address`. Port 0 chooses a free port.
    pub fn bind(address: SocketAddr) -> io::Result<Socket> {
        let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
        // `SO_REUSEADDR` lets the server restart while old connections linger. Set it only on Unix,
        // because on Windows it would let several processes share the port.
        socket.set_reuseaddr(cfg!(unix))?;
        socket.bind(address)?;
        Ok(Socket { socket, address })
    }

    /// Serves `files` until the process is stopped. Calls `on_ready` with the bound address before
    /// the first request is answered.
    pub fn serve(
        self,
        files: Files,
        on_ready: impl FnOnce(SocketAddr) -> Result<(), String>,
    ) -> Result<(), String> {
        let Socket { socket, address } = self;
        let failed = |why: io::Error| format!("{address}: {why}");
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        runtime.map_err(failed)?.block_on(async {
            let listener = socket.listen(BACKLOG).map_err(failed)?;
            let bound = listener.local_addr().map_err(failed)?;
            let server = connections::Server::new(listener, files)?;
            on_ready(bound)?;
            server.run().await
        })
    }
}
