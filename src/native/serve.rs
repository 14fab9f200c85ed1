//! Implements `--serve`, a web server that hosts the lab, for example in an offline classroom. This
//! file opens the socket and sizes its listen queue. The default is port 8080 on loopback.

mod build_page;
mod connections;
mod files;
mod urls;

pub(super) use build_page::find_or_build as find_page;
use std::io::{self, Write};
use std::net::SocketAddr;
use tokio::net::TcpSocket;

const DEFAULT_ADDRESS: &str = "127.0.0.1:8080";

/// Length of the listen queue, where connections wait without using a file descriptor. The
/// operating system may shorten it.
const BACKLOG: u32 = 4_096;

/// Parses the listen address, such as `8080` or `0.0.0.0:8080`. Defaults to port 8080 on loopback.
fn address(text: Option<&str>) -> Result<SocketAddr, String> {
    let text = text.unwrap_or(DEFAULT_ADDRESS);
    let port = text.parse::<u16>().ok().map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
    port.or_else(|| text.parse().ok()).ok_or_else(|| {
        format!("--serve needs a port or an address such as 0.0.0.0:8080, not “{text}”")
    })
}

fn bind(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    // `SO_REUSEADDR` lets the server restart while old connections linger. Set it only on Unix,
    // because on Windows it would let several processes share the port.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    Ok(socket)
}

/// Serves the page until the process is stopped.
pub fn serve(text: Option<&str>, out: &mut impl Write) -> Result<(), String> {
    let address = address(text)?;
    let failed = |why: io::Error| format!("{address}: {why}");
    // Bind first, so that a port in use is reported before a long build.
    let socket = bind(address).map_err(failed)?;
    let folder = build_page::find_or_build()?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.map_err(failed)?.block_on(async {
        let listener = socket.listen(BACKLOG).map_err(failed)?;
        let urls = urls::announcement(listener.local_addr().map_err(failed)?);
        let server = connections::Server::new(listener, files::Files::new(&folder))?;
        let printed = writeln!(out, "{urls}Serving {}", folder.display());
        printed.and_then(|()| out.flush()).map_err(|why| why.to_string())?;
        server.run().await
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn listens_on_loopback_unless_given_an_address() {
        let at = |text| address(text).map(|address| address.to_string());
        assert_eq!(at(None).as_deref(), Ok("127.0.0.1:8080"));
        assert_eq!(at(Some("9000")).as_deref(), Ok("127.0.0.1:9000"));
        assert_eq!(at(Some("0.0.0.0:80")).as_deref(), Ok("0.0.0.0:80"));
        assert!(at(Some("everywhere")).is_err() && at(Some("70000")).is_err());
    }
}
