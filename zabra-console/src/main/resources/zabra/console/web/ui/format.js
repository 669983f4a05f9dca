// Formats numbers, times and clients' text.

const WHOLE = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });

/** @param {number} value */
export const whole = (value) => WHOLE.format(value);

/**
 * Three digits at most: 12.3K.
 * @param {number} value
 */
export const short = (value) => SHORT.format(value);

/**
 * Keeps the decimals of a small number.
 * @param {number} value
 */
export const decimal = (value) => (value < 10 ? String(Number(value.toPrecision(2))) : whole(value));

/** @param {number} count @param {string} one @param {string} many */
export const plural = (count, one, many = `${one}s`) => `${whole(count)} ${count === 1 ? one : many}`;

/** @param {number} bytes */
export function size(bytes) {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${decimal(bytes / 1024 ** power)} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

/** @param {number} millis */
export function duration(millis) {
  const seconds = millis / 1000;
  if (seconds < 120) return plural(Math.round(seconds), "second");
  if (seconds < 7200) return plural(Math.round(seconds / 60), "minute");
  return seconds < 172_800 ? plural(Math.round(seconds / 3600), "hour") : plural(Math.round(seconds / 86_400), "day");
}

/**
 * In the browser's time zone. The Swedish format is that of ISO 8601.
 * @param {number} millis
 */
export const dateTime = (millis) => new Date(millis).toLocaleString("sv");

/**
 * Without the date if it is today.
 * @param {number} millis
 */
export const moment = (millis) => dateTime(millis).replace(dateTime(Date.now()).slice(0, 11), "");

/**
 * A text that begins with an identity, such as ip:10.0.0.7, keeps its spelling.
 * @param {string} text
 */
export const capitalize = (text) => (/^[\w-]+:\S/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1));

/**
 * Shows characters that are invisible, or that change the direction of text, as escapes.
 * @param {string} text
 */
export const visible = (text) =>
  text.replace(/(?![\n\t])[\p{Cc}\p{Cf}]/gu, (found) => `\\u${found.codePointAt(0)?.toString(16).padStart(4, "0")}`);

/**
 * Like {@link visible}, without the middle of a text that would fill the screen. A space at its end is an escape, too.
 * @param {string} text
 */
export const brief = (text, max = 120) =>
  visible(text.length > max ? `${text.slice(0, max / 2)}…${text.slice(-max / 2)}` : text).replace(/ $/, "\\u0020");
