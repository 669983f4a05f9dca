// Converts the data of a znode. No conversion may change a byte that the user has not edited.

/** @param {string | null} base64 */
export const fromBase64 = (base64) => Uint8Array.from(atob(base64 ?? ""), (letter) => letter.charCodeAt(0));

/** @param {Uint8Array} bytes */
export const toBase64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

/**
 * Null if the bytes are not UTF-8 text.
 * @param {Uint8Array} bytes
 * @param {boolean} partial whether the bytes may end inside a character
 */
export function asText(bytes, partial = false) {
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes, { stream: partial });
    return /(?![\r\n\t])\p{Cc}/u.test(text) ? null : text;
  } catch {
    return null;
  }
}

/**
 * What a text area shows. It knows only LF, so the form says how the text becomes bytes again.
 * @typedef {{text: string, form: "lf" | "crlf" | "hex"}} Draft
 */

/**
 * Null if a text area would change a byte: for binary data, and for mixed line ends.
 * @param {Uint8Array} bytes
 * @returns {Draft | null}
 */
export function textDraft(bytes) {
  const text = asText(bytes);
  if (text === null) return null;
  if (!text.includes("\r")) return { text, form: "lf" };
  return /\r(?!\n)|(?<!\r)\n/.test(text) ? null : { text: text.replaceAll("\r\n", "\n"), form: "crlf" };
}

/** @param {Uint8Array} bytes @returns {Draft} */
export const hexDraft = (bytes) => ({ text: toHex(bytes), form: "hex" });

/** @param {Draft} draft */
export function draftBytes({ text, form }) {
  return form === "hex"
    ? fromHex(text)
    : new TextEncoder().encode(text.replace(/\r?\n/g, form === "crlf" ? "\r\n" : "\n"));
}

/** @param {Uint8Array} bytes */
function lines(bytes) {
  return Array.from({ length: Math.ceil(bytes.length / 16) }, (_, line) => bytes.subarray(line * 16, line * 16 + 16));
}

/** @param {Uint8Array} bytes */
export function toHex(bytes) {
  return lines(bytes)
    .map((line) => Array.from(line, (byte) => byte.toString(16).padStart(2, "0")).join(" "))
    .join("\n");
}

/** @param {string} text */
export function fromHex(text) {
  const pairs = text.match(/\S\S?/g) ?? [];
  if (!pairs.every((pair) => /^[0-9a-f]{2}$/i.test(pair))) throw new Error("Write each byte as two hex digits.");
  return Uint8Array.from(pairs, (pair) => Number.parseInt(pair, 16));
}

/**
 * With offsets and ASCII.
 * @param {Uint8Array} bytes
 */
export function hexDump(bytes) {
  return lines(bytes)
    .map((line, index) => {
      const letters = String.fromCharCode(...line).replace(/[^ -~]/g, ".");
      return `${(index * 16).toString(16).padStart(6, "0")}  ${toHex(line).padEnd(47)}  ${letters}`;
    })
    .join("\n");
}

/**
 * Whether the text is a JSON object or array.
 * @param {string} text
 */
export function isJson(text) {
  try {
    return JSON.parse(text) instanceof Object;
  } catch {
    return false;
  }
}

const INDENT_MAX = 30;

/**
 * Indents valid JSON. It keeps the text of each token, because parsing would round large numbers.
 * @param {string} json
 * @returns {[text: string, kind?: "key" | "string" | "literal"][]}
 */
export function jsonTokens(json) {
  const tokens = json.match(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\}|\[\]|[{}[\],:]|[^\s{}[\],:]+/g) ?? [];
  let depth = 0;
  /** @param {number} change */
  const newline = (change) => {
    depth += change;
    return `\n${"  ".repeat(Math.min(depth, INDENT_MAX))}`;
  };
  return tokens.map((token, index) => {
    if (token === "{" || token === "[") return [token + newline(1)];
    if (token === "}" || token === "]") return [newline(-1) + token];
    if (token === ",") return [token + newline(0)];
    if (token === ":") return [": "];
    if (tokens[index + 1] === ":") return [token, "key"];
    return [token, token.startsWith('"') ? "string" : "literal"];
  });
}
