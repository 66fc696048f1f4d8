// Made from the Rust types by `cargo xtask regenerate records`.

/**
 * The index of a site's contents: `catalogue.json`.
 */
export type Catalogue = {
/**
 * The diagrams, in the order of their numbers.
 */
figures: Array<Listed>,
/**
 * The size of each module and its script in bytes after `gzip -9`, by module name.
 */
weights: Record<string, number>,
/**
 * The static images of the examples, by link.
 */
stills: Record<string, string>,
/**
 * The version of the release.
 */
version: string,
/**
 * The folder of this release's immutable copy, such as `v/0.2.0/`, if the site has one.
 */
pinned: string | null, };

/**
 * The summary of a diagram in a gallery.
 */
export type Listed = {
/**
 * The diagram's id.
 */
id: string,
/**
 * The diagram's number.
 */
number: number,
/**
 * The title.
 */
title: string,
/**
 * A one-line summary that appears under the title.
 */
purpose: string, };

/**
 * The description of a diagram from which a page builds its controls.
 */
export type Schema = { id: string, number: number, title: string,
/**
 * The ids of the parameters whose controls are always visible, in order.
 */
controls: Array<string>,
/**
 * The number of leading `controls` that an embedded figure shows by default.
 */
choices: number,
/**
 * The keys that each slider name, such as `latency`, stands for in `params` and `ranges`.
 */
slider_names: Record<string, string[]>, specs: Array<Parameter>,
/**
 * The name of one playhead step. It is absent if the playhead counts virtual time.
 */
clock?: string,
/**
 * The parameter and its value with which the playhead counts virtual time instead.
 */
timed_when?: [string, string],
/**
 * Usage instructions for the picture.
 */
hint: string,
/**
 * The drag gesture the picture supports.
 */
gesture?: Gesture, views: Array<View>,
/**
 * The id and the built-in text of each label that the key `names` can replace.
 */
labels: Array<[string, string]>,
/**
 * The views that the menu "Inspect" can have, in order.
 */
offers: Array<ViewOffer>,
/**
 * True if the sliders have curves. The last view is then "Many runs".
 */
curves: boolean,
/**
 * The id of the slider that the chart below the controls shows at first, if there is a chart.
 */
charted: string | null,
/**
 * True if the diagram's page shows that chart unasked, as an embedded figure does.
 */
page_has_chart: boolean,
/**
 * The ids of the controls that the main picture draws too.
 */
pictured: Array<string>,
/**
 * True if runs have a client history.
 */
history: boolean,
/**
 * Models that can be explored, by name.
 */
models: Array<string>,
/**
 * The kind of data that a user can paste, if the diagram has a paste box.
 */
samples?: PasteBox, };

/**
 * A common misconception and its correction.
 */
export type Erratum = {
/**
 * The mistaken claim.
 */
said: string,
/**
 * The correct statement.
 */
right: string,
/**
 * The source of the correction.
 */
source: string, };

/**
 * A glossary entry.
 */
export type Term = {
/**
 * The term as the glossary lists it.
 */
name: string,
/**
 * Other forms of the term that appear in texts, in lower case.
 */
forms: Array<string>,
/**
 * The definition.
 */
meaning: string,
/**
 * The source of the definition.
 */
source: string, };

/**
 * The description of a parameter from which a page builds its control.
 */
export type Parameter = { id: string, label: string, kind: KindName, unit: string,
/**
 * True if the control adds the unit to its label. Other controls show it with their value, or
 * have a label that names it.
 */
shows_unit: boolean,
/**
 * True if the value is displayed as a factor, such as "4×", while a link has the percentage.
 */
factor: boolean,
/**
 * The default value in link syntax.
 */
default: string, min: number, max: number, step: number, scale: Scale,
/**
 * The largest value of an author's range for the slider, if it is above `max`.
 */
range_max?: number,
/**
 * The heading of the parameter's group.
 */
group: string,
/**
 * The condition for showing the control: a parameter's id and its value in link syntax.
 */
when?: [string, string],
/**
 * The alternatives to that condition.
 */
or_when?: Array<[string, string]>,
/**
 * The condition that hides the control in any case.
 */
unless?: [string, string],
/**
 * True if the control belongs under "Advanced settings".
 */
advanced: boolean, options?: Array<Opt>,
/**
 * The values of each button, if the diagram's page offers only some options.
 */
buttons?: Array<string>, };

/**
 * The name of a parameter's [`Kind`].
 */
export type KindName = "count" | "duration" | "share" | "rate" | "switch" | "choice" | "seed";

/**
 * The mapping from a control's position to values.
 */
export type Scale = "linear" | "log";

/**
 * One option of a choice.
 */
export type Opt = {
/**
 * The value in a link, which never changes.
 */
id: string,
/**
 * The display name.
 */
label: string, };

/**
 * The texts of a diagram that its WebAssembly module leaves out.
 */
export type Texts = {
/**
 * The examples, with their captions and questions.
 */
examples: Array<Example>,
/**
 * The name of the file with a run's precomputed results, by link.
 */
precomputed: Record<string, string>,
/**
 * The kinds of target whose causal past a reader can ask for, besides verdicts.
 */
causal: Array<string>,
/**
 * An open question for the reader.
 */
prompt: string,
/**
 * The first change that the line "Try" offers.
 */
invitation?: Invitation,
/**
 * The id and the name of each legend symbol.
 */
legend: Array<[string, string]>, tasks: Array<Task>, errata: Array<Erratum>,
/**
 * The diagram's simplifications, one sentence each.
 */
simplified: Array<string>,
/**
 * The definitions of the metrics and verdicts, by id.
 */
measures: Record<string, string>,
/**
 * The help texts of the parameters, by id.
 */
helps: Record<string, string>,
/**
 * The link key that the page's search field sets, if the page has one.
 */
search?: string, };

/**
 * A change that the line "Try" offers, with the object of the picture that gets a ring.
 */
export type Invitation = {
/**
 * The object's target, or its first fields to accept any object of that kind.
 */
target: string,
/**
 * A verb and its object, such as "Heal the partition".
 */
text: string,
/**
 * The change that the button makes: an intervention with its time, such as `xA@0.9`, or settings,
 * such as `mode=cp`. Without one, the button does what a click on its object does.
 */
does: string, };

/**
 * An exercise for the reader. The diagram's Rust code decides when a run completes it.
 */
export type Task = {
/**
 * The id under which the diagram reports the task.
 */
id: string,
/**
 * The goal.
 */
goal: string,
/**
 * Two hints: a small nudge, then the solution in words.
 */
hints: [string, string],
/**
 * The link to the scene in which the task starts. It may name a moment and a view.
 */
start: string,
/**
 * The ids of the parameters whose controls are shown during the task.
 */
controls: Array<string>,
/**
 * The sentences that tell the reader what they have achieved, and why it works.
 */
success: string, };

/**
 * An example in the form that a page uses.
 */
export type Example = {
/**
 * The example's id.
 */
id: string,
/**
 * The text of the example's button.
 */
title: string,
/**
 * The opening moment, followed by the guided steps. Each link is written as the figure writes
 * it, so that a page can compare links as strings.
 */
steps: Array<Step>, };

