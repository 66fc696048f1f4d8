// Keeps one version of the site, so that every page of it opens without a network. `bivalent site`
// puts the line before this one: FILES, what every page needs, each with its digest, and MODULES,
// likewise the two files of each compiled module. FILES are kept whole or not at all: one that is not
// as listed ends the attempt. Modules follow: that of the open page, then those of the other pages;
// any other when it is first asked for.

const SCOPE = registration.scope;
const NAME = `bivalent ${SCOPE} ${VERSION}`;

addEventListener("install", (event) => event.waitUntil(keep()));
addEventListener("activate", (event) => event.waitUntil(takeOver()));
addEventListener("fetch", (event) => {
  const { request } = event;
  const { origin, pathname, search } = new URL(request.url);
  const url = origin + pathname;
  if (request.method !== "GET" || !url.startsWith(SCOPE)) return;
  // The list names a page by its folder.
  const file = url.slice(SCOPE.length).replace(/(^|\/)index\.html$/, "$1");
  if (Object.hasOwn(FILES, file)) event.respondWith(answer(request, SCOPE + file));
  // A page's relative addresses need the final slash, so it is added by a redirect, as hosts do.
  else if (Object.hasOwn(FILES, `${file}/`)) event.respondWith(Response.redirect(`${url}/${search}`));
  else if (Object.hasOwn(MODULES, file)) event.respondWith(module(file).catch(outdated));
});

/** The version's files, and of its modules those that the version before it had. */
async function keep() {
  const cache = await caches.open(NAME);
  const had = await Promise.all(Object.keys(MODULES).map((file) => caches.match(SCOPE + file)));
  const modules = Object.entries(MODULES).filter((_, at) => had[at]);
  const wanted = [...Object.entries(FILES), ...modules].map(
    ([file, digest]) => new Request(SCOPE + file, { cache: "reload", integrity: `sha256-${digest}` }),
  );
  await cache.addAll(wanted);
}

/** Keeps the module of a page that is open, then, unless data is to be saved, those of all pages. */
async function ahead(first) {
  const name = (file) => file.replace(/(_bg\.wasm|\.js)$/, "");
  const files = Object.keys(MODULES).filter((file) => Object.hasOwn(FILES, `${name(file)}/`));
  const own = files.filter((file) => name(file) === first);
  /** @type {any} */
  const { connection } = navigator;
  for (const file of connection?.saveData ? own : [...own, ...files]) await module(file).catch(() => {});
}

/** A file of a module, kept from now on: as listed, or not at all. */
async function module(file) {
  const cache = await caches.open(NAME);
  const kept = await cache.match(SCOPE + file);
  if (kept) return kept;
  const ask = (cache) => fetch(SCOPE + file, { cache, integrity: `sha256-${MODULES[file]}` });
  const answer = await ask("default").catch(() => ask("reload"));
  await cache.put(SCOPE + file, answer.clone());
  return answer;
}

/** The versions before this one go when no page uses them any more, which is when this is called. */
async function takeOver() {
  const old = (name) => name.startsWith(`bivalent ${SCOPE} `) && name !== NAME;
  await Promise.all((await caches.keys()).filter(old).map((name) => caches.delete(name)));
  await clients.claim();
}

/** Takes over from an older version if the page that asks is the site's only one; it is then loaded again. */
async function skip() {
  const windows = await clients.matchAll({ type: "window", includeUncontrolled: true });
  if (windows.filter(({ url }) => url.startsWith(SCOPE)).length < 2) await skipWaiting();
}

async function answer(request, url) {
  const cache = await caches.open(NAME);
  return (await cache.match(url)) ?? fetch(request);
}

/** Forgets whatever is kept otherwise than it is listed: from then on the network has it. */
async function check() {
  const cache = await caches.open(NAME);
  const forget = async ([file, digest]) => {
    const kept = await cache.match(SCOPE + file);
    if (kept && (await digestOf(kept)) !== digest) await cache.delete(SCOPE + file);
  };
  await Promise.all(Object.entries({ ...MODULES, ...FILES }).map(forget));
}

/** The digest of an answer's body, as the lists have it. */
async function digestOf(answer) {
  const bytes = await crypto.subtle.digest("SHA-256", await answer.arrayBuffer());
  return btoa(String.fromCharCode(...new Uint8Array(bytes)));
}

/** What cannot be had as it is listed belongs to a newer version, or there is no network. */
async function outdated() {
  await registration.update().catch(() => {});
  return Response.error();
}

addEventListener("message", (event) => {
  if (event.data === "skip") event.waitUntil(skip());
  else if (event.data === "check") event.waitUntil(check());
  else event.waitUntil(ahead(event.data.open));
});
