import type * as wire from "./wire";

/* tslint:disable */
/* eslint-disable */

/**
 * A captioned animation at the size of a slide.
 */
export class Animation {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Paints a frame, with the fonts for the tag `language`.
     *
     * # Errors
     * Fails if there is no such frame, or if the browser has no `OffscreenCanvas`.
     */
    bitmap(index: number, dark: boolean, language: string): ImageBitmap;
    /**
     * Creates an animation without frames. By default, it has the frame rate of a GIF.
     */
    constructor(frame_ms?: number | null);
    /**
     * Animates a link's whole run. The first frame shows the time `poster`, or else a
     * representative time. Returns the duration of each frame in milliseconds.
     *
     * # Errors
     * Fails if the link names no known diagram.
     */
    run(link: string, poster?: number | null): Uint32Array;
    /**
     * Animates a story, given as JSON. Returns the duration of each frame in milliseconds.
     *
     * # Errors
     * Fails if the story is invalid.
     */
    story(json: string): Uint32Array;
}

/**
 * A comparison of two runs, which computes them incrementally.
 */
export class Compare {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the intermediate values between the links, if they differ in exactly one parameter.
     */
    between(): wire.Between | undefined;
    /**
     * Returns a table of the parameters, interventions, verdicts and metrics that differ.
     */
    differences(): wire.TextAlternative;
    /**
     * Opens two links.
     *
     * # Errors
     * Fails if a link names no known diagram, or if the links name different diagrams.
     */
    constructor(one: string, other: string);
    /**
     * Returns the first difference between the traces, if there is one.
     */
    parting(): wire.Parting | undefined;
    /**
     * Computes one more slice. Returns false once both runs are complete.
     */
    work(): boolean;
}

/**
 * The compiler of scenarios. It is a class, because a worker calls the methods of one object.
 */
export class Compiler {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Compiles a scenario, or returns its first error.
     */
    compile(text: string): wire.Compiled | wire.ScenarioError;
    /**
     * Creates a compiler.
     */
    constructor();
}

/**
 * Answers the questions about database products.
 */
export class Databases {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Runs a product's scenarios, and returns the answers or the reason why there are none.
     * `doubts` has the keys of a pasted text's doubts, as JSON.
     *
     * # Errors
     * Fails if `settings` is not a JSON object of strings, or `doubts` is not a list of strings.
     */
    answer(product: string, settings: string, doubts?: string | null): wire.DatabaseReport | wire.DatabaseError;
    /**
     * Reads the site's file `databases.json`.
     *
     * # Errors
     * Fails if the text is not a catalogue of products.
     */
    constructor(catalogue: string);
    /**
     * Reads a connection string or a configuration. `preferred` is the product that the page shows.
     */
    read(text: string, preferred: string): wire.DatabaseReading | wire.DatabaseError;
}

/**
 * An incremental search of a model's states, or an incremental count of its executions.
 */
export class Exploring {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Starts to explore a model and discards the previous one. `spec` has the command line's
     * syntax. Processes are named as in the diagram with the id `diagram`.
     *
     * # Errors
     * Fails if an argument is invalid. If one field is at fault, the error's property `field` is
     * its key, or `budget`.
     */
    begin(spec: string, budget: string, diagram: string): void;
    /**
     * Returns the models, as `bivalent explore --list --json` prints them.
     */
    models(): wire.ListedModel[];
    /**
     * Creates an explorer without a model.
     */
    constructor();
    /**
     * Renders the counterexample of the reported violation at index `at` as inline SVG.
     *
     * # Errors
     * Fails if there is no such violation.
     */
    picture(at: number): string;
    /**
     * Returns the results so far, as `bivalent explore --json` prints them. `seconds` is the
     * elapsed time to report.
     *
     * # Errors
     * Fails if no exploration has been started.
     */
    report(seconds: number): wire.Explored;
    /**
     * Expands `steps` more states, or checks that many executions. Returns the progress.
     *
     * # Errors
     * Fails if no exploration has been started.
     */
    work(steps: number): wire.Worked;
}

/**
 * A live figure and its most recently drawn scene.
 */