/**
 * One moment of one run, with its caption.
 */
export type Step = {
/**
 * The link to the run. In a file, a step without a link continues the previous run.
 */
link: string,
/**
 * The moment in the run.
 */
at: number,
/**
 * The id of the view. The default is the main picture.
 */
view?: string,
/**
 * The step's name in the row of a guide's steps, in one to three words.
 */
title?: string,
/**
 * The time from which a guide plays the step. The default is the moment of the previous step
 * if that is earlier in the same run, and otherwise the start of the episode.
 */
from?: number,
/**
 * The id of the one parameter whose control a guide shows during the step.
 */
control?: string,
/**
 * A change that a guide offers below the caption once the step has played.
 */
invitation?: Invitation,
/**
 * The items to highlight: targets in the picture (`n:A`, `o:3`, `sign:cut`), `result`, or a
 * visible control (`control:ID`).
 */
highlight: Array<string>,
/**
 * The caption.
 */
caption: string,
/**
 * The author's alt text of the picture. The default describes the run at this moment.
 */
alt?: string,
/**
 * A prediction for the reader to make. The next step reveals the answer.
 */
question?: Question, };

/**
 * A multiple-choice question about the outcome of a run.
 */
export type Question = {
/**
 * The question.
 */
text: string,
/**
 * The answers that the reader can choose from.
 */
answers: Array<string>,
/**
 * The correct answer, which must be one of `answers`.
 */
correct: string, };

/**
 * The main result of a run at the playhead: a short verdict and one sentence with a number.
 */
export type Headline = {
/**
 * The kind of result.
 */
tone: Tone,
/**
 * A short verdict, such as "Not linearizable".
 */
title: string,
/**
 * The title in plain words, such as "A read was stale", if `title` is a technical term.
 */
plain?: string,
/**
 * The technical term, such as "PC/EC", if `title` is in plain words.
 */
term?: string,
/**
 * One sentence that supports the verdict, with its full stop.
 */
sentence: string,
/**
 * The id of the verdict that explains the result in full, if there is one.
 */
verdict?: string, };

/**
 * The kind of a [`Headline`], which selects its symbol and colour.
 */
export type Tone = "holds" | "violated" | "waiting" | "measured";

/**
 * The narration of the computed part of a run.
 */
export type Narration = {
/**
 * The cues, in strictly increasing order of time.
 */
cues: Array<Cue>,
/**
 * Times in the run, each with the milliseconds after which automatic playback reaches it.
 * Both increase strictly, and the speed is constant between two entries.
 */
pace: [number, number][], };

/**
 * One sentence of a narration.
 */
export type Cue = {
/**
 * The kind of event.
 */
kind: string,
/**
 * The time from which the sentence is true.
 */
at: number,
/**
 * The end of the events that the sentence describes, such as the arrival of its messages.
 */
until: number,
/**
 * One or two short sentences in the present tense.
 */
text: string,
/**
 * The name of the moment on the playback bar, such as "read refused". Most cues have none.
 */
name: string,
/**
 * True if the cue ends a chain of events, so that playback after an action can pause here.
 */
is_outcome: boolean,
/**
 * True if playback at the automatic speed has no time for the sentence. A paused figure shows it.
 */
is_skipped: boolean, };

/**
 * The plain answer to "Why?" about a figure's result.
 */
export type Reason = { text: string,
/**
 * The targets to highlight.
 */
targets: Array<string>, };

/**
 * The faults that cause a result. The field names are a stable format.
 */
export type FaultReport = {
/**
 * The removals that change the result.
 */
removals: Array<Removal>,
/**
 * The faults that each give the result alone, if no single removal changes it.
 */
sufficient: Array<SufficientFault>,
/**
 * The number of faults that were not tested.
 */
untested: number,
/**
 * Sentences about the test itself: its limits, or an unclear effect.
 */
notes: Array<string>, };

/**
 * A run without a fault, whose result differs.
 */
export type Removal = {
/**
 * The kind of the removed fault, such as `disk-loss`, or `all`.
 */
fault: string,
/**
 * The removal and its result, for the reader.
 */
text: string,
/**
 * The link to the run, at a time that shows its result.
 */
link: string,
/**
 * The number of sampled seeds that give the original result with the fault.
 */
seeds_with: number,
/**
 * The number of sampled seeds that give the original result without the fault.
 */
seeds_without: number, };

/**
 * A run with only one fault, which gives the result that a run without faults lacks.
 */
export type SufficientFault = {
/**
 * The kind of the fault, such as `partition`.
 */
fault: string,
/**
 * The fault and its result, for the reader.
 */
text: string,
/**
 * The link to the run, at a time that shows its result.
 */
link: string, };

/**
 * The reason why a setting has changed the lesson of a run.
 */
export type Explanation = {
/**
 * One or two sentences that name the cause, with the run's numbers.
 */
cause: string,
/**
 * The change of settings that removes the cause, if there is one.
 */
cure?: Cure, };

/**
 * A change of settings that the result offers to the reader.
 */
export type Cure = {
/**
 * The text of the button, such as "Raise the election timeout".
 */
label: string,
/**
 * The id of each parameter, with its new value in link syntax.
 */
settings: Array<[string, string]>, };

/**
 * The party that directs the playhead. If several apply, the last of this list directs it.
 */
export type Director = "reader" | "author" | "task" | "cycle";

/**
 * A pane as the Share dialog offers it.
 */
export type PaneChoice = {
/**
 * The pane's id.
 */
id: string,
/**
 * The pane's name.
 */
label: string,
/**
 * True if the picture has the pane.
 */
is_chosen: boolean,
/**
 * The words of the option `params` whose controls are known to change the pane.
 */
controls: Array<string>,
/**
 * False if the pane needs no Play button.
 */
moves: boolean, };

/**
 * The panes that a figure shows together, while it has others behind tabs.
 */
export type PaneTab = {
/**
 * The name on the tab.
 */
label: string,
/**
 * The ids of its panes.
 */
panes: Array<string>,
/**
 * False if the tab is a page's offer of panes that are not part of its picture.
 */
is_in_picture: boolean,
/**
 * True if the tab is open until another is chosen.
 */
is_initial: boolean,
/**
 * True if the figure shows this tab.
 */
is_open: boolean, };

/**
 * The state of a page's playback just before a change.
 */
export type PlaybackState = {
/**
 * The time that the page shows or is seeking.
 */
moment: number,
/**
 * Like `moment`, but a run that ends too early does not lower it.
 */
intended_moment: number,
/**
 * True while the figure plays.
 */
is_playing: boolean,
/**
 * True if the moment is a preview, such as an example's opening.
 */
is_preview: boolean,
/**
 * True if the picture does not depend on the playhead.
 */
is_timeless: boolean,
/**
 * The party that directs the playhead.
 */
director: Director,
/**
 * True if the reader prefers reduced motion.
 */
reduces_motion: boolean,
/**
 * True if the change belongs to the same gesture as the previous one, such as a slider's drag.
 */
continues_gesture: boolean, };

