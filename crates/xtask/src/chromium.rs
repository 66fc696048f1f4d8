//! Starts Chromium: its options in the tests, and a minimal WebDriver session. A trial session
//! finds a broken installation early.

use crate::engine::Engine;
use crate::platform::Platform;
use crate::process_group::ProcessGroup;
use crate::tool_path::which;
use crate::{files, tools};
use anyhow::{Context, Result, anyhow, bail, ensure};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

/// The timeout of a connection or a command. It exceeds the driver's own timeout of 60 s for a new
/// session, so that the driver can report the cause.
const TIMEOUT: Duration = Duration::from_secs(90);

/// Returns the WebDriver capabilities of a session with this profile folder and window size.
#[must_use]
pub fn capabilities(profile: &Path, width: u32, height: u32) -> Value {
    let fixed = [
        "--headless",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--hide-scrollbars",
        // Messages between processes take a tenth of the CPU time of a page load.
        "--in-process-gpu",
        "--enable-features=NetworkServiceInProcess2",
        // Otherwise each test's window starts two more processes, which cost a second of CPU time.
        "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess",
    ];
    let mut args = fixed.map(str::to_owned).to_vec();
    // Chromium's sandbox does not start as root. Everyone else keeps its protection.
    args.extend(tools::is_root().then(|| "--no-sandbox".to_owned()));
    args.push(format!("--user-data-dir={}", profile.display()));
    args.push(format!("--window-size={width},{height}"));
    let mut options = json!({ "args": args });
    // The headless shell has the same engine but no user interface, so its windows open faster.
    let shell = which("chromium-headless-shell");
    let name = if shell.is_some() { "chrome-headless-shell" } else { "chrome" };
    if let Some(program) = shell.or_else(|| Engine::Chromium.browser()) {
        options["binary"] = json!(program);
    }
    json!({
        "browserName": name,
        "goog:chromeOptions": options,
        "goog:loggingPrefs": { "browser": "ALL" },
    })
}

/// Starts the browser through its driver as the tests do, and stops both.
///
/// # Errors
/// Fails if the tests could not use the browser. The error explains how to install one.
pub fn try_start() -> Result<()> {
    Session::start().map(drop)
}

/// A running browser. Dropping the session stops the browser and its driver.
pub struct Session {
    address: SocketAddr,
    id: String,
    // Fields are dropped in this order, so the browser stops before its profile is removed.
    _driver: ProcessGroup,
    _profile: Profile,
}

/// The browser's profile folder, which is removed when this value is dropped.
struct Profile(PathBuf);

impl Drop for Profile {
    fn drop(&mut self) {
        _ = fs::remove_dir_all(&self.0);
    }
}

impl Session {
    /// Starts the browser with an empty profile. A process can have one session at a time.
    ///
    /// # Errors
    /// Fails if the tests could not use the browser. The error explains how to install one.
    pub fn start() -> Result<Self> {
        let driver = Engine::Chromium.driver().context("chromedriver is not on the PATH")?;
        let name = format!("bivalent-profile-{}", std::process::id());
        let profile = Profile(env::temp_dir().join(name));
        files::recreate(&profile.0)?;
        let capabilities = capabilities(&profile.0, 800, 600);
        let result = start_session(&mut Command::new(&driver), &capabilities, &profile.0);
        let (group, address, id) = result.map_err(|error| {
            anyhow!(
                "the browser {} does not work with the driver {driver:?}: {error:#}\n{}",
                capabilities["goog:chromeOptions"]["binary"],
                Engine::Chromium.installation_advice(Platform::current())
            )
        })?;
        Ok(Self { address, id, _driver: group, _profile: profile })
    }

