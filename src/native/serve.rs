//! Implements `--serve`, a web server that hosts the lab, for example in an offline classroom. The
//! default is port 8080 on loopback.

pub(super) mod build_page;
mod urls;

use file_server::{Files, Socket};
use std::io::Write;
use std::net::SocketAddr;

const DEFAULT_ADDRESS: &str = "127.0.0.1:8080";

/// Parses the listen address, such as `8080` or `0.0.0.0:8080`. Defaults to port 8080 on loopback.
fn address(text: Option<&str>) -> Result<SocketAddr, String> {
    let text = text.unwrap_or(DEFAULT_ADDRESS);
    let port = text.parse::<u16>().ok().map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
    port.or_else(|| text.parse().ok()).ok_or_else(|| {
        format!("--serve needs a port or an address such as 0.0.0.0:8080, not “{text}”")
    })
}

/// Serves the page until the process is stopped.
pub fn serve(text: Option<&str>, out: &mut impl Write) -> Result<(), String> {
    let address = address(text)?;
    // Bind first, so that a port in use is reported before a long build.
    let socket = Socket::bind(address).map_err(|why| format!("{address}: {why}"))?;
    let folder = build_page::find_or_build()?;
    socket.serve(Files::new(&folder), |bound| {
        let printed = writeln!(out, "{}Serving {}", urls::announcement(bound), folder.display());
        printed.and_then(|()| out.flush()).map_err(|why| why.to_string())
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