/**
 * The playhead and the playback after a change.
 */
export type Reaction = {
/**
 * The problem with the change, if there is one.
 */
warning?: Issue,
/**
 * True if an action was not possible. Only the warning then applies.
 */
is_refused: boolean,
/**
 * The time at which the page continues in the changed run.
 */
moment: number,
/**
 * True if the picture glides from the earlier settings to the new ones.
 */
glides: boolean,
/**
 * True if the page shows that moment and its caption at once, before it obeys the command.
 */
shows_at_once: boolean,
/**
 * The playback that follows.
 */
command: PlaybackCommand, };

/**
 * An instruction to a page's playback. With reduced motion, no command starts to play.
 */
export type PlaybackCommand = { "kind": "keep" } | { "kind": "show", "time": number } | { "kind": "seek", "time": number } | { "kind": "play" } | { "kind": "replay", "time": number } | { "kind": "play-to-consequence" } | { "kind": "play-to-representative-time" } | { "kind": "continue-cycle" } | { "kind": "restart-cycle" } | { "kind": "offer-replay" } | { "kind": "replay-to-result" };

/**
 * The comparison of a scenario's run under a reader's settings with its author's outcome.
 */
export type ScenarioStatus = {
/**
 * Sentences about what happened instead, or nothing if the author's outcome holds.
 */
deviation: string | null,
/**
 * True if the author's own settings give a deviation too.
 */
failsAsWritten: boolean, };

/**
 * The chart of one slider.
 */
export type ChartView = {
/**
 * The id of the slider's parameter.
 */
slider: string,
/**
 * The title.
 */
title: string,
/**
 * The sentence under the chart.
 */
note: string,
/**
 * The chart as text. It is empty until the curve is final.
 */
gist: string,
/**
 * The progress of the curve.
 */
progress: Progress,
/**
 * The SVG path of the plot's frame and its ticks.
 */
frame: string,
/**
 * The x of the plot's left side.
 */
left: number,
/**
 * The width of the plot.
 */
width: number,
/**
 * The height of the plot.
 */
height: number,
/**
 * The x of the slider's present value.
 */
marker: number,
/**
 * The positions of the plot's two sides on the slider's track, from 0 to 1.
 */
span: [number, number],
/**
 * The bands or lines.
 */
series: Array<Layer>,
/**
 * The labels of the bands or lines, and of the axes.
 */
labels: Array<Label>, };

/**
 * A text in the chart.
 */
export type Label = {
/**
 * The text, such as "stale: 12 %".
 */
text: string,
/**
 * The text while the slider moves, which lacks the present value.
 */
name: string,
/**
 * The x of the text's start.
 */
x: number,
/**
 * The y of the text's middle.
 */
y: number,
/**
 * The width of the text.
 */
width: number,
/**
 * The name of the colour's CSS custom property.
 */
colour: string,
/**
 * True for bold text.
 */
bold: boolean,
/**
 * True if the text needs an outline in the background's colour, because it lies outside a band.
 */
outlined: boolean,
/**
 * The vertical line from the text to its band or line: its x, and the y of its start and end.
 */
pointer: [number, number, number] | null, };

/**
 * The progress of a curve.
 */
export type Progress = "pending" | "coarse" | "final";

/**
 * A band or a line.
 */
export type Layer = {
/**
 * An SVG path. It has gaps where the sample has no value.
 */
path: string,
/**
 * The name of the colour's CSS custom property.
 */
colour: string,
/**
 * The opacity of a band's fill. It is 0 for a line.
 */
fill: number,
/**
 * True for a dashed line, which differs from the plot's other line without colour.
 */
dashed: boolean, };

/**
 * One sampled run: the link of its settings, its seed and, once it is computed, its values.
 */
export type SampledRun = {
/**
 * The link of the settings, without the seed.
 */
link: string,
/**
 * The seed, from 1 to [`RUNS`].
 */
seed: number,
/**
 * The measured values.
 */
values: Array<number | null>, };

/**
 * The drag gesture that a picture supports. See [`Figure::gesture_action`].
 */
export type Gesture = "idle" | "loop" | "pan";

/**
 * One view of a run.
 */
export type View = {
/**
 * Stable id.
 */
id: string,
/**
 * The view's name, on its tab or in the menu "Inspect".
 */
label: string,
/**
 * One or two sentences on how to read the view. They are the caption when it is opened.
 */
about: string,
/**
 * True if the picture does not depend on the playhead, so that it has no playback bar.
 */
timeless: boolean,
/**
 * True if the view has a tab beside that of the main picture. The menu "Inspect" offers some of the others.
 */
tab: boolean, };

/**
 * A view in the menu "Inspect".
 */
export type ViewOffer = {
/**
 * The view's id.
 */
view: string,
/**
 * One line that says what the view shows.
 */
summary: string,
/**
 * True if the view is too dense for a phone, so that only a wide figure offers it.
 */
needs_width: boolean, };

/**
 * The value of a parameter in three forms (raw, in link syntax and for display), and its state.
 */
export type Value = { raw: number, text: string, display: string,
/**
 * The default in link syntax, which can depend on other parameters.
 */
default: string,
/**
 * The raw value at which the slider ends under the other settings.
 */
max: number,
/**
 * True if the other settings leave this one without an effect on the run, or if it is unlisted.
 */
idle: boolean,
/**
 * A remark on the setting's part in this run, or an empty string.
 */
note: string, };

/**
 * A warning that a value from a link or a control was adjusted or ignored.
 */
export type Issue = {
/**
 * The key that the warning is about.
 */
key: string,
/**
 * A message for the user that names the problem. It never calls a part of the link "ignored",
 * because the same message may stop a build or a command.
 */
message: string, };

/**
 * An intervention in a run, as the page lists it.
 */
export type Intervened = {
/**
 * The time of the intervention.
 */
at: number,
/**
 * The code of the intervention in link syntax.
 */
code: string,
/**
 * A description for the reader.
 */
label: string, };

/**
 * The stable name of an action on a whole figure, in kebab case.
 *
 * Pages select buttons by these names, with the attribute `actions`, so a released name never
 * changes. `web/js/element/actions.js` lists them too.
 */
export type ActionId = "partition" | "heal" | "clear-selection" | "restore-properties" | "let-adversary-play" | "deliver-randomly" | "take-shortest-path" | "show-alternatives" | "hide-alternatives" | "show-more" | "show-less" | "add-cache" | "remove-service" | "switch-on" | "switch-off" | "search-seeds" | "open-counterexample" | "show-inversion" | "clear-quorums" | "drop-packet" | "start-outage" | "end-outage" | "set-load" | "go-to-result" | "run-example" | "return-to-map";

/**
 * The part of a menu that shows an item.
 */
export type MenuLevel = "first" | "more";

/**
 * An action that is available on a target in the picture.
 */
