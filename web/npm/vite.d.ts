export interface Options {
  /** The place of the site's files, relative to Vite's `base`. The default is "bivalent". */
  folder?: string;
}

/** Returns a Vite plugin that serves the files of `<bivalent-figure>`, and copies them into the build. */
export default function bivalent(options?: Options): { name: string };
