// Names the shortcut of a key press, in a way that does not depend on the keyboard layout.

/** @type {Record<string, string | undefined>} The symbols of a US keyboard without and with Shift, by the key's position. */
const US_SYMBOLS = { BracketLeft: "[{", BracketRight: "]}", Comma: ",<", Equal: "=+", Minus: "-_", Period: ".>", Slash: "/?" };

/** One character of another script than Latin, such as a Cyrillic letter or a Persian digit. */
const NON_LATIN = /^[^ -~\p{Script=Latin}]$/u;

/** One printable ASCII character that is neither a letter nor a digit. */
const SYMBOL = /^[!-/:-@[-`{-~]$/;

/**
 * Returns the shortcut that a key press means, such as "p", "W", "]", "ArrowLeft" or "Ctrl+z". A letter is a capital only
 * with Shift, whatever the state of Caps Lock. "Ctrl" also stands for Command. A combination with Alt belongs to the
 * browser and gives "", unless the layout needs it to type a symbol.
 * @param {KeyboardEvent} event
 */
export function shortcutOf(event) {
  // A browser that fills in a form sends events without a key.
  const { key = "", altKey, ctrlKey, metaKey, shiftKey } = event;
  // Windows reports AltGr as Ctrl with Alt, and macOS types symbols with Option.
  if (altKey || event.getModifierState?.("AltGraph")) return !metaKey && SYMBOL.test(key) && key !== usCharacter(event) ? key : "";
  const typed = NON_LATIN.test(key) ? (usCharacter(event) ?? key) : key;
  const name = /^[a-z]$/i.test(typed) ? (shiftKey ? typed.toUpperCase() : typed.toLowerCase()) : typed;
  // eslint-disable-next-line messages/no-bare-text -- This name is never shown.
  return ctrlKey || metaKey ? `Ctrl+${name}` : name;
}

/**
 * Returns the character that the same key types on a US keyboard, if a shortcut could use it.
 * @param {KeyboardEvent} event
 */
function usCharacter({ code, shiftKey }) {
  if (/^Key[A-Z]$/.test(code) || (/^Digit\d$/.test(code) && !shiftKey)) return code.slice(-1);
  return US_SYMBOLS[code]?.[Number(shiftKey)];
}
