// The link to a run, such as `ID?v=2&mode=cp&t=1.5`. This is the only script that splits or patches a link.
// It resolves nothing: only the diagram's module knows which run a link means.
//
// The element's bundle has its own copy of this class, so no method reads another link's private fields.

/** The punctuation and spaces that may follow a link, also as a browser encodes them. An ampersand after them protects them. */
export const ENDING = /(?:[.,;:!*_~'">`…”’。]|%(?:20|22|27|3E|60|0A|C2%A0|E2%80%(?:A6|9D|99)|E3%80%82))$/;

/** The keys that begin with the name of an HTML entity: the entity's character, its name, and the rest of the key. */
const ENTITY_KEYS = [
  ["¬", "not", "es"],
  ["¶", "para", "ms"],
  ["×", "times", "tamp_bound"],
  ["∂", "part", ""],
  ["φ", "phi", ""],
  ["ρ", "rho", ""],
];

/**
 * Restores the keys whose beginning a program has read as an entity, as in `¬es=` for `&notes=`.
 * crates/base/params/src/link/entities.rs applies the same rule.
 * @param {string} query
 */
export const withoutEntities = (query) =>
  ENTITY_KEYS.reduce((text, [character, name, rest]) => {
    const encoded = encodeURI(character);
    const damaged = new RegExp(`(?:${character}|${encoded}|${encoded.toLowerCase()}|&${name};)${rest}=`, "g");
    // A name, a note or a vector may contain a formula such as `ρ=1`.
    return text.replace(damaged, (match, at) => (!rest && /[:(][^&]*$/.test(text.slice(0, at)) ? match : `&${name}${rest}=`));
  }, query);

/**
 * Decodes a part of a query as browsers do, so that an invalid escape is no error.
 * @param {string} text
 */
export const decoded = (text) => new URLSearchParams(`k=${text.replace(/&/g, "%26")}`).get("k") ?? "";

/**
 * Returns the key of a `key=value` pair, in the form in which keys are compared.
 * @param {string} pair
 */
export const keyIn = (pair) =>
  decoded(pair.split("=")[0])
    .replace(/^(?:amp;)+|\s/g, "")
    .toLowerCase();

/** @param {string} pair */
const valueIn = (pair) => decoded(pair.replace(/^[^=]*=?/, ""));

/**
 * Escapes a value, but leaves the separators of lists and scripts readable.
 * @param {string | number} value
 */
const encoded = (value) => encodeURIComponent(value).replace(/%3A|%2C|%40/g, decodeURIComponent);

/** An immutable link. Its pairs stay as they were written, so that the module can report their mistakes. */
export class Link {
  #path;
  #query;
  #fragment;

  /** @param {string | Link} text a link or a full address: `ID`, `ID?n=5`, `?n=5` or `https://example.org/ID/?n=5#lanes` */
  constructor(text) {
    const [, path = "", query = "", fragment = ""] = /^([^?#]*)\??([^#]*)(.*)/s.exec(String(text)) ?? [];
    this.#path = path;
    this.#query = withoutEntities(query);
    this.#fragment = fragment;
  }

  /**
   * Returns a diagram's link with a query, which may start with its question mark.
   * @param {string} diagram
   * @param {string} [query]
   */
  static of(diagram, query = "") {
    return new Link(`${diagram}?${query.replace(/^\?/, "")}`);
  }

  /**
   * Reads a link that an earlier release has stored. Without a version, such a link has version 1.
   * @param {string | Link} text
   */
  static stored(text) {
    const link = new Link(text);
    return link.has("v") ? link : link.#withQuery(["v=1", link.#query].filter(Boolean).join("&"));
  }

  /** The diagram's id, which is the last segment of the path, or "". */
  get diagram() {
    return /([^/]*)\/?$/.exec(this.#path.replace(/\/index\.html$/, ""))?.[1] ?? "";
  }

  /** The query as written, without its question mark. */
  get query() {
    return this.#query;
  }

  /** The query for an address: with its question mark and with every bare `%` encoded, or "". */
  get search() {
    return this.#query && `?${this.#query.replace(/%(?![0-9a-f]{2})/gi, "%25")}`;
  }

  /** The fragment with its `#`, or "". */
  get fragment() {
    return this.#fragment;
  }

  /** The value of `v`, or null for a link that a person has typed. */
  get version() {
    return this.has("v") ? Number(this.get("v")) : null;
  }

  /** The `key=value` pairs as they were written. */
  get pairs() {
    return this.#query.split("&").filter(Boolean);
  }

  /**
   * The keys and their decoded values, in order.
   * @returns {[string, string][]}
   */
  get entries() {
    return this.pairs.map((pair) => [keyIn(pair), valueIn(pair)]);
  }

  /** @param {string} key */
  has(key) {
    return this.get(key) != null;
  }

  /**
   * Returns a key's decoded value, or null. If the link repeats the key, the last value counts.
   * @param {string} key
   */
  get(key) {
    return new Map(this.entries).get(keyIn(key)) ?? null;
  }

  /**
   * Returns the link with new values, which follow its other keys. The value true writes a key alone, as in `&play`.
   * The values null, undefined and false remove a key.
   * @param {Record<string, string | number | boolean | null | undefined>} values
   */
  with(values) {
    const added = Object.entries(values).flatMap(([key, value]) => {
      if (value == null || value === false) return [];
      return value === true ? key : `${key}=${encoded(value)}`;
    });
    const pairs = [...this.#pairsWithout(Object.keys(values)), ...added];
    const query = pairs.join("&");
    // Punctuation that already ended the link belongs to the sentence around it, and stays unprotected.
    const endsAsBefore = !added.length && this.#query.endsWith(pairs[pairs.length - 1]);
    return this.#withQuery(ENDING.test(query) && !endsAsBefore ? `${query}&` : query);
  }

  /** @param {...string} keys */
  without(...keys) {
    return this.with(Object.fromEntries(keys.map((key) => [key, null])));
  }

  /**
   * Returns the link in which the pairs of a query replace those with the same keys. `Link::query_with` in
   * crates/base/params/src/link.rs follows the same rule, and tests/links.json has the cases that both must pass.
   * @param {string} query
   */
  overridden(query) {
    const replaced = ["fp", ...query.split("&").map(keyIn)];
    // Other interventions are no longer those of the link's scenario and notes.
    if (replaced.includes("ev")) replaced.push("scenario", "notes");
    const added = query.replace(/^&+/, "");
    return added ? this.#withQuery([...this.#pairsWithout(replaced), added].join("&")) : this.without(...replaced);
  }

  /**
   * Returns true if another link has the same diagram and the same values, in any order and with any escapes.
   * @param {string | Link} text
   */
  equals(text) {
    const other = new Link(text);
    const [own, others] = [new Map(this.entries), new Map(other.entries)];
    return this.diagram === other.diagram && own.size === others.size && [...own].every(([key, value]) => others.get(key) === value);
  }

  toString() {
    return this.#path + (this.#query && `?${this.#query}`) + this.#fragment;
  }

  /** @param {string[]} keys */
  #pairsWithout(keys) {
    const removed = keys.map(keyIn);
    return this.pairs.filter((pair) => !removed.includes(keyIn(pair)));
  }

  /** @param {string} query */
  #withQuery(query) {
    return new Link(`${this.#path}?${query.replace(/#/g, "%23")}${this.#fragment}`);
  }
}
