//! An HTTP/1.1 client that keeps its connection alive, as a browser does, and never retries.

use flate2::read::GzDecoder;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::time::Duration;

/// Read timeout: generous for a busy machine, but shorter than the server's idle timeout.
const TIMEOUT: Duration = Duration::from_secs(60);

pub const GZIP: &str = "Accept-Encoding: gzip, deflate, br";

pub struct Client {
    port: u16,
    connection: Option<BufReader<TcpStream>>,
}

pub struct Response {
    pub status: u16,
    headers: BTreeMap<String, String>,
    /// The raw body, before decompression.
    pub body: Vec<u8>,
}

impl Response {
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).map(String::as_str)
    }

    /// Returns the decoded body of a successful response.
    #[track_caller]
    pub fn content(&self) -> Vec<u8> {
        assert_eq!(self.status, 200);
        if self.header("content-encoding") != Some("gzip") {
            return self.body.clone();
        }
        let mut content = Vec::new();
        GzDecoder::new(self.body.as_slice()).read_to_end(&mut content).unwrap();
        content
    }
}

impl Client {
    pub fn new(port: u16) -> Client {
        Client { port, connection: None }
    }

    pub fn is_connected(&self) -> bool {
        self.connection.is_some()
    }

    fn connection(&mut self) -> &mut BufReader<TcpStream> {
        self.connection.get_or_insert_with(|| {
            let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).unwrap();
            stream.set_read_timeout(Some(TIMEOUT)).unwrap();
            BufReader::new(stream)
        })
    }

    /// Connects if necessary and sends `text`, which may be empty.
    pub fn send(&mut self, text: &str) {
        self.connection().get_mut().write_all(text.as_bytes()).unwrap();
    }

    pub fn get(&mut self, path: &str, headers: &[&str]) -> Response {
        self.request("GET", path, headers);
        self.receive("GET")
    }

    pub fn request(&mut self, method: &str, path: &str, headers: &[&str]) {
        let headers: String = headers.iter().flat_map(|header| [header, "\r\n"]).collect();
        self.send(&format!("{method} {path} HTTP/1.1\r\nHost: localhost\r\n{headers}\r\n"));
    }

    /// Reads the response to a request with this method.
    pub fn receive(&mut self, method: &str) -> Response {
        let connection = self.connection();
        let mut lines = connection.by_ref().lines().map(Result::unwrap);
        let status = lines.next().expect("the server closed the connection without a response");
        let status = status.strip_prefix("HTTP/1.1 ").unwrap()[..3].parse().unwrap();
        let headers = lines.take_while(|line| !line.is_empty()).map(|line| {
            let (name, value) = line.split_once(':').unwrap();
            (name.to_lowercase(), value.trim().to_string())
        });
        let mut response = Response { status, headers: headers.collect(), body: Vec::new() };
        if method != "HEAD" && status != 304 {
            response.body = vec![0; response.header("content-length").unwrap().parse().unwrap()];
            connection.read_exact(&mut response.body).unwrap();
        }
        if response.header("connection") == Some("close") {
            self.connection = None;
        }
        response
    }
}
