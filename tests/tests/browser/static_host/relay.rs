//! The network between a browser and a server, which a test can break and observe.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;

/// The relay's treatment of a request.
#[derive(Clone, Copy, Default)]
pub enum Network {
    /// It passes the request on.
    #[default]
    Up,
    /// It never answers.
    Stalled,
    /// It closes the connection.
    Down,
}

#[derive(Default)]
pub struct Traffic {
    pub network: Network,
    /// The path of each GET request that has reached the server, without its query.
    pub paths: Vec<String>,
}

/// A relay on the loopback interface. It runs until the process ends.
#[derive(Clone)]
pub struct Relay {
    /// The relay's address, with a final slash.
    pub url: String,
    traffic: Arc<Mutex<Traffic>>,
}

impl Relay {
    /// Starts a relay to the server at `server_url`.
    pub fn start(server_url: &str) -> Self {
        let server = server_url.trim_start_matches("http://").trim_end_matches('/').to_owned();
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let url = format!("http://{}/", listener.local_addr().expect("an address"));
        let relay = Self { url, traffic: Arc::default() };
        let shared = relay.clone();
        thread::spawn(move || {
            for browser in listener.incoming().flatten() {
                let (relay, server) = (shared.clone(), server.clone());
                thread::spawn(move || relay.forward(&browser, &server));
            }
        });
        relay
    }

    pub fn traffic(&self) -> MutexGuard<'_, Traffic> {
        self.traffic.lock().expect("the lock is not poisoned")
    }

    /// Forwards one connection. No request has a body, so each consists of lines.
    fn forward(&self, browser: &TcpStream, server: &str) -> io::Result<()> {
        let mut server = TcpStream::connect(server)?;
        let (mut responses, mut receiver) = (server.try_clone()?, browser.try_clone()?);
        server.set_nodelay(true)?;
        receiver.set_nodelay(true)?;
        thread::spawn(move || {
            drop(io::copy(&mut responses, &mut receiver));
            receiver.shutdown(Shutdown::Both)
        });
        let mut request = String::new();
        for line in BufReader::new(browser).lines().map_while(Result::ok) {
            request.extend([&line, "\r\n"]);
            if !line.is_empty() {
                continue;
            }
            let mut traffic = self.traffic();
            match traffic.network {
                Network::Up => {
                    let target = request.strip_prefix("GET ");
                    let path = target.and_then(|it| it.split([' ', '?']).next());
                    traffic.paths.extend(path.map(str::to_owned));
                    server.write_all(request.as_bytes())?;
                }
                Network::Stalled => {}
                Network::Down => break,
            }
            request.clear();
        }
        server.shutdown(Shutdown::Both)
    }
}
