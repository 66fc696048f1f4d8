#!/usr/bin/env node
// The command `bivalent-figure`, which copies the site to an application's static files.

import { copySite } from "./site-files.js";

const USAGE = `Usage: bivalent-figure copy FOLDER

Copies the files that <bivalent-figure> loads into FOLDER, such as public/bivalent.
Serve that folder, and pass its address to define():

  import { define } from "bivalent-figure";
  define("/bivalent/");`;

const args = process.argv.slice(2);
const [command, folder] = args;
try {
  if (args.includes("--help") || args.includes("-h")) console.log(USAGE);
  else if (command !== "copy" || args.length !== 2 || !folder || folder.startsWith("-")) throw new Error(`invalid arguments\n\n${USAGE}`);
  else console.log(`Copied ${copySite(folder)} files to ${folder}.`);
} catch (error) {
  console.error(`error: ${error.message}`);
  process.exitCode = 1;
}
