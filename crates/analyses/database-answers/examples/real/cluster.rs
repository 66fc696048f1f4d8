//! Controls one real cluster, which the scripts in `tests/real/` run.

use anyhow::{Context, Result, ensure};
use database_answers::Configuration;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use store_kit::geography::Regions;

/// The number of requests of which the benchmark takes the minimum.
pub const SAMPLES: u32 = 12;

/// The number of clusters that have been started.
static STARTED: AtomicUsize = AtomicUsize::new(0);

/// One installed version of a product.
pub struct Installation {
    /// The pinned version.
    pub version: String,
    /// The folder of the programs.
    pub programs: String,
    /// True for the version that the record compares with the model.
    pub is_modelled: bool,
}

/// The software of a cluster.
#[derive(Deserialize)]
struct Software {
    version: String,
    client: String,
}

/// Three servers. They stop when the script's input closes, and thus also if this process is killed.
pub struct Cluster<'a> {
    script: Child,
    replies: BufReader<ChildStdout>,
    /// The servers' version.
    pub installation: &'a Installation,
    /// A description of the client.
    pub client: String,
    /// The folder of the logs and the histories.
    pub folder: String,
}

/// Returns the folder that holds everything from the latest test of a product.
pub fn folder(product: &str) -> String {
    format!("target/real/{product}")
}

impl<'a> Cluster<'a> {
    /// Starts a cluster with a model's settings, and the delays of its default placement.
    pub fn start(installation: &'a Installation, model: &Configuration<'_>) -> Result<Self> {
        let mut node = Command::new("node");
        node.arg("tests/real/main.mjs").env("REAL_PROGRAMS", &installation.programs);
        node.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut script = node.spawn().context("cannot start node")?;
        let replies = BufReader::new(script.stdout.take().context("node has no output")?);
        let product = &model.product.id;
        let folder = format!("{}/{}", folder(product), STARTED.fetch_add(1, Ordering::Relaxed));
        let regions = Regions::default();
        let sites = regions.sites();
        let row = |from: &usize| -> Vec<f64> {
            sites.servers.iter().map(|to| sites.one_way(*from, *to).as_ms_f64()).collect()
        };
        let request = json!({
            "task": "start",
            "product": product,
            "folder": folder,
            "delays": sites.servers.iter().map(row).collect::<Vec<_>>(),
            "settings": model.settings,
        });
        let mut cluster = Self { script, replies, installation, client: String::new(), folder };
        let Software { version, client } = cluster.request(&request)?;
        ensure!(version == installation.version, "the servers have the version {version}");
        cluster.client = client;
        Ok(cluster)
    }

    /// Sends a request, and waits for the reply. The script limits the time that it takes.
    pub fn request<T: DeserializeOwned>(&mut self, request: &Value) -> Result<T> {
        let input = self.script.stdin.as_mut().context("node has no input")?;
        let mut reply = String::new();
        let length = writeln!(input, "{request}").and_then(|()| self.replies.read_line(&mut reply));
        ensure!(
            length.is_ok_and(|it| it > 0),
            "the cluster failed; its logs are in {}",
            self.folder
        );
        Ok(serde_json::from_str(&reply)?)
    }

    /// Returns the shortest latency from each region, in milliseconds.
    pub fn measure(&mut self, model: &Configuration<'_>, is_write: bool) -> Result<[u32; 3]> {
        let settings = &model.settings;
        self.request(
            &json!({"task": "measure", "settings": settings, "isWrite": is_write, "samples": SAMPLES}),
        )
    }
}

impl Drop for Cluster<'_> {
    fn drop(&mut self) {
        // `wait` first closes the script's input.
        _ = self.script.wait();
    }
}
