//! Chromium's options in the tests, and a trial start that finds a broken installation early.

use crate::engine::Engine;
use crate::platform::Platform;
use crate::process_group::ProcessGroup;
use crate::tool_path::which;
use crate::{files, tools};
use anyhow::{Context, Result, anyhow, bail, ensure};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

/// The timeout of each phase of the trial. It exceeds the driver's own timeout of 60 s, so that
/// the driver can report the cause.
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
    let driver = Engine::Chromium.driver().context("chromedriver is not on the PATH")?;
    let profile = env::temp_dir().join(format!("bivalent-profile-{}", std::process::id()));
    files::recreate(&profile)?;
    let capabilities = capabilities(&profile, 800, 600);
    let result = start_session(&mut Command::new(&driver), &capabilities, &profile);
    _ = fs::remove_dir_all(&profile);
    result.map_err(|error| {
        anyhow!(
            "the browser {} does not work with the driver {driver:?}: {error:#}\n{}",
            capabilities["goog:chromeOptions"]["binary"],
            Engine::Chromium.installation_advice(Platform::current())
        )
    })
}

fn start_session(driver: &mut Command, capabilities: &Value, profile: &Path) -> Result<()> {
    let address = TcpListener::bind("127.0.0.1:0")?.local_addr()?;
    driver.arg(format!("--port={}", address.port())).stdin(Stdio::null()).stdout(Stdio::null());
    // Dropping the group also stops the browser.
    let mut group = ProcessGroup::spawn(driver)?;
    let response = request_session(connect(address, &mut group)?, capabilities);
    check_session(&response.context("the driver gave no valid response")?, profile)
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

/// Sends WebDriver's command "New Session", and returns the body of the response.
fn request_session(mut stream: TcpStream, capabilities: &Value) -> Result<Value> {
    let body = json!({ "capabilities": { "alwaysMatch": capabilities } }).to_string();
    let (host, length) = (stream.peer_addr()?, body.len());
    let request =
        format!("POST /session HTTP/1.1\r\nHost: {host}\r\nContent-Length: {length}\r\n\r\n{body}");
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
            error(start_session(&mut Command::new("false"), &json!({}), profile))
                .starts_with("the driver ")
        );
    }
}