export type Choice = {
/**
 * The action to apply.
 */
action: Action,
/**
 * The text of the button.
 */
label: string,
/**
 * True if a click on the target applies the action at once. Other items appear in a menu.
 */
direct: boolean,
/**
 * The part of the menu that shows the item.
 */
level: MenuLevel,
/**
 * The stable name of the action. Every action on the whole figure has one.
 */
id?: ActionId, };

/**
 * A reader's action, which changes either the run or the view of it.
 */
export type Action = { "kind": "intervene", "code": string } | { "kind": "set", "code": string } | { "kind": "look", "code": string } | { "kind": "seek", "code": string } | { "kind": "open", "code": string } | { "kind": "example", "code": string } | { "kind": "sample", "code": string };

/**
 * The kind of data that a paste box reads. The page turns the data into link keys, so a diagram
 * contains no file reader.
 */
export type PasteBox = "round-trips" | "latencies" | "quorums";

/**
 * A hit region, with its rectangle in whole CSS pixels.
 */
export type Hit = { target: string, label: string, x: number, y: number, w: number, h: number, };

/**
 * The results of a run at the playhead.
 */
export type Report = {
/**
 * The main result.
 */
headline: Headline,
/**
 * The caption for the finding, if the playhead is at the finding's moment.
 */
caption?: string,
/**
 * The reason why a setting has changed the lesson, if one has.
 */
explanation?: Explanation,
/**
 * A sentence about the run: it is a sampled one, or random faults have changed its result.
 */
note?: string,
/**
 * The label of the result before the reader's last change, if that result was different.
 */
earlier_result?: string,
/**
 * A sentence that says so if the reader's last change has left the run or its result as it was.
 */
unchanged?: string,
/**
 * Two sentences on what the reader's last move of latency, message loss or crashes has done.
 */
network_effect?: string,
/**
 * A sentence about the random faults before the finding, if none of them touched the episode.
 */
harmless_faults?: string,
/**
 * The status of the link's scenario, once the figure has performed it again.
 */
scenario?: ScenarioStatus,
/**
 * The values that have a colour in the picture.
 */
values?: Array<ColoredValue>,
/**
 * The verdicts.
 */
verdicts: Array<Verdict>,
/**
 * The metrics.
 */
readout: Array<Reading>,
/**
 * The ids of the lesson's tasks, each with true if the task is completed.
 */
tasks: Array<[string, boolean]>,
/**
 * The timeline marks for the whole computed part of the run.
 */
marks: Array<Mark>, };

/**
 * A value that has a colour in the picture, which the caption repeats.
 */
export type ColoredValue = {
/**
 * The value as a sentence has it, such as `x = 2`.
 */
text: string,
/**
 * The meaning of its colour.
 */
role: ValueRole, };

/**
 * The reason why the picture gives a value a colour.
 */
export type ValueRole = "newest" | "stale";

/**
 * The result of checking one property, with an explanation. The page shows it as a chip.
 */
export type Verdict = {
/**
 * Stable id.
 */
id: string,
/**
 * A short label, such as "not linearizable".
 */
label: string,
/**
 * The status of the property.
 */
standing: Standing,
/**
 * A sentence that explains the check and its result, including the witness.
 */
why: string,
/**
 * The time at which the status changed, if it did.
 */
since?: number,
/**
 * True if the configuration promises the property. Otherwise a violation is expected.
 */
asked: boolean,
/**
 * True if the status is unknown because the run has not tested the property yet. The page
 * then shows a waiting symbol.
 */
waiting: boolean, };

/**
 * The result of checking a property. An unfinished check is `Unknown`, never `Holds`.
 */
export type Standing = "holds" | "violated" | "unknown";

/**
 * The serialized form of a metric, which has both the exact value and the display text.
 */
export type Reading = {
/**
 * Stable id.
 */
id: string,
/**
 * The name of the quantity.
 */
label: string,
/**
 * The unrounded value in `unit`, or null if there was nothing to measure.
 */
value: number | null,
/**
 * The unit. It may be empty.
 */
unit: string,
/**
 * A qualifier, such as a total or a method. It may be empty.
 */
note: string,
/**
 * The rounded value for display, or a dash.
 */
text: string, };

/**
 * A line of the event log.
 */
export type FeedLine = {
/**
 * The time of the event.
 */
at: number,
/**
 * The description of the event: a sentence without its full stop.
 */
words: string,
/**
 * True for a routine event, such as a message arrival, which the log may omit.
 */
minor: boolean, };

/**
 * A mark on the timeline.
 */
export type Mark = {
/**
 * The time of the event.
 */
at: number,
/**
 * The kind of event.
 */
kind: MarkKind,
/**
 * A description for the reader.
 */
label: string, };

/**
 * The kind of a timeline mark. Each kind has its own shape.
 */
export type MarkKind = "cut" | "heal" | "crash" | "restart" | "election" | "verdict" | "act";

/**
 * A table with the same content as the picture, for assistive technology.
 */
export type TextAlternative = {
/**
 * The caption.
 */
caption: string,
/**
 * The column headers.
 */
head: Array<string>,
/**
 * The rows, each with one cell per column.
 */
rows: Array<Array<string>>, };

/**
 * A model and its keys, as listed by a page and by `bivalent explore --list --json`.
 */
export type ListedModel = { name: string, about: string, keys: Array<ListedKey>, };

/**
 * A key of a [`ListedModel`].
 */
export type ListedKey = { name: string, about: string,
/**
 * The allowed values as text, such as `3..7` or `no|yes`.
 */
values: string,
/**
 * The ids of the options, if the key is a choice.
 */
words?: Array<string>, default: string, };

/**
 * The status of an exploration after a slice of work.
 */
export type Worked = {
/**
 * The progress counters.
 */
far: Far,
/**
 * True if the exploration is complete or has reached its budget.
 */
done: boolean, };

/**
 * The progress counters of an exploration.
 */
export type Far = {
/**
 * The number of states found.
 */
states: number,
/**
 * The number of transitions found.
 */
edges: number,
/**
 * The distance from the initial states to the farthest state found, in actions.
 */
depth: number,
/**
 * The number of states found but not yet expanded.
 */
frontier: number,
/**
 * The number of executions checked.
 */
executions: number,
/**
 * The peak memory use so far, in bytes.
 */
bytes: number, };

/**
 * The JSON form of a report, which pages receive and `bivalent explore --json` prints.
 */
export type Explored = { model: string, states: number, edges: number, depth: number, decided: number, valency?: Counts, initial: Record<string, Valency>, violations: Array<Violation>,
/**
 * The properties that hold. Absent if the search is incomplete.
 */
holds?: Array<string>,
/**
 * The properties for which an incomplete search found no violation.
 */
unknown?: Array<string>, deadlocks: number, executions?: number, violating?: number, complete: boolean, conclusions: Array<string>,
/**
 * The duration of the exploration, in seconds.
 */
seconds: number, };

/**
 * A violated property and its counterexample.
 */
export type Violation = {
/**
 * The name of the property.
 */
property: string,
/**
 * The number of states or executions that violate the property.
 */
count: number,
/**
 * A shortest counterexample, as lines of text.
 */
witness: Array<string>,
/**
 * The index of the line at which the cycle starts, if the counterexample is infinite.
 */
cycle?: number,
/**
 * A link that replays the counterexample, if a diagram runs this model.
 */
link?: string, };