export class Player {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the narration that plays the shown view from `from` to `to` within `ms` milliseconds.
     */
    abridged_narration(from: number, to: number, ms: number): wire.Narration;
    /**
     * Applies an action, given its kind and its code. Returns a warning if there is one.
     */
    act(kind: string, code: string): wire.Issue | undefined;
    /**
     * Stores the values of a sampled run, with NaN for a missing value.
     */
    add_sampled_run(link: string, seed: number, values: Float64Array | number[]): void;
    /**
     * Describes the picture at the playhead, optionally with the result.
     */
    alt_text(with_result: boolean): string;
    /**
     * Lays out the chart below the sliders in the given size, as far as its runs are computed.
     */
    chart(width: number, height: number): wire.ChartView | undefined;
    /**
     * Adds the status of the link's scenario to the report. See [`Figure::check_scenario`].
     */
    check_scenario(): void;
    /**
     * Chooses the sliders that can have the curve.
     */
    choose_curves(ids: string[]): void;
    /**
     * Returns a moment, from the playhead on, at which the computed run has completed a task.
     */
    completion(task: string): number | undefined;
    /**
     * Returns the time up to which the run is computed.
     */
    computed(): number;
    /**
     * Returns one caption for the computed run up to a time, and one for the second run of a pair.
     */
    conclusions(at: number): string[];
    /**
     * Returns the time at which the effect of an action at `from` is visible, according to the
     * narration that was last returned.
     */
    consequence(from: number): number;
    /**
     * Returns the pace at which a repeating figure plays the present view of its computed run.
     */
    cycle(): wire.Narration;
    /**
     * Returns a full description of a target.
     */
    describe(target: string): string | undefined;
    /**
     * Returns the action for a pointer trail, given as alternating x and y coordinates.
     */
    drawn(trail: Float32Array | number[]): wire.Action | undefined;
    /**
     * Returns the end time of the run.
     */
    end(): number;
    /**
     * Selects the slider whose curve the small chart and the view "Many runs" show.
     */
    enlarge_curve(id: string): void;
    /**
     * Returns the id of the slider whose curve the view "Many runs" shows.
     */
    enlarged_curve(): string | undefined;
    /**
     * Returns the time at which playback from the beginning starts, after any preparation.
     */
    episode_start(): number;
    /**
     * Returns the number of events computed so far.
     */
    events(): number;
    /**
     * Returns the id of the example from which the opened link has started.
     */
    example(): string | undefined;
    /**
     * Returns the results of the finished fault test.
     */
    fault_report(): wire.FaultReport;
    /**
     * Returns true if a link can hold all of the figure's settings.
     */
    fits_in_link(): boolean;
    /**
     * Removes the intervention at `index`.
     */
    forget(index: number): void;
    /**
     * Sets the size in CSS pixels, the device pixel ratio and the index of the view.
     */
    frame(width: number, height: number, ratio: number, view: number): void;
    /**
     * Sets the distance by which the picture trails the playhead and the last change of settings.
     */
    glide(steps: number, change: number): void;
    /**
     * Returns true once the run is computed, so that it has a fingerprint.
     */
    has_fingerprint(): boolean;
    /**
     * Returns true if the link or its example names a playhead time.
     */
    has_moment(): boolean;
    /**
     * Computes the rest of the run and returns its hash as 16 hexadecimal digits.
     */
    hash(): string;
    /**
     * Returns the hit region at a point of the last drawn picture. Touch has a larger tolerance.
     */
    hit(x: number, y: number, touch: boolean): wire.Hit | undefined;
    /**
     * Returns the focusable hit regions of the last drawn picture, or `undefined` if they have not
     * changed.
     */
    hits(): wire.Hit[] | undefined;
    /**
     * Returns the run's interventions in time order.
     */
    interventions(): wire.Intervened[];
    /**
     * Returns true if a link has a scenario, and its checksum shows an edit.
     */
    static is_edited(link: string): boolean;
    /**
     * Returns true if the last drawn picture lacks a result that is still being computed.
     */
    is_provisional(): boolean;
    /**
     * Returns the warnings about invalid link values and about limits that the run has hit.
     */
    issues(): wire.Issue[];
    /**
     * Makes all later changes of settings keep the times of the interventions.
     */
    keep_times(): void;
    /**
     * Returns the warnings for the author of the labels, about this frame and about a phone.
     */
    label_warnings(): string[];
    /**
     * Highlights targets and their related targets. `sign:ID` selects everything drawn with that
     * legend symbol. Highlighting a chart series dims the other series.
     */
    light(targets: string[]): void;
    /**
     * Returns the full link to this run. With `with_moment`, it includes the playhead time.
     */
    link(with_moment: boolean): string;
    /**
     * Returns the actions available on a target, or on the whole figure (`""`).
     */
    menu(target: string): wire.Choice[];
    /**
     * Returns the narration of the computed part, or `undefined` if it has not changed.
     */
    narration(): wire.Narration | undefined;
    /**
     * Returns the height that a view needs at a width, if it is the sketch or the sequence.
     */
    needed_height(view: number, width: number): number | undefined;
    /**
     * Opens a link.
     *
     * # Errors
     * Fails if this module does not contain the diagram, or if the link is of a later release.
     */
    constructor(link: string);
    /**
     * Returns the time of the playhead.
     */
    now(): number;
    /**
     * Returns every hit region of the last drawn picture, including those that are not focusable.
     */
    objects(): wire.Hit[];
    /**
     * Decides whether the panes outside the default picture get tabs, as on a page.
     */
    offer_other_panes(offers_others: boolean): void;
    /**
     * Returns the ids of the views that the menu "Inspect" offers for the present run.
     */
    offered_views(): string[];
    /**
     * Opens the tab that has the pane with this id.
     */
    open_pane(id: string): void;
    /**
     * Opens the tab of the picture that draws most of the targets.
     */
    open_pane_with(targets: string[]): void;
    /**
     * Returns the opened link after it was resolved. See [`figure::Figure::opened`].
     */
    opened(): string;
    /**
     * Draws the run at the playhead.
     */
    paint(context: CanvasRenderingContext2D, dark: boolean): void;
    /**
     * Draws a frame of a playback, and paints only the areas that have changed since the last
     * call. After a call of `frame` or `paint`, it paints the whole picture.
     */
    paint_changes(context: CanvasRenderingContext2D, dark: boolean): void;
    /**
     * Adds a second run to the sketch. See [`figure::Figure::pair_with`] and [`figure::second_link`].
     *
     * # Errors
     * Fails if this module does not contain the second run's diagram.
     */
    pair_with(against: string, observers: string, titles: string): void;
    /**
     * Returns the panes among which an author can choose.
     */
    pane_choices(): wire.PaneChoice[];
    /**
     * Returns the tabs of the main picture, whichever view is open. A single tab is left out.
     */
    pane_tabs(): wire.PaneTab[];
    /**
     * Returns the link of the second run of a pair.
     */
    partner_link(): string | undefined;
    /**
     * Returns the settings that the second run of a pair keeps after each change, as a query.
     */
    partner_overrides(): string | undefined;
    /**
     * Returns the link to share. It carries the run's fingerprint once the run is computed.
     */
    permalink(with_moment: boolean): string;
    /**
     * Returns true if the link asks for playback to start at once.
     */
    plays(): boolean;
    /**
     * Applies an action, given its kind and its code. An unknown kind has no reaction.
     */
    react_to_action(kind: string, code: string, state: wire.PlaybackState): wire.Reaction | undefined;
    /**
     * Sets a parameter for one of the figure's own controls, which keeps the scene.
     */
    react_to_control(id: string, text: string, state: wire.PlaybackState): wire.Reaction;
    /**
     * Applies the settings of a phrase in an author's prose.
     */
    react_to_phrase(query: string, state: wire.PlaybackState): wire.Reaction;
    /**
     * Sets a parameter. The interventions keep their times, unless the run has a scenario.
     */
    react_to_setting(id: string, text: string, state: wire.PlaybackState): wire.Reaction;
    /**
     * Returns the plain answer to "Why?" about the result at the playhead, if there is one.
     */
    reason(): wire.Reason | undefined;
    /**
     * Returns the time from which a replay of the computed run leads to the time `result`.
     */
    replay_start(result: number): number;
    /**
     * Returns the report at the playhead, or `undefined` if it has not changed.
     */
    report(): wire.Report | undefined;
    /**
     * Returns a good time at which to show the computed run while it is paused.
     */
    representative_time(): number;
    /**
     * Returns a target with the id in place of an author's name: `n:c2` for `n:Bob`.
     */
    resolved_target(target: string): string;
    /**
     * Runs work items in a worker. Pass the results to [`Player::share`] on the page's player for
     * the same link.
     */
    run_units(units: Uint32Array | number[]): Float32Array;
    /**
     * Draws a sample of the legend symbol at `index`.
     */
    sample(context: CanvasRenderingContext2D, index: number, ratio: number, dark: boolean): void;
    /**
     * Computes sampled runs of this diagram, usually in a worker. Each link has one seed.
     */
    sample_runs(links: string[], seeds: Uint32Array | number[]): wire.SampledRun[];
    /**
     * Returns the event log lines since the previous call, oldest first. After a forward step, the
     * lines also cover routine events.
     */
    say(): wire.FeedLine[];
    /**
     * Returns the static description of the diagram.
     */
    schema(): wire.Schema;
    /**
     * Moves the playhead.
     */
    seek(to: number): void;
    /**
     * Returns the time at which the sequence is complete, if the run has one.
     */
    sequence_end(): number | undefined;
    /**
     * Sets a parameter and recomputes the run. Returns a warning if there is one.
     */
    set(id: string, text: string): wire.Issue | undefined;
    /**
     * Names the parameters that have a control, or else selects the diagram's usual ones. See
     * [`figure::Figure::set_controls`].
     */
    set_controls(ids?: string[] | null): void;
    /**
     * Decides whether the panes that do not fit get tabs. By default, the picture is scaled down.
     */
    set_pane_tabs(has_tabs: boolean): void;
    /**
     * Chooses the panes, from a value of the link key `panes`. Returns the problem with it, if any.
     */
    set_panes(ids: string): wire.Issue | undefined;
    /**
     * Replaces the settings that the second run of a pair keeps after each change.
     */
    set_partner_overrides(query: string): void;
    /**
     * Chooses whether later pictures are for print, and so have no words of the interface.
     */
    set_print(print: boolean): void;
    /**
     * Stores the results of work items from workers, and returns up to `count` pending items.
     */
    share(results: Float32Array | number[], count: number): Uint32Array;
    /**
     * Returns the link to this run for people to keep. It names the start if that is shorter.
     */
    short_link(with_moment: boolean): string;
    /**
     * Returns the indices of the legend symbols that appear in the last drawn picture.
     */
    signs(): Uint32Array;
    /**
     * Returns the reason why the run has no sketch, or why a pair cannot be compared.
     */
    sketch_error(): string | undefined;
    /**
     * Returns the smallest height at which the present view shows all its panes, if it has panes.
     */
    stacked_height(width: number): number | undefined;
    /**
     * Starts to test which faults cause the result at the playhead. Returns false if there is
     * nothing to test.
     */
    start_fault_test(): boolean;
    /**
     * Moves the playhead by one event.
     */
    step(forward: boolean): void;
    /**
     * Returns the link to open in place of a change, if that change picks another subject.
     */
    subject_link(query: string): string | undefined;
    /**
     * Returns the index of the view that a retired id opens, or nothing for any other id.
     */
    static successor_view(diagram: string, id: string): number | undefined;
    /**
     * Takes up to `count` of the runs that the curves still need.
     */
    take_pending_runs(count: number): wire.SampledRun[];
    /**
     * Returns every item that can be highlighted in the picture at the playhead, with repetitions.
     */
    targets(): string[];
    /**
     * Returns the content of the picture as a table.
     */
    text_alternative(): wire.TextAlternative;
    /**
     * Returns the area of each event time in the last drawn sequence, in order.
     */
    time_bands(): [at: number, x: number, y: number, w: number, h: number][];
    /**
     * Returns the value of one parameter in link syntax.
     */
    value(id: string): string | undefined;
    /**
     * Returns the colours of a value's fill and of its text, if a view is the sketch or the
     * sequence and fills that value with another colour than blue.
     */
    value_colors(view: number, value: string): string[];
    /**
     * Returns the values of all parameters, in the schema's order.
     */
    values(): wire.Value[];
    /**
     * Returns the time to which one step leads in a sketch or a sequence, if there is one.
     */
    visible_step(view: number, from: number, forward: boolean): number | undefined;
    /**
     * Computes about `events` more events, then auxiliary runs. Returns true while work remains.
     */
    work(events: number): boolean;
    /**
     * Does one short slice of the fault test. Returns true while work remains.
     */
    work_on_fault_test(): boolean;
    /**
     * Computes about `events` more events, without auxiliary runs. Returns true while the run
     * itself has work left.
     */
    work_on_run(events: number): boolean;
    /**
     * Sets the visible time span, as a multiple of the default span.
     */
    zoom(zoom: number): void;
}

