// The element <bivalent-figure>, as the npm package declares it.

import type { Verdict } from "./wire.js";

export interface BivalentEvents {
  /** The figure is live. */
  ready: CustomEvent<null>;
  /** A verdict has turned at the playhead. */
  verdict: CustomEvent<Verdict>;
  /** The reader has changed the run. */
  change: CustomEvent<{ link: string }>;
  /** It could not be loaded, or has stopped. */
  error: CustomEvent<{ message: string }>;
}

export interface BivalentMethods {
  play(): Promise<void>;
  pause(): Promise<void>;
  /** Goes to a moment of the run. */
  seek(seconds: number): Promise<void>;
  /** Goes one event on, or back. */
  step(forward?: boolean): Promise<void>;
  /** The run as `src` would have it; with the playhead's moment if asked for. */
  link(moment?: boolean): string;
}

interface Listening {
  addEventListener<K extends keyof BivalentEvents>(
    type: K,
    listener: (event: BivalentEvents[K]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

export type BivalentFigure = Listening & BivalentMethods & HTMLElement;

declare global {
  interface HTMLElementTagNameMap {
    "bivalent-figure": BivalentFigure;
  }
}