/**
 * The number of states of each valency.
 */
export type Counts = {
/**
 * The number of 0-valent states.
 */
zero: number,
/**
 * The number of 1-valent states.
 */
one: number,
/**
 * The number of bivalent states.
 */
bivalent: number,
/**
 * The number of states from which no decision is reachable.
 */
undecidable: number,
/**
 * The number of states whose valency is unknown.
 */
unknown: number, };

/**
 * The decision values, 0 and 1, that are still reachable from a configuration.
 */
export type Valency = "zero" | "one" | "bivalent" | "undecidable" | "unknown";

/**
 * A parameter that can be varied, with suggested values.
 */
export type Offer = {
/**
 * The parameter's id.
 */
id: string,
/**
 * The parameter's label.
 */
label: string,
/**
 * The parameter's unit.
 */
unit: string,
/**
 * The suggested values, separated by commas.
 */
values: string, };

/**
 * The summary of a plan that a page shows before the sweep starts.
 */
export type Planned = {
/**
 * The number of runs.
 */
runs: number, charts: Array<PlannedChart>, readout: Array<Column>, verdicts: Array<Column>, issues: Array<string>, };

/**
 * A chart that is available for a sweep.
 */
export type PlannedChart = { id: string, label: string, unit: string,
/**
 * The ids of the chart's metrics that the runs have.
 */
of: Array<string>, };

/**
 * A metric or a verdict that every run of a setting has.
 */
export type Column = {
/**
 * The id of the metric or verdict.
 */
id: string,
/**
 * The name of the metric, or the label that the verdict has when it holds.
 */
label: string,
/**
 * The unit. It is empty for counts.
 */
unit: string, };

/**
 * A sweep's result, for the page and `bivalent sweep --json`.
 */
export type Swept = { link: string,
/**
 * The first seed, and the seed after the last.
 */
seeds: [number, number],
/**
 * The id of the verdict or metric that determines the worst run.
 */
worst: string, rows: Array<SweptRow>, };

/**
 * The result of one setting.
 */
export type SweptRow = { setting: Record<string, string>, link: string, n: number, says?: string, readout: Array<SweptReading>, verdicts: Array<SweptVerdict>, worst?: Found, };

/**
 * The statistics of a metric over the runs of a setting.
 */
export type SweptReading = { id: string, label: string, unit: string, n: number, skipped: number, mean: number | null, ci95: number | null, p50: number | null, p99: number | null, };

/**
 * The number of a setting's runs with each status of a verdict.
 */
export type SweptVerdict = { id: string, holds: number, violated: number, unknown: number, };

/**
 * The worst run of a setting.
 */
export type Found = {
/**
 * The run's seed.
 */
seed: number,
/**
 * The link to the run.
 */
link: string,
/**
 * The status of the verdict, or the value of the metric rounded to three decimals.
 */
found: string,
/**
 * The exact value, if the criterion is a metric.
 */
value?: number, };

/**
 * The result of a check, as a page shows it.
 */
export type CheckSummary = {
/**
 * The verdict.
 */
status: Standing,
/**
 * The verdict as text, such as "not linearizable".
 */
label: string,
/**
 * The reason for an unknown verdict, such as `time`. It is empty if the verdict is known.
 */
limit: string,
/**
 * The sentence under the verdict.
 */
sentence: string,
/**
 * The caption of the picture.
 */
explanation: string,
/**
 * Sentences on the model, and on the operations that were checked or skipped.
 */
coverage: Array<string>,
/**
 * Further remarks, as sentences.
 */
notes: Array<string>,
/**
 * The last operations of the witness. The table has no rows if there is no witness.
 */
witness: TextAlternative,
/**
 * The heading of `parts`.
 */
parts_title: string,
/**
 * The verdict for each isolation level, or for each key if there are several.
 */
parts: Array<CheckedPart>,
/**
 * The number of keys that `parts` leaves out.
 */
unlisted_parts: number,
/**
 * An SVG picture of the cycle of transactions. It is empty if there is no cycle.
 */
cycle: string,
/**
 * The timeline of the whole history.
 */
history: TimelineOutline,
/**
 * The timeline of the witness alone, if there is a witness.
 */
counterexample: TimelineOutline | null, };

/**
 * The verdict for one key or one isolation level.
 */
export type CheckedPart = {
/**
 * The name of the key or of the level.
 */
name: string,
/**
 * The verdict.
 */
status: Standing, };

/**
 * A verdict that is final, although its check may still be running.
 */
export type KnownVerdict = {
/**
 * The verdict, which is never unknown.
 */
status: Standing,
/**
 * The verdict as text, such as "not linearizable".
 */
label: string,
/**
 * True if any remaining work only makes the witness smaller.
 */
is_minimising: boolean, };

/**
 * The facts about a timeline that a page needs to move through it.
 */
export type TimelineOutline = {
/**
 * The number of events.
 */
events: number,
/**
 * The first and last position of each stretch with a fault.
 */
faults: Array<[number, number]>,
/**
 * The positions at which operations of the witness begin. Close positions are merged.
 */
witness: Array<number>,
/**
 * The operation that completes the violation, if there is one.
 */
focus: TimelineFocus | null, };

/**
 * The place of the operation that completes a violation.
 */
export type TimelineFocus = {
/**
 * The position of its completion.
 */
end: number,
/**
 * Its lane.
 */
lane: number, };

/**
 * The part of a timeline that a page shows.
 */
export type TimelineWindow = {
/**
 * The position at the left edge. The event with index `n` lies between `n` and `n + 1`.
 */
from: number,
/**
 * The number of events between the left edge and the right edge.
 */
span: number,
/**
 * The lane at the top edge, if not all lanes fit.
 */
lane: number,
/**
 * The width of the picture, in CSS pixels.
 */
width: number,
/**
 * The height of the picture, in CSS pixels.
 */
height: number,
/**
 * True for the timeline of the witness alone, and false for the whole history.
 */
is_counterexample: boolean, };

/**
 * The picture of one window, with the measures that a page needs to pan and zoom.
 */
export type TimelinePicture = {
/**
 * The picture as SVG.
 */
svg: string,
/**
 * The operations and faults that a reader can select.
 */
items: Array<TimelineItem>,
/**
 * The x coordinate at which the lanes begin.
 */
plot_left: number,
/**
 * The width of the lanes.
 */
plot_width: number,
/**
 * The height of one lane.
 */
lane_height: number,
/**
 * The number of lanes that do not fit into the picture.
 */
hidden_lanes: number, };

/**
 * An operation or a fault in a picture.
 */
export type TimelineItem = {
/**
 * The x, y, width and height of the item.
 */
area: [number, number, number, number],
/**
 * A sentence about the item.
 */
description: string, };

/**
 * The first position at which the traces of two runs differ.
 */
export type Parting = {
/**
 * The earlier of the two events' times, in microseconds.
 */
at: number,
/**
 * The time and description of the event in each run. It is empty if that run has ended.
 */
events: [string, string], };