/**
 * An incremental search for a minimal counterexample.
 */
export class Shrink {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the link to the smallest counterexample so far.
     */
    link(): string;
    /**
     * Starts from a link's run and the id of a violated verdict.
     *
     * # Errors
     * Fails if the link names no known diagram, or if the verdict is not violated.
     */
    constructor(link: string, verdict: string);
    /**
     * Returns a text that compares the smallest counterexample with the original run.
     */
    says(): string;
    /**
     * Tries reductions for about `milliseconds`. Returns false if none is left.
     */
    work(milliseconds: number): boolean;
}

/**
 * The plan of a sweep and its outcomes so far.
 */
export class Sweep {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the command line that runs this sweep.
     *
     * # Errors
     * Fails if there is no plan.
     */
    command(worst: string): string;
    /**
     * Returns the result, as `bivalent sweep --csv` prints it.
     *
     * # Errors
     * Fails in the same cases as [`Sweep::rows`].
     */
    csv(worst: string): string;
    /**
     * Returns the number of stored runs that a limit stopped before their end.
     */
    incomplete(): number;
    /**
     * Creates a sweep without a plan.
     */
    constructor();
    /**
     * Returns the parameters that can be varied, each with suggested values. Parameters that do
     * not apply to the link's run are omitted. The parameter of the diagram's first chart comes
     * first.
     *
     * # Errors
     * Fails if the link names no known diagram.
     */
    parameters(link: string): wire.Offer[];
    /**
     * Renders the same plot as a standalone SVG file, in the light or dark theme.
     *
     * # Errors
     * Fails in the same cases as [`Sweep::plot`].
     */
    picture(quantity: string, worst: string, width: number, dark: boolean): string;
    /**
     * Plans a sweep and discards earlier outcomes. Every combination of the values in `vary` runs
     * with `seeds` seeds, from 0. `vary` has the syntax of `bivalent sweep --vary`.
     *
     * # Errors
     * Fails if the sweep is invalid. If one field is at fault, the error's property `field` is
     * its parameter id, or `seeds`.
     */
    plan(link: string, seeds: string, vary: string[]): wire.Planned;
    /**
     * Plots a metric's mean, or the share of runs in which a verdict holds, as inline SVG.
     *
     * # Errors
     * Fails in the same cases as [`Sweep::rows`], or if `quantity` cannot be plotted.
     */
    plot(quantity: string, worst: string, width: number): string;
    /**
     * Returns the result, as `bivalent sweep --json` prints it. `worst` has the syntax of
     * `--worst`.
     *
     * # Errors
     * Fails if there is no plan, or if `worst` is invalid for these runs.
     */
    rows(worst: string): wire.Swept;
    /**
     * Computes `count` runs, starting at position `from` of the execution order. For each run, the
     * result holds its index, a flag for reaching its end, its values (NaN if nothing was
     * measured) and its verdict codes.
     *
     * # Errors
     * Fails if there is no plan.
     */
    run(from: number, count: number): Float64Array;
    /**
     * Stores outcomes that [`Sweep::run`] returned for the same plan.
     *
     * # Errors
     * Fails if there is no plan, or if the outcomes do not fit the plan.
     */
    take(runs: Float64Array | number[]): void;
}

