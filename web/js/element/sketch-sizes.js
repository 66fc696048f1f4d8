// Made by `cargo xtask regenerate records`.

/**
 * For each diagram with a sketch: the link of its opening, and its default numbers of nodes and clients. If only some of
 * its subjects have a sketch, each has its own numbers, after the setting that selects it. With `keepsMainPicture`, a bare
 * figure shows the sketch only on request.
 * @type {Record<string, { opening: string, keepsMainPicture?: boolean, sizes: [setting: string, nodes: number, clients: number][] } | undefined>}
 */
// prettier-ignore
export const SKETCHES = {
  "flp-triangle": { opening: "flp-triangle?v=1&len=800ms&t=0.617", sizes: [
    ["", 3, 0],
  ] },
  "bivalence": { opening: "bivalence?v=1&len=36&t=34", sizes: [
    ["", 3, 0],
  ] },
  "cap": { opening: "cap?v=1&mode=ap&copies=5&r=1&w=1&tries=5&timeout=200ms&pace=manual&values=ordered&clients=2&part=none&sync=0&lat=40ms&len=3s&homes=ends&ev=ic1-1@0.6,pDE@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2&t=1.42", sizes: [
    ["", 5, 3],
  ] },
  "pacelc": { opening: "pacelc?v=1&store=log&jitter=0%25&down=3s&fixed-crashes=on&rate=8&reads=85%25&keys=1&pace=rate&values=increasing&t=7.9", keepsMainPicture: true, sizes: [
    ["", 5, 5],
  ] },
  "evidence": { opening: "evidence?v=1&clock=monotonic&buffer=250ms&resend=on&pause=2s&renew=100ms&down=100ms&pace=manual&values=ordered&jitter=0%25&timeout=100ms&tries=5&len=4s&seed=5&ev=ic1-1@0.56,ic3-1@2&t=3.4", keepsMainPicture: true, sizes: [
    ["", 5, 3],
  ] },
  "modes": { opening: "modes?v=1&catch-up=on&hold=100ms&part=none&pace=manual&values=ordered&jitter=0%25&ev=pDE@1,ic1-1@1.3,ic3-0@1.5,h@2.5&t=2.45", keepsMainPicture: true, sizes: [
    ["", 5, 3],
  ] },
  "guardian": { opening: "guardian?v=1&seed=6&clients=2&pace=manual&values=ordered&jitter=0%25&timeout=200ms&tries=5&len=2500ms&ev=ic1-1@0.6,pAB@0.8,ic1-1@1.6,ic2-0@1.9&t=2.05", keepsMainPicture: true, sizes: [
    ["", 5, 3],
  ] },
  "quorums": { opening: "quorums?v=1&wb=never&clients=2&pace=manual&values=ordered&jitter=0%25&thrifty=on&timeout=2200ms&tries=10&len=5s&ev=ic1-1@0.05,ic2-1@0.4,ic1-0@1&t=1.3", sizes: [
    ["", 5, 3],
  ] },
  "partitions": { opening: "partitions?v=1&kind=asymmetric&det=fixed&hb=250ms&p50=200ms&p99=220ms&to=750ms&sp=500ms&so=1s&len=10s&t=10", sizes: [
    ["", 5, 0],
  ] },
  "layers": { opening: "layers?v=1&async=off&from=cap&t=5", sizes: [
    ["show=pbft", 4, 0],
    ["show=hotstuff", 4, 0],
    ["show=bracha", 4, 0],
    ["show=coin", 4, 0],
    ["show=rabin", 4, 0],
    ["show=local", 4, 0],
    ["show=flood", 4, 0],
    ["show=chain", 4, 0],
    ["show=close", 4, 0],
    ["show=gossip", 4, 0],
    ["show=data", 4, 0],
    ["show=bank", 4, 0],
    ["show=commit", 4, 0],
    ["show=vote", 3, 0],
    ["show=oral", 3, 0],
    ["show=signed", 3, 0],
    ["show=cachin", 4, 0],
    ["show=txn", 4, 2],
    ["show=merkle", 2, 0],
  ] },
};

/**
 * For each diagram with panes: the heights of its stacked default panes at the widths 358, 540 and 700. `when` has a key,
 * the only value that has these panes, and the key's default. A link with the key `unless` has no panes.
 * @type {Record<string, { heights: number[], when?: string[], unless?: string } | undefined>}
 */
// prettier-ignore
export const STACKS = {
  "flp-triangle": { heights: [530, 530, 270], when: ["voters", "on", "off"] },
  "bivalence": { heights: [530, 530, 270], when: ["protocol", "voters", "ben-or"], unless: "proof" },
  "cap": { heights: [265, 265, 265] },
  "pacelc": { heights: [830, 830, 346] },
  "evidence": { heights: [300, 300, 300] },
  "guarantees": { heights: [300, 300, 300] },
  "modes": { heights: [550, 550, 350], when: ["system", "replicas", "replicas"] },
  "latency": { heights: [350, 350, 350] },
  "guardian": { heights: [584, 584, 330] },
  "quorums": { heights: [300, 300, 300] },
  "hol": { heights: [300, 300, 300] },
  "partitions": { heights: [300, 300, 300], when: ["topic", "faults", "faults"] },
  "evidence-cost": { heights: [300, 300, 300] },
  "layers": { heights: [482, 482, 248], when: ["show", "map", "map"] },
  "frontier": { heights: [510, 510, 360] },
};

export const EXAMPLES = {};