/**
 * The intermediate values between two links that differ in one parameter.
 */
export type Between = {
/**
 * The parameter's id.
 */
id: string,
/**
 * The parameter's label.
 */
label: string,
/**
 * The values from the first link's to the second's, each in link syntax and for display.
 */
values: Array<[string, string]>, };

/**
 * The causal past of an event.
 */
export type Past = {
/**
 * The number of events that happened before the event.
 */
events: number,
/**
 * The targets of their processes, operations and messages, each with its earliest time in
 * microseconds.
 */
targets: Array<[number, string]>,
/**
 * The event, the event that triggered it, and so on back to the first cause.
 */
path: Array<Cause>, };

/**
 * A step on the path to the first cause.
 */
export type Cause = {
/**
 * The time in microseconds.
 */
at: number,
/**
 * The description of the event, in whole sentences.
 */
words: string,
/**
 * The target of the event's message, operation or process.
 */
target: string, };

/**
 * A scenario's link, and the part of the run that belongs to each statement.
 */
export type Compiled = {
/**
 * The link, which starts with the diagram's id.
 */
link: string,
/**
 * One item for each statement.
 */
lines: Array<CompiledLine>,
/**
 * True if the link names messages by number. Other settings give them other numbers.
 */
usesMessageNumbers: boolean,
/**
 * The likely mistakes, in the order of their lines.
 */
warnings: Array<ScenarioWarning>, };

/**
 * The part of a run that belongs to one statement.
 */
export type CompiledLine = {
/**
 * The line number, from 1.
 */
line: number,
/**
 * The time at which the statement starts, in microseconds.
 */
startUs: number,
/**
 * The time at which the statement has settled or its wait ends, in microseconds.
 */
endUs: number,
/**
 * The statement's requests, servers and messages, as targets in the picture.
 */
targets: Array<string>,
/**
 * A sentence about the message or the event that `lose` or `until` has matched.
 */
matched: string | null,
/**
 * The result of an `expect`.
 */
expectation: ExpectationResult | null,
/**
 * True if the statement has put message numbers into the link.
 */
usesMessageNumbers: boolean, };

/**
 * The result of an `expect`.
 */
export type ExpectationResult = {
/**
 * True if the run meets the expectation.
 */
isMet: boolean,
/**
 * A sentence about the actual result.
 */
message: string, };

/**
 * A line that is invalid, or that cannot happen in the run.
 */
export type ScenarioError = {
/**
 * The line number, from 1.
 */
line: number,
/**
 * The problem, in whole sentences.
 */
message: string,
/**
 * A correction with the same meaning, which can replace the whole line.
 */
suggestion: string | null,
/**
 * The likely mistakes, which may explain the error.
 */
warnings: Array<ScenarioWarning>, };

/**
 * A likely mistake that does not prevent a link.
 */
export type ScenarioWarning = {
/**
 * The line number, from 1.
 */
line: number,
/**
 * The problem, in whole sentences.
 */
message: string, };

/**
 * The fixed words of scenarios, and the names in one text.
 */
export type Vocabulary = {
/**
 * The forms of the statements that the link's protocol has, or that a store has.
 */
forms: Array<FormHelp>,
/**
 * The singular and the plural for each kind of message of that protocol.
 */
kinds: Array<[string, string]>,
/**
 * The events that `until EVENT` can wait for in that protocol, in the syntax of the forms.
 */
events: Array<string>,
/**
 * The words that identify statements, such as `writes`.
 */
keywords: Array<string>,
/**
 * The other fixed words, such as `at` and `updates`.
 */
words: Array<string>,
/**
 * The shortest first line for each diagram that takes scenarios.
 */
diagrams: Array<string>,
/**
 * The letters of the link's servers.
 */
servers: Array<string>,
/**
 * The phrases that can replace a server's letter, such as `the leader`.
 */
roles: Array<string>,
/**
 * The text's clients.
 */
clients: Array<string>,
/**
 * The text's keys.
 */
keys: Array<string>,
/**
 * The text's written or proposed values, or the decisions of two-phase commit.
 */
values: Array<string>, };

/**
 * A statement's form with its translated description.
 */
export type FormHelp = {
/**
 * The syntax, with placeholders in capitals and optional parts in brackets.
 */
syntax: string,
/**
 * A valid line.
 */
example: string,
/**
 * The description.
 */
help: string, };

/**
 * A problem that a reader solves with a script.
 */
export type ChallengeText = {
/**
 * The id of the challenge.
 */
id: string,
/**
 * The text of its tab.
 */
title: string,
/**
 * The task.
 */
goal: string,
/**
 * The ids of the diagrams whose pages link to the challenge.
 */
diagrams: Array<string>,
/**
 * The anchor of the chapter's section that proves the challenge impossible.
 */
proof: string | null,
/**
 * The rules of the network, the clients and the faults, as text. A file or a link without
 * rules is read with [`SystemModel::standard_rules`].
 */
rules: Array<string>,
/**
 * The hints, from a small nudge to the idea of the answer.
 */
hints: Array<string>,
/**
 * A script that wins.
 */
solution: string | null,
/**
 * The scripts from which a reader can start. There is at least one.
 */
starts: Array<StartingPoint>,
/**
 * The inputs of the nodes.
 */
workload: Workload,
/**
 * The number of nodes.
 */
nodes: number,
/**
 * The properties that a protocol must have.
 */
goals: Array<Goal>,
/**
 * The faults that the adversary may cause.
 */
faults: Faults,
/**
 * The guarantees about time.
 */
timing: Timing, };

/**
 * A script from which a reader can start.
 */
export type StartingPoint = {
/**
 * The id, unique within the challenge.
 */
id: string,
/**
 * The entry in the menu.
 */
title: string,
/**
 * The script.
 */
script: string, };

/**
 * A property that a challenge requires.
 */
export type Goal = "linearizable" | "converges" | "agreement" | "validity" | "answers" | "termination";

/**
 * The service that a protocol provides.
 */
export type Workload = "register" | "consensus" | "set";

/**
 * The faults that the adversary may cause.
 */
export type Faults = {
/**
 * The number of nodes that may be down at once. A node may stay down forever.
 */
crashes: number,
/**
 * True if a node may restart, and keep only the field `disk` of its state.
 */
restarts: boolean,
/**
 * The partitions, each of which cuts off at most half of the nodes.
 */
partitions: Partitions,
/**
 * True if any finite number of messages may be lost.
 */
loss: boolean,
/**
 * True if a message may arrive any finite number of times.
 */
duplication: boolean, };

/**
 * The partitions that the adversary may cause.
 */
export type Partitions = "none" | "permanent" | "temporary";

/**
 * The guarantees about time.
 */
export type Timing = {
/**
 * True if a script may set timers.
 */
timers: boolean,
/**
 * The longest delay of a message. While this bound holds, timers are exact. Otherwise a timer
 * can expire at any time.
 */
"max-delay-ms": number | null,
/**
 * True if the network becomes calm at some unknown time. From then on, crashes are the only
 * faults. The bound on delays holds only from then on, and a node may wait until then.
 */
calm: boolean, };

