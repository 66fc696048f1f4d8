// The properties of <bivalent-figure> that reflect its attributes.

import { ATTRIBUTES, isOn, performs, SWITCHES } from "./attributes.js";

/**
 * Defines a property for each attribute.
 * @param {HTMLElement} prototype
 */
export function reflectAttributes(prototype) {
  for (const name of ATTRIBUTES) {
    const isSwitch = SWITCHES.includes(name);
    Object.defineProperty(prototype, name, {
      configurable: true,
      enumerable: true,
      get() {
        if (name === "perform") return performs(this);
        return isSwitch ? isOn(this, name) : this.getAttribute(name);
      },
      set(value) {
        if (name === "perform" && String(value) !== "false") return void this.removeAttribute(name);
        // Frameworks pass an attribute without a value as the empty string, which therefore means "on".
        const absent = isSwitch ? value !== "" && (!value || value === "false") : value == null;
        if (absent) this.removeAttribute(name);
        else this.setAttribute(name, isSwitch ? "" : value);
      },
    });
  }
}

/**
 * Applies the properties that a page set before the element was defined. They would hide the accessors.
 * @param {HTMLElement} el
 */
export function upgradeProperties(el) {
  for (const name of ATTRIBUTES.filter((name) => Object.getOwnPropertyDescriptor(el, name))) {
    const value = el[name];
    delete el[name];
    // A page that assigns a property to itself, as MkDocs Material does with `src`, has read `undefined`.
    if (value !== undefined) el[name] = value;
  }
}
