// The messages between a page's footer and the service worker, which downloads the rest of the site.

/** A page's request. The worker answers each one with its status. */
export type DownloadRequest = "start" | "cancel" | "status";

export interface DownloadStatus {
  state: "idle" | "running" | "failed" | "complete";
  /** The size of all files to store, in bytes after gzip. */
  total: number;
  /** The size of those files that are not stored yet. */
  remaining: number;
}