    /// Sends a WebDriver command, such as `url` or `execute/sync`, and returns its result.
    ///
    /// # Errors
    /// Fails if the driver does not respond, or reports an error.
    pub fn command(&self, name: &str, parameters: &Value) -> Result<Value> {
        let path = format!("/session/{}/{name}", self.id);
        let response = post(TcpStream::connect(self.address)?, &path, parameters);
        let value = response.context("the driver gave no valid response")?["value"].take();
        ensure!(value["error"].is_null(), "{}", value["message"].as_str().unwrap_or(name));
        Ok(value)
    }

    /// Calls a method of the DevTools protocol.
    ///
    /// # Errors
    /// Fails if the driver does not respond, or reports an error.
    pub fn devtools(&self, method: &str, parameters: &Value) -> Result<Value> {
        self.command("goog/cdp/execute", &json!({ "cmd": method, "params": parameters }))
    }
}

/// Returns the driver's processes, its address and the id of the new session.
fn start_session(
    driver: &mut Command,
    capabilities: &Value,
    profile: &Path,
) -> Result<(ProcessGroup, SocketAddr, String)> {
    let address = TcpListener::bind("127.0.0.1:0")?.local_addr()?;
    driver.arg(format!("--port={}", address.port())).stdin(Stdio::null()).stdout(Stdio::null());
    // Dropping the group also stops the browser.
    let mut group = ProcessGroup::spawn(driver)?;
    let parameters = json!({ "capabilities": { "alwaysMatch": capabilities } });
    let response = post(connect(address, &mut group)?, "/session", &parameters);
    let response = response.context("the driver gave no valid response")?;
    check_session(&response, profile)?;
    let id = response["value"]["sessionId"].as_str().unwrap_or_default();
    Ok((group, address, id.to_owned()))
}

fn connect(address: SocketAddr, driver: &mut ProcessGroup) -> Result<TcpStream> {
    let start = Instant::now();
    loop {
        if let Some(status) = driver.status()? {
            bail!("the driver ended with {status}");
        }
        if let Ok(stream) = TcpStream::connect(address) {
            return Ok(stream);
        }
        ensure!(start.elapsed() < TIMEOUT, "the driver does not accept a connection");
        thread::sleep(Duration::from_millis(20));
    }
}

/// Sends a WebDriver command, and returns the body of the response.
fn post(mut stream: TcpStream, path: &str, parameters: &Value) -> Result<Value> {
    let body = parameters.to_string();
    let (host, length) = (stream.peer_addr()?, body.len());
    let request =
        format!("POST {path} HTTP/1.1\r\nHost: {host}\r\nContent-Length: {length}\r\n\r\n{body}");
    stream.set_read_timeout(Some(TIMEOUT))?;
    stream.write_all(request.as_bytes())?;
    let mut response = BufReader::new(stream);
    // The headers end with a line that has only CRLF.
    while response.skip_until(b'\n')? > 2 {}
    // The driver keeps the connection open, so exactly one value is read.
    Ok(serde_json::Deserializer::from_reader(response)
        .into_iter()
        .next()
        .context("it is empty")??)
}

fn check_session(response: &Value, profile: &Path) -> Result<()> {
    let value = &response["value"];
    let message = value["message"].as_str().unwrap_or("the driver created no session");
    ensure!(value["sessionId"].is_string(), "{message}");
    // The tests read this file to connect to DevTools.
    ensure!(
        profile.join("DevToolsActivePort").is_file(),
        "the browser's files are not visible in {}, as happens with a snap",
        profile.display()
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_start_is_reported_with_its_cause() {
        let profile = Path::new("no-such-profile");
        let error = |result: Result<()>| result.expect_err("a failure").to_string();
        let refusal = json!({ "value": { "message": "only supports Chrome version 114" } });
        assert_eq!(error(check_session(&refusal, profile)), "only supports Chrome version 114");
        let session = json!({ "value": { "sessionId": "1" } });
        assert!(error(check_session(&session, profile)).contains("as happens with a snap"));
        assert!(
            error(start_session(&mut Command::new("false"), &json!({}), profile).map(drop))
                .starts_with("the driver ")
        );
    }
}
