// The declarations of <bivalent-figure> for the npm package.

import type { Verdict } from "./wire.js";

export interface BivalentEvents {
  /** The figure is live. */
  ready: CustomEvent<null>;
  /** A verdict has changed at the current time. */
  verdict: CustomEvent<Verdict>;
  /** The reader has changed the run. `link` is its permalink. */
  change: CustomEvent<{ link: string }>;
  /** The reader has answered the question of a step. Steps count from 1. */
  answer: CustomEvent<{ step: number; question: string; answer: string; correct: boolean }>;
  /** The figure failed to load, has stopped, or has a mistake in its steps. */
  error: CustomEvent<{ message: string }>;
}

/** Each property reflects the attribute of the same name. Null means that the attribute is absent. */
export interface BivalentProperties {
  /** A link, or the full address of a run. */
  src: string | null;
  /** A second link to compare with. */
  against: string | null;
  /** With `against`, the nodes whose inputs are compared in a sketch of both runs, such as "B" or "B,C". */
  observer: string | null;
  /** With `observer`, the titles of the two runs, separated by "|". A backslash before a bar keeps it in the title. */
  titles: string | null;
  /** Shows only the picture, a pause button, the named controls and a link to the full diagram. */
  bare: boolean;
  /** Plays while the figure is in view, rests on the outcome, and starts again. */
  repeat: boolean;
  /** Names for nodes, clients and keys, such as "A:Oslo,B:Paris". */
  names: string | null;
  /** The language of the figure's own texts, such as "zh-Hans". The default is English, whatever the page's `lang` is. */
  language: string | null;
  /** The alt text of the picture with which the figure opens. The default describes that moment. */
  alt: string | null;
  theme: "light" | "dark" | "auto" | null;
  reveal: "interaction" | "auto" | null;
  /** A CSS selector for the elements of the page that are steps. */
  steps: string | null;
  /** Figures with the same clock show the same time. */
  clock: string | null;
  /** A link without a time opens at the moment that `bivalent render` draws, or at the start of its run. */
  moment: "poster" | "start" | null;
  /** Puts a link with its own script, the key `ev`, on top of the diagram's start. Any other link without `v` starts from there anyway. */
  opening: boolean;
  /** A control or a phrase stretches the script, or performs the scenario again. It is true by default, and false keeps the times. */
  perform: boolean;
  /** The id of the only view to show. */
  view: string | null;
  /** The ids of the verdicts to show, separated by commas, or "none". */
  verdicts: string | null;
  /** The keys of the parameters whose controls are shown, separated by commas, or "none". "latency", "loss" and "crashes" name those sliders in any diagram. */
  params: string | null;
  /** Narrower ranges for sliders, each with an optional step, such as "for:0s..8s/500ms,r:1..5". */
  ranges: string | null;
  /** The conditions that solve an exercise, such as "linearizable,r+w<=4". A run that meets them all gets a pass mark. */
  goal: string | null;
  /** The ids of the actions to show as buttons, separated by commas, or "none". */
  actions: string | null;
  transport: "full" | "play" | "none" | null;
  autoplay: boolean;
  controls: boolean;
  /** Leaves out the action buttons and the full playback controls, unless `actions` or `transport` selects them. */
  compact: boolean;
  /** After a change, the figure's own sentence takes the caption's place until Reset. */
  "live-caption": boolean;
  /** Leaves out the chart of many runs beside the controls. */
  "no-chart": boolean;
}

export interface BivalentMethods {
  /** The live figure, or null. Its members are internal, and may change in any release. */
  readonly figure: object | null;
  /** Loads the figure now. Resolves to null if it cannot load. */
  start(): Promise<object | null>;
  play(): Promise<void>;
  pause(): Promise<void>;
  /** Moves to a time in the run. */
  seek(seconds: number): Promise<void>;
  /** Moves one event forward or back. */
  step(forward?: boolean): Promise<void>;
  /** Returns the permalink of the current run, with the current time if `moment` is true. */
  link(moment?: boolean): string;
}

interface Listening {
  addEventListener<K extends keyof BivalentEvents>(
    type: K,
    listener: (event: BivalentEvents[K]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  removeEventListener<K extends keyof BivalentEvents>(
    type: K,
    listener: (event: BivalentEvents[K]) => void,
    options?: boolean | EventListenerOptions,
  ): void;
}

export type BivalentFigure = Listening & BivalentProperties & BivalentMethods & HTMLElement;

/** The element's own props in JSX. React 19 adds a listener for a prop such as `onready`. */
export type BivalentProps = Partial<BivalentProperties> & {
  [K in keyof BivalentEvents as `on${K}`]?: (event: BivalentEvents[K]) => void;
} & {
  ref?: ((element: BivalentFigure | null) => void) | { current: BivalentFigure | null } | null;
};

/** React's props for any HTML element. They are looked up, not imported, so React's types need not be installed. */
type HtmlProps<Elements> = "span" extends keyof Elements ? Omit<Elements["span" & keyof Elements], "ref"> : unknown;

/**
 * The JSX tag. `IntrinsicElements` inherits it, so that a project can replace it with its own declaration.
 *
 * TypeScript compares such a declaration with this one while `this` is still generic. It then accepts either
 * branch, and so any type. Everywhere else, `this` is known, and the tag has the props of the first branch.
 */
interface DefaultElements {
  "bivalent-figure": ([this] extends [object]
    ? { props: BivalentProps & HtmlProps<React.JSX.IntrinsicElements> }
    : { props: unknown })["props"];
}

declare global {
  interface HTMLElementTagNameMap {
    "bivalent-figure": BivalentFigure;
  }

  namespace React.JSX {
    interface IntrinsicElements extends DefaultElements {}
  }
}
