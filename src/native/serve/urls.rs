//! Builds the URLs and sentences that `--serve` prints when it starts. Chooses the address that
//! students are most likely to be able to reach. Docker and VPN interfaces are ranked last.
//!
//! The URLs are derived from the list of network interfaces, without any network traffic.

use std::fmt::Write;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

/// Name prefixes of the interfaces that containers, virtual machines and VPNs add.
const VIRTUAL: [&str; 10] =
    ["docker", "br-", "veth", "vEthernet", "virbr", "vmnet", "vboxnet", "tun", "utun", "wg"];

/// One address of a network interface that is up.
struct Interface {
    name: String,
    ip: IpAddr,
}

impl Interface {
    /// Returns a sort key. It is lower for an address that other computers in the classroom are
    /// more likely to reach.
    fn rank(&self) -> u8 {
        let is_virtual = VIRTUAL.iter().any(|prefix| self.name.starts_with(prefix));
        match self.ip {
            _ if is_virtual => 3,
            IpAddr::V4(ip) if ip.is_link_local() => 2,
            IpAddr::V6(_) => 1,
            IpAddr::V4(_) => 0,
        }
    }

    /// Whether another computer can open this address when the server listens on `wildcard`.
    fn is_usable(&self, wildcard: IpAddr) -> bool {
        match self.ip {
            _ if self.ip.is_loopback() => false,
            // A server that listens on `[::]` also accepts IPv4 connections, except on Windows.
            IpAddr::V4(_) => wildcard.is_ipv4() || !cfg!(windows),
            // A link-local IPv6 address needs a zone ID, such as `%eth0`, which browsers do not
            // accept in a URL.
            IpAddr::V6(ip) => wildcard.is_ipv6() && !ip.is_unicast_link_local(),
        }
    }
}

/// Returns the lines that say where to open a server that listens on `bound`.
pub(super) fn announcement(bound: SocketAddr) -> String {
    if !bound.ip().is_unspecified() {
        return first_line(bound);
    }
    let all = if_addrs::get_if_addrs().unwrap_or_default();
    let up = all.into_iter().filter(if_addrs::Interface::is_oper_up);
    wildcard_lines(bound, up.map(|it| Interface { ip: it.ip(), name: it.name }).collect())
}

fn first_line(address: SocketAddr) -> String {
    format!("The page is at http://{address}. Press Ctrl+C to stop.\n")
}

fn wildcard_lines(bound: SocketAddr, mut interfaces: Vec<Interface>) -> String {
    interfaces.retain(|interface| interface.is_usable(bound.ip()));
    sim::sorted::sort_by_key(&mut interfaces, Interface::rank);
    let at = |ip: IpAddr| SocketAddr::new(ip, bound.port());
    let local = match bound {
        SocketAddr::V4(_) => at(Ipv4Addr::LOCALHOST.into()),
        SocketAddr::V6(_) => at(Ipv6Addr::LOCALHOST.into()),
    };
    let Some((best, others)) = interfaces.split_first() else {
        return first_line(local) + "No network was found, so only this computer can open it.\n";
    };
    let mut text = first_line(at(best.ip));
    // Writing to a String cannot fail.
    let _ = writeln!(text, "Students on the same network ({}) can open that address.", best.name);
    for Interface { name, ip } in others {
        let _ = writeln!(text, "On the network of {name}: http://{}", at(*ip));
    }
    let _ = writeln!(text, "On this computer: http://{local}");
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAPTOP: [(&str, &str); 7] = [
        ("lo", "127.0.0.1"),
        ("lo", "::1"),
        ("docker0", "172.17.0.1"),
        ("eth0", "169.254.3.4"),
        ("wlan0", "fe80::1"),
        ("wlan0", "2001:db8::7"),
        ("wlan0", "192.0.2.7"),
    ];

    /// The addresses that are printed, in order.
    fn printed(bound: &str, interfaces: &[(&str, &str)]) -> Vec<String> {
        let interfaces = interfaces.iter().map(|(name, ip)| Interface {
            name: name.to_string(),
            ip: ip.parse().expect("an IP address"),
        });
        let text = wildcard_lines(bound.parse().expect("an address"), interfaces.collect());
        let urls = text.split_whitespace().filter_map(|word| word.strip_prefix("http://"));
        urls.map(|url| url.trim_end_matches('.').to_string()).collect()
    }

    #[test]
    fn the_classroom_network_comes_first() {
        let expected = ["192.0.2.7:81", "169.254.3.4:81", "172.17.0.1:81", "127.0.0.1:81"];
        assert_eq!(printed("0.0.0.0:81", &LAPTOP), expected);
    }

    #[test]
    fn ipv6_addresses_are_bracketed_and_never_link_local() {
        let mut printed = printed("[::]:81", &LAPTOP);
        printed.retain(|url| url.starts_with('['));
        assert_eq!(printed, ["[2001:db8::7]:81", "[::1]:81"]);
    }

    #[test]
    fn without_a_network_only_loopback_is_printed() {
        assert_eq!(printed("0.0.0.0:81", &LAPTOP[..2]), ["127.0.0.1:81"]);
    }
}
