// A MyST plugin: the directive {bivalent} with the address of a run is a live figure. Its body is the
// caption, which ends in a link to the run, so that forms of the book without scripts still lead there.

const WORDS = ["against", "theme", "reveal", "view", "verdicts", "params", "transport", "actions", "clock"];
const SWITCHES = ["autoplay", "controls"];
const option = (type) => (name) => [name, { type, doc: `As the attribute ${name} of <bivalent-figure>.` }];

const bivalent = {
  name: "bivalent",
  doc: "A live figure of the atlas Bivalent.",
  arg: { type: String, required: true, doc: "The whole address of a run, as Share gives it." },
  options: Object.fromEntries([...WORDS.map(option(String)), ...SWITCHES.map(option(Boolean))]),
  body: { type: "myst", doc: "The caption." },
  run({ arg, options, body = [], node }, file) {
    const [, site] = /^(https?:\/\/[^?#]+\/)[a-z0-9-]+\/?(?:[?#]|$)/.exec(arg) ?? [];
    if (!site) {
      file.message(`bivalent: ${arg} is not an address like https://example.org/bivalent/cap/?mode=cp`, node).fatal = true;
      return [];
    }
    const widget = { type: "anywidget", id: crypto.randomUUID(), esm: `${site}widget.js`, model: { src: arg, ...options } };
    const link = { type: "link", url: arg, children: [{ type: "text", value: "Open this run" }] };
    return [widget, ...body, { type: "paragraph", children: [link] }];
  },
};

export default { name: "Bivalent", directives: [bivalent] };