/**
 * The outcome for the reader.
 */
export type ChallengeStatus = "won" | "lost" | "unknown" | "invalid";

/**
 * The result of an attempt at a challenge.
 */
export type ChallengeReport = {
/**
 * The challenge.
 */
challenge: string,
/**
 * The outcome.
 */
status: ChallengeStatus,
/**
 * The outcome in a few words.
 */
title: string,
/**
 * The meaning of the outcome.
 */
summary: string,
/**
 * The goals.
 */
goals: Array<GoalResult>,
/**
 * The shortest run that was found for each violated goal, or else a stalled run.
 */
runs: Array<RunReport>,
/**
 * The mistake in the script.
 */
error: ScriptError | null,
/**
 * The parts of the script that are legal, but probably mistakes.
 */
warnings: Array<ScriptError>,
/**
 * The bounds within which every run was examined.
 */
complete: Array<string>,
/**
 * The bounds whose search the model checker has given up.
 */
unfinished: Array<string>,
/**
 * The habits of the script that enlarge the search.
 */
advice: Array<string>,
/**
 * The number of states that the model checker has searched.
 */
states: number,
/**
 * The number of seeded runs.
 */
seeded_runs: number, };

/**
 * One goal of the challenge.
 */
export type GoalResult = {
/**
 * The goal.
 */
id: Goal,
/**
 * Its name.
 */
label: string,
/**
 * The index of the run that violates it, if one was found.
 */
run: number | null,
/**
 * False if no search has tested the goal, as in a replayed link.
 */
is_searched: boolean, };

/**
 * A run of the script.
 */
export type RunReport = {
/**
 * The way in which the run ends.
 */
kind: RunKind,
/**
 * The reason why the run is lost, or the state that it has reached.
 */
cause: string,
/**
 * The line that is responsible, or 0 if the run violates nothing.
 */
line: number,
/**
 * If two nodes disagree, the step after which the other value could be decided.
 */
turning_point: number | null,
/**
 * The step of the impossibility proof that the run has followed.
 */
proof: string | null,
/**
 * The fragment, with its `#`, that replays the run on the page `try/`.
 */
link: string,
/**
 * The start, and the system after each step.
 */
moments: Array<Moment>,
/**
 * The steps, as the link writes them.
 */
steps: Array<string>,
/**
 * The number of the first step of the repeating part, counted from 1.
 */
repeats_from: number | null,
/**
 * The legal steps after the last one. There are none after a violation or an error.
 */
moves: Array<Move>, };

/**
 * The system after one step of a run.
 */
export type Moment = {
/**
 * The step, in a few sentences.
 */
sentence: string,
/**
 * The lines of the script that have acted in the step.
 */
lines: Array<number>,
/**
 * The state of each node.
 */
states: Array<string>,
/**
 * The messages in flight and the running timers.
 */
pending: Array<string>,
/**
 * The lines that the script has printed in the step, each after the name of its node.
 */
prints: Array<string>,
/**
 * The possible decisions. Only a stalled run of asynchronous consensus has them.
 */
valency: MomentValency | null, };

/**
 * The way in which a run ends.
 */
export type RunKind = "violation" | "error" | "stall" | "played";

/**
 * The decisions to which the adversary has found a run from some configuration.
 */
export type MomentValency = "both" | "zero" | "one";

/**
 * A legal next step.
 */
export type Move = {
/**
 * The step, as a link writes it.
 */
step: string,
/**
 * Its group.
 */
kind: MoveKind,
/**
 * The text of its button.
 */
label: string,
/**
 * The index of its message or timer among the pending events of the last moment.
 */
event: number | null, };

/**
 * The group to which a move belongs.
 */
export type MoveKind = "deliver" | "timer" | "lose" | "duplicate" | "request" | "propose" | "fault" | "time";

/**
 * The point of a picture at which a reader can deliver a message or fire a timer.
 */
export type Handle = {
/**
 * The step, as a link writes it.
 */
step: string,
/**
 * The distance from the left edge, in CSS pixels.
 */
x: number,
/**
 * The distance from the top edge, in CSS pixels.
 */
y: number, };

/**
 * A mistake in a script, or a limit that it has exceeded.
 */
export type ScriptError = {
/**
 * The line, counted from 1.
 */
line: number,
/**
 * The reason, and any advice.
 */
message: string, };

/**
 * The result of a measurement.
 */
export type Costs = {
/**
 * The number of requests, or of instances of consensus. It is smaller than usual if the
 * measurement has stopped early.
 */
requests: number,
/**
 * The requests that were answered within 10 s, and before any violation in their trial. An
 * instance of consensus is answered once every node has decided.
 */
answered: number,
/**
 * All messages between different nodes, divided by `requests`. Lost messages, retries and
 * periodic messages such as gossip count too.
 *
 * Timers run until each request of a trial is answered or has timed out, and in a store for
 * at least one second per request. The messages in flight are then still delivered, and the
 * messages that they cause count, up to the time at which the last request would time out.
 */
messages_per_request: number | null,
/**
 * The median latency of the answered requests, to a tenth of a millisecond.
 */
median_ms: number | null,
/**
 * The 95th percentile of the same latencies, by nearest rank.
 */
p95_ms: number | null,
/**
 * The caveats: settings beyond the challenge's rules, a violation, timeouts, an early stop.
 */
sentence: string | null, };

/**
 * The network of a measurement. A node's message to itself is neither delayed nor lost.
 */
export type Network = {
/**
 * The mean one-way delay. Delays vary uniformly by up to a fifth in either direction, but by
 * less where that keeps them within the challenge's bound.
 */
latency_ms: number,
/**
 * The probability that a message is lost. Each message is lost independently.
 */
loss_percent: number, };

/**
 * The answers about a product with one choice of settings.
 */
export type DatabaseReport = {
/**
 * The product's id.
 */
product: string,
/**
 * The product's name.
 */
name: string,
/**
 * The version that the model follows.
 */
version: string,
/**
 * The values of all settings, in the vendor's words.
 */
settings: Record<string, string>,
/**
 * A sentence that limits the answers to one architecture of the product, if it has several.
 */
scope: string | null,
/**
 * The explanations of the values that are answered with the runs of other values.
 */
remarks: Array<string>,
/**
 * The account of the command's connection string or configuration file, if it had one.
 */
input: DatabaseReading | null,
/**
 * The permalink of the model, without a scenario.
 */
link: string,
/**
 * The locations of the replicas A, B and C.
 */
regions: Array<string>,
/**
 * A sentence about the member that serves a read.
 */
reads: string,
/**
 * The faults and the clocks that the answers assume, as sentences.
 */
assumptions: Array<string>,
/**
 * The timers that the model assumes, as sentences.
 */
timers: Array<string>,
/**
 * The ways in which the model differs from the product, as sentences.
 */
differences: Array<string>,
/**
 * One answer for each question.
 */
answers: Array<DatabaseAnswer>, };

/**
 * The answer to one question.
 */