/**
 * A link's run, computed to its end for export.
 */
export class Whole {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Paints the composed picture with `scale` pixels per CSS pixel. It paints the scene, because
     * a page's content security policy may forbid loading the SVG as an image. The tag `language`
     * selects the fonts.
     *
     * # Errors
     * Fails if the browser has no `OffscreenCanvas`.
     */
    bitmap(dark: boolean, scale: number, language: string): ImageBitmap;
    /**
     * Renders a link as a QR code in SVG.
     *
     * # Errors
     * Fails if the link is too long for a QR code.
     */
    code(link: string): string;
    /**
     * Sets up the picture for print, in the link's view and at the link's time. `from` is the start
     * of its time axis in seconds. Returns a note if the view cannot start there, or if a
     * sequence is too long to be shown whole.
     *
     * # Errors
     * Fails if `from` is given and is not before the link's time, or the view has no time axis.
     */
    compose(legend: boolean, link: boolean, from?: number | null): string | undefined;
    /**
     * Exports the client history as `edn`, `json` or `csv`.
     *
     * # Errors
     * Fails if the format is unknown, or if the browser cannot allocate the file.
     */
    history(form: string): Blob;
    /**
     * Opens a link. [`Whole::work`] then computes its run.
     *
     * # Errors
     * Fails if the link names no known diagram.
     */
    constructor(link: string);
    /**
     * Renders the poster of a bare figure that shows the link's sketch or sequence. It is a
     * standalone SVG file of this width, which follows the reader's theme. `control` is the id of
     * the figure's control, or is empty.
     */
    poster(width: number, control: string): string;
    /**
     * Renders the composed picture as a standalone SVG file.
     */
    svg(dark: boolean): string;
    /**
     * Exports the trace as `text`, `json` or `shiviz`.
     *
     * # Errors
     * Fails if the format is unknown, or if the browser cannot allocate the file.
     */
    trace(form: string): Blob;
    /**
     * Returns the causal past for a target and a time, such as `o:3@1.5`.
     *
     * # Errors
     * Fails if the query is malformed, or if its target has no event up to that time.
     */
    why(question: string): wire.Past;
    /**
     * Computes one more slice and returns the progress, from 0 to 1. Only a finished run gives 1.
     */
    work(): number;
}

