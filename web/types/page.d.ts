// What the page's scripts make of the declarations in wire.d.ts and module.d.ts.

import type { CycleOptions } from "../js/figure/cycle.js";
import type { SecondRun } from "../js/figure/figure.js";
import type { Language } from "../js/language/language.js";
import type { Attempt } from "./challenge";
import type { HistoryCheck } from "./check";
import type * as module from "./module";
import type * as wire from "./wire";

export type * from "./wire";
export type { Player } from "./module";

/** A part of a caption with one style. */
export type Span = { text: string; em?: boolean; strong?: boolean; code?: boolean; href?: string };

/** `feedback` has one text for each answer, which is empty if the answer has none. */
export type Question = Omit<wire.Question, "feedback"> & { feedback?: string[] };

/** `spans` is the caption with its emphasis and links. A plain caption has none. */
export type Step = Omit<wire.Step, "question" | "spans"> & { question?: Question; spans?: Span[] };

export type Example = Omit<wire.Example, "steps"> & { steps: Step[] };

/** An author's story. `verdicts` and `controls` are values of the element's attributes `verdicts` and `params`. */
export type Story = { title: string; steps: Step[]; verdicts?: string; controls?: string } & Partial<LanguageChoice>;

/** The messages of one language. `plurals` has the index of the form of each count below 200, and U+0000 separates the forms. */
export type Translation = { language: string; plurals: string; formula?: string; messages: Record<string, string> };

/** A language's tag, and an author's own messages, which take precedence over the site's. */
export type LanguageChoice = { language: string; translation?: Translation };

/** The options with which a figure opens. */
export type FigureOptions = {
  /** The class of the figure's module. It must be in the figure's language. */
  Player: (new (link: string, second?: SecondRun) => module.Player) & Pick<typeof module.Player, "successor_view" | "is_edited">;
  /** The name of that module. The default is the diagram's id. */
  module?: string;
  language?: Language;
  second?: SecondRun;
  /** The address of the site. */
  base: URL;
  /** True if the figure also owns the address bar and the keyboard. */
  page?: boolean;
  /** The element that receives the figure's events. */
  host?: HTMLElement;
  /** The element on which the theme is chosen. The default is the page. */
  themed?: HTMLElement;
  /** The first caption, if it is known before the other texts. */
  caption?: string;
  /** True to load the texts only when the reader first uses the figure. */
  deferTexts?: boolean;
  hasChart?: boolean;
  /** True if no control or phrase may stretch the script, perform the scenario or open another subject's example. */
  keepsTimes?: boolean;
  allowsReplay?: () => boolean;
  cycle?: CycleOptions;
};

/** A wasm module of the site; that of the workers has the classes that a job is of. */
export type Module = typeof module;

/** What a worker can be asked to do: one object of a class. */
export type Lab = {
  Animation: module.Animation;
  Attempt: Attempt;
  Compare: module.Compare;
  Compiler: module.Compiler;
  Databases: module.Databases;
  Exploring: module.Exploring;
  HistoryCheck: HistoryCheck;
  Player: module.Player;
  Shrink: module.Shrink;
  Sweep: module.Sweep;
  Whole: module.Whole;
};

/** The names of the methods of a class, their arguments, and what they answer. */
export type Methods<T> = { [M in keyof T]: T[M] extends (...args: any[]) => any ? M : never }[keyof T] & string;
export type Args<T, M extends keyof T> = T[M] extends (...args: infer A) => any ? A : never;
export type Answer<T, M extends keyof T> = T[M] extends (...args: any[]) => infer R ? R : never;

/** The result of reading the text of a paste box. */
export type Preview = {
  /** A summary of the values, a request for a choice, or the reason for a refusal. */
  message: string;
  is_error: boolean;
  /** Assumptions and skipped input. */
  notes: string[];
  /** The column names of the table to show. They may be absent. */
  head: string[];
  /** The rows of that table. The first cell names the row. */
  rows: string[][];
  /** The regions or columns that the user can choose from. */
  options: string[];
  /** The indices of the options that were used. */
  chosen: number[];
  /** True if the text does not state the unit of its numbers. */
  asks_unit: boolean;
  /** The link keys that apply the values, or none if nothing can be applied. */
  keys: [string, string][];
};
