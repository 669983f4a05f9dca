import { h } from "preact";
import { useEffect } from "preact/hooks";
import { link, useFilterText } from "../route.js";
import { checkbox } from "../ui/form.js";
import { plural, whole } from "../ui/format.js";
import { empty, loaded } from "../ui/parts.js";
import { a, button, div, input, li, ol, p, section, span } from "../ui/tags.js";
import { useChildPage } from "./listing.js";
import { Outline } from "./outline.js";
import { childPath } from "./paths.js";
import { znodeRow } from "./row.js";

/** @param {{parent: string, query: ViewProps["query"], changes: number}} props */
export function ChildList({ parent, query, changes }) {
  const filter = query.find ?? "";
  const deep = Boolean(query.deep && filter);
  const around = filter || query.after ? undefined : query.around;
  const { result, live } = useChildPage({ path: parent, filter, deep, after: query.after ?? "", around }, changes);
  useEffect(scrollToSelected, [parent, Boolean(result.value)]);
  useEffect(() => {
    addEventListener("keydown", moveFocus);
    return () => removeEventListener("keydown", moveFocus);
  }, []);
  return section(
    { class: "card children", "aria-label": "Children" },
    h(SearchBox, { query }),
    h(
      Outline,
      { path: parent, selected: query.path ?? "/", changes },
      loaded(result, (page) => [
        page.rows.length === 0 && empty(filter ? "No name matches" : "No children"),
        ol(
          "",
          page.rows.map((row) => li({ key: row.name }, childLink(parent, row, query))),
        ),
        !page.complete && p("note", "The search stopped early. Type more, or search in a smaller subtree."),
        page.unreadable > 0 && p("note", `The search could not read ${plural(page.unreadable, "subtree")}.`),
        pager(page, query, !live && button({ class: "text", onClick: result.reload }, "Refresh")),
      ]),
    ),
  );
}

/** Scrolls only the list, and not the page. */
function scrollToSelected() {
  const row = /** @type {HTMLElement | null} */ (document.querySelector('li > .child[aria-current="true"]'));
  const list = row?.closest("ol");
  if (row && list) list.scrollTop = row.offsetTop - list.clientHeight / 2;
}

/**
 * Filters while the user types. Enter opens a path.
 * @param {{query: ViewProps["query"]}} props
 */
function SearchBox({ query }) {
  const { text, setText } = useFilterText("tree", query, (typed) => !typed.startsWith("/"));
  return div(
    "search",
    input({
      id: "search",
      type: "search",
      value: text,
      placeholder: "Find a name, or go to a /path",
      "aria-label": "Find a name",
      autocomplete: "off",
      onInput: (event) => setText(event.currentTarget.value),
      onKeyDown: (event) => {
        if (event.key === "Enter" && text.startsWith("/"))
          location.assign(link("tree", { path: text.replace(/\/+$/, "") }));
      },
    }),
    checkbox("All levels", {
      checked: Boolean(query.deep),
      onChange: () => location.replace(link("tree", { ...query, deep: query.deep ? "" : "1", after: "" })),
    }),
  );
}

/**
 * A child without children keeps the list as it is.
 * @param {string} parent
 * @param {ChildRow} row
 * @param {ViewProps["query"]} query
 */
function childLink(parent, row, query) {
  const path = childPath(parent, row.name);
  return znodeRow(
    row,
    link("tree", row.children ? { path } : { ...query, path, in: parent, as: "" }),
    path === query.path,
  );
}

/** @param {ChildPage} page @param {ViewProps["query"]} query @param {Children} refresh */
function pager({ rows, before, matches }, query, refresh) {
  const end = before + rows.length;
  return (
    matches > 0 &&
    div(
      "row spread note",
      span(
        "",
        rows.length === matches
          ? plural(matches, "znode")
          : `${whole(Math.min(before + 1, end))}–${whole(end)} of ${whole(matches)}`,
      ),
      span(
        "row",
        refresh,
        before > 0 && a({ href: link("tree", { ...query, after: "", around: "" }) }, "First"),
        end < matches && a({ href: link("tree", { ...query, after: rows.at(-1)?.name }) }, "Next"),
      ),
    )
  );
}

/**
 * The arrow keys move in the list, open a child, and go up.
 * @param {KeyboardEvent} event
 */
function moveFocus(event) {
  const focused = /** @type {HTMLElement} */ (document.activeElement);
  if (!focused.matches("body, .top a, .child, #search") || event.altKey || event.metaKey || event.ctrlKey) return;
  const rows = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("li > .child")]);
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) {
    event.preventDefault();
    rows[rows.indexOf(focused) + step]?.focus();
  }
  if (event.key === "ArrowRight" && rows.includes(focused)) focused.click();
  if (event.key === "ArrowLeft" && focused.id !== "search") document.getElementById("up")?.click();
}
