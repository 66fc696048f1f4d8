// What the element fetches from the site, once for all figures of a page: stills, scripts, styles and modules.

export const base = new URL(".", import.meta.url);

/** The element's name. */
export const NAME = "bivalent-figure";

/** Loads something once, and again if that failed. */
function once(load) {
  let kept;
  return () =>
    (kept ??= load().catch((error) => {
      kept = null;
      throw error;
    }));
}

/** What is the same for every figure of the page: scripts and styles. */
const common = once(() => Promise.all([import("../figure/shell.js"), styles()]));

/** @type {() => Promise<import("../../types/page.d.ts").Catalogue>} what the site has */
const listed = once(async () => (await file("catalogue.json")).json());

async function file(name) {
  const answer = await fetch(new URL(name, base));
  if (!answer.ok) throw new Error(`${name}: ${answer.status}`);
  return answer;
}

/** Whether it can be the id of a figure; nothing else is looked for, here or elsewhere. */
export const plain = (id) => /^[a-z0-9-]+$/.test(id);

/** All that the figure `id` needs to be live: its class, its module with the player, the styles. */
export async function load(id) {
  if (!plain(id)) throw new Error(`there is no diagram "${id}"`);
  if (typeof WebAssembly !== "object") throw new Error("WebAssembly is unsupported or disabled in this browser");
  const [[{ Figure, module }, style], { figures, weights }] = await Promise.all([common(), listed()]);
  const ids = figures.map((one) => one.id);
  if (!ids.includes(id)) throw new Error(`there is no diagram "${id}"; the diagrams are ${ids.join(", ")}`);
  const name = chosen(id, weights);
  const { Player } = await module(name);
  return { Figure, Player, module: name, style };
}

/** The run that a link means, whatever its moment: its pairs in order. */
function run(link) {
  const [id, query] = link.split("?");
  const pairs = [...new URLSearchParams(query)].filter(([key]) => !/^(v|t|play|view|zoom|fp)$/i.test(key));
  return [id, ...pairs.map(String).sort()].join("&");
}

/** The picture for a link: a still of this very run if the site has one, otherwise the title, which claims nothing. */
export async function picture(link) {
  const [id] = link.split("?");
  const stills = await listed().then(
    (site) => Object.entries(site.stills),
    () => [],
  );
  return stills.find(([known]) => run(known) === run(link))?.[1] ?? `${id}/cover.svg`;
}

/** The module with every diagram. */
const ALL = "all";
const loaded = new Set();

/** The module for a figure: its own, or ALL where the modules that the page still needs weigh more. */
function chosen(id, weights) {
  /** @type {any[]} */
  const all = [...document.querySelectorAll(NAME)];
  const others = all.filter((figure) => figure.getAttribute("reveal") !== "interaction");
  const needed = [...new Set([id, ...others.map((figure) => figure.source?.split("?")[0])])].filter((one) => !loaded.has(one));
  const sum = needed.reduce((sum, one) => sum + (weights[one] ?? 0), 0);
  const name = !loaded.has(id) && (loaded.has(ALL) || sum > weights[ALL]) ? ALL : id;
  loaded.add(name);
  return name;
}

/** The page's own styles, of which constructed sheets are made: those no policy of the host page forbids. */
async function styles() {
  const texts = await Promise.all(
    ["tokens.css", "style.css", "below.css", "embed.css", "compare.css"].map(async (name) => (await file(name)).text()),
  );
  // In a shadow root neither the page's root nor its body is in reach: one element is both.
  return texts.join("\n").replace(/:root|\bbody(?=\{)/g, ".root");
}
