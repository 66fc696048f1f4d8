//! Converts the observations of a test run to integers and back, without loss.

use super::experiment::{ClientResult, Consistency, Observation, Shares};
use machine::Time;

impl Observation {
    /// Appends the observation to `out`.
    pub fn encode(&self, out: &mut Vec<u64>) {
        let counts = [self.reads, self.remote_reads, self.lost, self.latencies.len()];
        out.extend(counts.map(|count| count as u64));
        out.extend(self.latencies.iter().map(|latency| latency.as_us()));
        out.extend([self.before as u64, self.overall as u64, self.diverged.into()]);
        out.push(self.clients.len() as u64);
        for client in &self.clients {
            let flags = [client.in_minority, client.latency.is_some(), client.halves.is_some()];
            out.extend(flags.map(u64::from));
            out.push(client.latency.unwrap_or_default().to_bits());
            for Shares { failed, stale, lost } in client.halves.unwrap_or_default() {
                out.extend([failed, stale, lost].map(f64::to_bits));
            }
        }
    }

    /// Reverses [`Observation::encode`]. Returns `None` if the values end too early.
    pub fn decode(values: &mut dyn Iterator<Item = u64>) -> Option<Self> {
        let [reads, remote_reads, lost, latency_count] = take(values)?.map(|count| count as usize);
        let latencies = values.take(latency_count).map(Time::us).collect();
        let [before, overall, diverged, client_count] = take(values)?;
        let consistency = |index: u64| {
            let all = [Consistency::Linearizable, Consistency::Unknown, Consistency::Violated];
            all.get(index as usize).copied()
        };
        Some(Self {
            clients: (0..client_count).map(|_| decode_client(values)).collect::<Option<_>>()?,
            latencies,
            reads,
            remote_reads,
            before: consistency(before)?,
            overall: consistency(overall)?,
            diverged: diverged != 0,
            lost,
        })
    }
}

fn decode_client(values: &mut dyn Iterator<Item = u64>) -> Option<ClientResult> {
    let [in_minority, has_latency, has_halves, latency] = take(values)?;
    let mut shares = || {
        let [failed, stale, lost] = take(values)?.map(f64::from_bits);
        Some(Shares { failed, stale, lost })
    };
    let halves = [shares()?, shares()?];
    Some(ClientResult {
        in_minority: in_minority != 0,
        latency: (has_latency != 0).then_some(f64::from_bits(latency)),
        halves: (has_halves != 0).then_some(halves),
    })
}

fn take<const N: usize>(values: &mut dyn Iterator<Item = u64>) -> Option<[u64; N]> {
    let mut taken = [0; N];
    for slot in &mut taken {
        *slot = values.next()?;
    }
    Some(taken)
}