/**
 * Returns true if a line of a scenario is a whole statement.
 */
export function is_statement(line: string): boolean;

/**
 * Reads the records of a catalogue, and returns its number, which is at least 1.
 */
export function load_catalogue(records: string): number;

/**
 * Returns the hash of a link's run as 16 hexadecimal digits. Native builds give the same hash.
 *
 * # Errors
 * Fails if this module does not contain the diagram.
 */
export function run_hash(link: string): string;

/**
 * Returns the id of the diagram that a scenario needs, which another module may have.
 */
export function scenario_diagram(text: string): string | undefined;

/**
 * Returns the words that an editor completes in a scenario, which may be unfinished.
 */
export function scenario_vocabulary(text: string): wire.Vocabulary;

/**
 * Returns the whole link of a second run. `against` may list only the keys that differ.
 *
 * # Errors
 * Fails if this module does not contain the first run's diagram.
 */
export function second_link(first: string, against: string): string;

/**
 * Translates all later texts with the catalogue of this number. The number 0 selects English.
 */
export function select_catalogue(number: number): void;

/**
 * Words all later hints for a touch screen, or for a mouse.
 */
export function set_touch(is_touch: boolean): void;

/**
 * Returns a text that an earlier release has stored, with `v=1` in its first line.
 */
export function stored_scenario_text(text: string): string;

/**
 * Returns the link that the option `opening` shows. See [`figure::Entry::on_start`].
 *
 * # Errors
 * Fails if this module does not contain the diagram.
 */
export function with_opening(text: string): string;

/**
 * Returns a compiled link that also carries its scenario's text, unless it would be too long.
 */
export function with_scenario_text(link: string, text: string): string | undefined;

export default function init(): Promise<unknown>;
