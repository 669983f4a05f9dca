// Small parts that all views use.

import { link } from "../route.js";
import { visible } from "./format.js";
import { icon } from "./icon.js";
import {
  a,
  button,
  dd,
  div,
  dl,
  dt,
  h2,
  header,
  nav,
  p,
  section,
  span,
  strong,
  table,
  tbody,
  td,
  th,
  thead,
  tr,
} from "./tags.js";

/** @param {string} title @param {Children} aside @param {Children[]} content */
export function card(title, aside, ...content) {
  return section(
    { class: "card", "aria-label": title },
    header("", h2("", title), div("row muted", aside)),
    ...content,
  );
}

/** @param {Tone} tone @param {string} text */
export const badge = (tone, text) => span(`badge ${tone}`, text);

/**
 * A badge that shows its reason at a click, a tap or a key.
 * @param {string} text
 * @param {string} reason
 */
export function explainedBadge(text, reason) {
  const id = text.replaceAll(" ", "-");
  return [
    button({ class: "badge", popovertarget: id }, text),
    div({ id, class: "card note", popover: "auto" }, reason),
  ];
}

/** @param {Tone} tone @param {string} text @param {Children} [actions] */
export const notice = (tone, text, actions) => div({ class: `notice ${tone}`, role: "alert" }, span("", text), actions);

/** @param {string} title @param {Children} [text] @param {import("./icon.js").IconName} [symbol] */
export const empty = (title, text, symbol) =>
  div("empty", symbol && icon(symbol), strong("", title), text && p("", text));

export const loading = () => div({ class: "empty loading", role: "status" }, "Loading…");

/**
 * Names with values.
 * @param {string} style
 * @param {Record<string, Children>} values
 */
export function facts(style, values) {
  return dl(
    style,
    Object.entries(values).map(([name, value]) => div("", dt("", name), dd("", value))),
  );
}

/**
 * Links of which one is selected.
 * @param {string} name
 * @param {Record<string, string>} titles by value
 * @param {string} selected
 * @param {(value: string) => string} href
 */
export function choices(name, titles, selected, href) {
  return nav(
    { class: "choices", "aria-label": name },
    Object.entries(titles).map(([value, title]) => a({ href: href(value), "aria-current": value === selected }, title)),
  );
}

/**
 * @template T
 * @typedef {[title: string, cell: (row: T) => Children, style?: string]} Column
 */

/**
 * @template T
 * @param {T[]} rows
 * @param {(row: T) => unknown} subject what a row is about. The row keeps the focus while other rows come and go
 * @param {string} ifEmpty
 * @param {Column<T>[]} columns
 */
export function dataTable(rows, subject, ifEmpty, columns) {
  if (rows.length === 0) return empty(ifEmpty);
  /** @type {Map<string, number>} */
  const counts = new Map();
  /** @param {T} row rows about the same subject are numbered */
  function keyOf(row) {
    const name = JSON.stringify(subject(row));
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return `${counts.get(name)} ${name}`;
  }
  return div(
    "scroll",
    table(
      "",
      thead(
        "",
        tr(
          "",
          columns.map(([title, , style = ""]) => th(style, title)),
        ),
      ),
      tbody(
        "",
        rows.map((row) =>
          tr(
            { key: keyOf(row) },
            columns.map(([title, cell, style]) => td({ class: style, "aria-description": title }, cell(row))),
          ),
        ),
      ),
    ),
  );
}

/**
 * Shows the value of a call, or why there is none.
 * @template T
 * @param {import("../api.js").Result<T>} result
 * @param {(value: T) => Children} content
 */
export function loaded({ value, error }, content) {
  if (value) return content(value);
  switch (error?.code) {
    case undefined:
      return loading();
    case "NOAUTH":
      return empty("No permission", error.message, "lock");
    case "NOT_ADMINISTRATOR":
      return empty("Only for administrators", error.message, "lock");
    case "NONODE":
      return empty("Not found", error.message, "leaf");
    case "NO_QUORUM":
      return empty("No quorum", ["The ", a({ href: link("overview") }, "overview"), " says why."], "warn");
    default:
      return empty("This could not be loaded", error?.message, "warn");
  }
}

/**
 * Warns if the value of a call is no longer current.
 * @param {import("../api.js").Result<unknown>} result
 */
export function staleNotice({ value, error }) {
  return Boolean(value) && error && notice("warn", `${error.message} What you see may be out of date.`);
}

/**
 * The same, and names each member that a report lacks.
 * @param {import("../api.js").Result<Merged>} result
 */
export function reportNotices(result) {
  return [
    staleNotice(result),
    result.value?.servers.map(
      ({ server, problem }) => problem && notice("warn", `Server ${server} is missing: ${visible(problem)}`),
    ),
  ];
}