export type DatabaseAnswer = {
/**
 * The question's id.
 */
id: DatabaseQuestion,
/**
 * The question in words.
 */
question: string,
/**
 * The answer.
 */
answer: DatabaseVerdict,
/**
 * The answer in a few words, such as "Yes", "No (within one session)" or "2 ms in one region".
 */
label: string,
/**
 * The start of `label`, without the limits and the doubts. For `latency`, it is "Measured".
 */
shortLabel: string,
/**
 * The link of the first of the `runs`.
 */
link: string,
/**
 * The observations of real servers with the same settings.
 */
evidence: DatabaseEvidence,
/**
 * The run with the anomaly, or else all runs for the question. There is at least one.
 */
runs: Array<DatabaseRun>,
/**
 * The vendor's promise for "No", the condition for "Possible", or else any related statement.
 */
basis: VendorCitation | null,
/**
 * The explanations of the limits that the label names.
 */
caveats: Array<VendorCitation>,
/**
 * Further remarks. They never limit a "No".
 */
notes: Array<VendorCitation>,
/**
 * The way to prevent an anomaly, unless the answer is "No".
 */
remedy: DatabaseRemedy | null,
/**
 * For `cut-off`, the result of each of the `runs`.
 */
cutOff: Array<DatabaseCutOff>,
/**
 * For `latency`, the measurement at each of the report's `regions`.
 */
latencies: Array<DatabaseLatency>,
/**
 * For `latency`, the result of each of the `runs`. The first repeats `latencies`.
 */
deployments: Array<DatabaseMeasurement>, };

/**
 * A question about a product.
 */
export type DatabaseQuestion = "lost-write" | "stale-read" | "undone-read" | "own-write" | "cut-off" | "latency";

/**
 * The kind of an answer.
 */
export type DatabaseVerdict = "yes" | "no" | "possible" | "not-seen" | "partly" | "measured";

/**
 * One run of one scenario.
 */
export type DatabaseRun = {
/**
 * The scenario's id.
 */
id: string,
/**
 * The link, which opens the run as a sequence.
 */
link: string,
/**
 * The scenario's whole text.
 */
scenario: string,
/**
 * A sentence about the faults.
 */
attempt: string,
/**
 * A sentence about the result, which comes from the run's history.
 */
sentence: string,
/**
 * `anomaly`, `no-anomaly` or `measured`. For `cut-off`, it has the form `reads=briefly writes=no`.
 */
outcome: string,
/**
 * The version of the real servers that had this outcome in this scenario with these settings.
 */
realVersion: string | null, };

/**
 * A statement with its source.
 */
export type VendorCitation = {
/**
 * The statement.
 */
text: string,
/**
 * The vendor's document.
 */
source: VendorSource | null, };

/**
 * A vendor's document.
 */
export type VendorSource = {
/**
 * The title, which is not translated.
 */
title: string,
/**
 * The address.
 */
url: string, };

/**
 * The smallest change of settings that prevents an anomaly.
 */
export type DatabaseRemedy = {
/**
 * The settings to change. There are none if no setting prevents the anomaly.
 */
changes: Record<string, string>,
/**
 * A sentence about the change and its limits, or the statement that no setting helps.
 */
text: string, };

/**
 * The service in a region that is cut off.
 */
export type DatabaseCutOff = {
/**
 * The region.
 */
region: CutOffRegion,
/**
 * The region in words.
 */
label: string,
/**
 * The availability of reads.
 */
reads: DatabaseAvailability,
/**
 * The availability of reads in words.
 */
readsLabel: string,
/**
 * The availability of writes.
 */
writes: DatabaseAvailability,
/**
 * The availability of writes in words.
 */
writesLabel: string, };

/**
 * The region that a scenario cuts off.
 */
export type CutOffRegion = "leader" | "follower" | "any" | "other";

/**
 * The availability of one kind of request during a partition.
 */
export type DatabaseAvailability = "works" | "briefly" | "delayed" | "no";

/**
 * The duration of requests from one region, on a healthy network.
 */
export type DatabaseLatency = {
/**
 * The client's location.
 */
region: string,
/**
 * The duration of a read, in milliseconds.
 */
readMs: number,
/**
 * The duration of a write, in milliseconds.
 */
writeMs: number, };

/**
 * The latencies of one deployment.
 */
export type DatabaseMeasurement = {
/**
 * The placement of the replicas.
 */
placement: DatabasePlacement,
/**
 * The placement in words.
 */
label: string,
/**
 * The range of the latencies with the placement, such as "1 to 2 ms in one region".
 */
summary: string,
/**
 * The id of the run.
 */
run: string,
/**
 * The measurement beside each replica.
 */
latencies: Array<DatabaseLatency>, };

/**
 * The distribution of the three replicas.
 */
export type DatabasePlacement = "regions" | "zones";

/**
 * The observations of real servers that concern one answer.
 */
export type DatabaseEvidence = {
/**
 * The strongest observation.
 */
kind: DatabaseEvidenceKind,
/**
 * The evidence in a few words, such as "Seen on real MySQL 8.4".
 */
label: string,
/**
 * The versions that showed the anomaly or the outcome, or else those that were tried.
 */
versions: Array<string>,
/**
 * The number of random fault trials that the label counts against the anomaly.
 */
trials: number, };

/**
 * The kind of [`Evidence`].
 */
export type DatabaseEvidenceKind = "seen" | "tested" | "model";

/**
 * The settings in a user's text. It has no host, user name or password.
 */
export type DatabaseReading = {
/**
 * The product's id.
 */
product: string,
/**
 * The settings that were found, in the vendor's words.
 */
settings: Record<string, string>,
/**
 * Sentences about the settings that were used, and about the assumptions for the rest.
 */
summary: Array<string>,
/**
 * The names of the other settings.
 */
ignored: Array<string>,
/**
 * The values and the lines that were not used, although they may be in effect.
 */
doubts: Array<DatabaseDoubt>, };

/**
 * A part of a user's text that may give a setting another value than the one that was used.
 */
export type DatabaseDoubt = {
/**
 * The setting's name, or `version` for a version of the product that has a known anomaly.
 */
setting: string,
/**
 * The line's number. A default and a text of one line have none.
 */
line: number | null,
/**
 * A sentence that names the line and the setting.
 */
text: string,
/**
 * The questions whose answers could be worse with the other value.
 */
questions: Array<DatabaseQuestion>,
/**
 * The form in a page's address, unless the doubt cannot change an answer under any settings.
 */
key: string | null, };

/**
 * An invalid choice, or a scenario that cannot give an answer.
 */
export type DatabaseError = {
/**
 * The kind of problem.
 */
kind: DatabaseErrorKind,
/**
 * The problem, in whole sentences.
 */
message: string,
/**
 * The valid products, settings or values. For a refusal, the smallest changes that end it, as
 * `name=value` with spaces between several settings.
 */
valid: Array<string>, };

/**
 * The kind of an [`Error`].
 */
export type DatabaseErrorKind = "product" | "setting" | "value" | "input" | "refused" | "scenario";
