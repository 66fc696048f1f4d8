//! Starts and stops a browser's driver and its helper programs, and manages their profile folder.

use super::{BrowserConfig, engines};
use std::fs;
use std::io::{self, BufRead, BufReader};
use std::net::TcpStream;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread;
use std::time::{Duration, Instant};
use xtask::engine::Engine;

/// The timeout for starting a program.
const START_TIMEOUT: Duration = Duration::from_secs(20);

/// A shell script that kills the process group `$0` and removes the folder `$1` when its input
/// closes. Unlike `Drop`, it also works if the tests are killed or leave a driver in a static.
const REAPER: &str = r#"read _; kill -9 "-$0"; rm -rf "$1""#;

/// A WebDriver server on a local port. Dropping it stops the driver and its helper programs.
pub(super) struct Driver {
    pub(super) port: u16,
    /// The driver, followed by its helper programs.
    programs: Vec<Child>,
    profile: PathBuf,
    reaper: Child,
}

impl Driver {
    /// Starts the driver of an engine.
    pub(super) fn start(engine: Engine, config: &BrowserConfig) -> Self {
        let profile = fresh_profile();
        let port = free_port();
        let name = engine.programs()[0];
        let program = engine.driver().unwrap_or_else(|| {
            panic!("{name} is not on the path: run `cargo xtask test --all-browsers`")
        });
        let mut command = Command::new(program);
        let mut programs = Vec::new();
        match engine {
            Engine::Chromium => drop(command.arg(format!("--port={port}"))),
            Engine::Firefox => {
                command.args(["--allow-system-access", "--port", &port.to_string()]);
            }
            Engine::WebKit => {
                command.arg(format!("--port={port}"));
                programs = start_webkit_services(&mut command, config, &profile);
            }
        }
        // The driver leads a new process group, so that the reaper also kills the browser.
        let driver = spawn(command.stdout(Stdio::null()).process_group(0));
        let group_id = driver.id().to_string();
        programs.insert(0, driver);
        let mut reaper = Command::new("sh");
        reaper.args(["-c", REAPER, &group_id]).arg(&profile).process_group(0);
        let reaper = reaper.stdin(Stdio::piped()).stderr(Stdio::null()).spawn().expect("a shell");
        wait_for_port(port, name);
        Self { port, programs, profile, reaper }
    }

    /// Returns the folder of the browser's profile.
    pub(super) fn profile(&self) -> &Path {
        &self.profile
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // `wait` first closes the reaper's input, which triggers it.
        drop(self.reaper.wait());
        for program in &mut self.programs {
            drop(program.kill());
            drop(program.wait());
        }
    }
}

/// Starts a private X server, window manager and D-Bus daemon for WebKit, and returns their
/// processes. Configures `driver` to use them, and to keep its settings in `profile`.
fn start_webkit_services(
    driver: &mut Command,
    config: &BrowserConfig,
    profile: &Path,
) -> Vec<Child> {
    let (width, height) = (4400, 2600);
    let mut screen = Command::new("Xvfb");
    screen.args(["-displayfd", "1", "-nolisten", "tcp", "-screen", "0"]);
    screen.arg(format!("{width}x{height}x24"));
    let mut bus = Command::new("dbus-daemon");
    bus.args(["--session", "--nofork", "--nopidfile", "--print-address=1"]);
    let (screen, display) = spawn_and_read_address(&mut screen);
    let (bus, address) = spawn_and_read_address(&mut bus);
    let display = format!(":{display}");
    // Without a window manager, no window has the focus, and no element matches `:focus`.
    let mut manager = Command::new("evilwm");
    manager.args(["-bw", "0", "-fn", "fixed"]).env("DISPLAY", &display).stdout(Stdio::null());
    let manager = spawn(&mut manager);
    driver.env("DISPLAY", display).env("DBUS_SESSION_BUS_ADDRESS", address);
    for (name, folder) in [("CONFIG", "config"), ("CACHE", "cache"), ("DATA", "data")] {
        driver.env(format!("XDG_{name}_HOME"), profile.join(folder));
    }
    engines::webkit_settings(driver, config, &profile.join("config"));
    vec![manager, screen, bus]
}

fn spawn(command: &mut Command) -> Child {
    let name = command.get_program().to_string_lossy().into_owned();
    command.stdin(Stdio::null()).stderr(Stdio::null());
    command.spawn().unwrap_or_else(|error| panic!("{name} does not start: {error}"))
}

/// Starts a server and returns it with its address, which is the first line that it prints.
fn spawn_and_read_address(command: &mut Command) -> (Child, String) {
    let mut program = spawn(command.stdout(Stdio::piped()));
    let mut output = BufReader::new(program.stdout.take().expect("its output"));
    let mut line = String::new();
    output.read_line(&mut line).expect("a line");
    // Discard the remaining output, so that the pipe never fills.
    thread::spawn(move || io::copy(&mut output, &mut io::sink()));
    (program, line.trim().to_owned())
}

/// Returns an unused port below the ephemeral range. Any outgoing connection, even the probe in
/// [`wait_for_port`], could take an ephemeral port before the driver binds it.
fn free_port() -> u16 {
    const FIRST_PORT: u16 = 10_000;
    const PORT_COUNT: u32 = 20_000;
    /// The distance between the first candidates of test processes with consecutive ids.
    const PROCESS_STRIDE: u32 = 101;
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let next_candidate =
        || std::process::id() * PROCESS_STRIDE + COUNT.fetch_add(1, Ordering::Relaxed);
    let ports = std::iter::repeat_with(|| FIRST_PORT + (next_candidate() % PORT_COUNT) as u16);
    // Probe by connecting instead of listening. A process that another test spawns meanwhile would
    // briefly inherit a listening socket, and would accept connections meant for the driver.
    let is_free = |port: &u16| TcpStream::connect(("127.0.0.1", *port)).is_err();
    ports.take(1_000).find(is_free).expect("a free port")
}

fn wait_for_port(port: u16, name: &str) {
    let start = Instant::now();
    while TcpStream::connect(("127.0.0.1", port)).is_err() {
        assert!(start.elapsed() < START_TIMEOUT, "{name} does not answer");
        thread::sleep(Duration::from_millis(10));
    }
}

fn fresh_profile() -> PathBuf {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let number = COUNT.fetch_add(1, Ordering::Relaxed);
    let folder =
        std::env::temp_dir().join(format!("bivalent-profile-{}-{number}", std::process::id()));
    fs::create_dir_all(&folder).expect("a folder for the profile");
    folder
}
