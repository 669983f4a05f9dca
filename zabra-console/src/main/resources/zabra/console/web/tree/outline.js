import { h } from "preact";
import { link } from "../route.js";
import { visible, whole } from "../ui/format.js";
import { icon } from "../ui/icon.js";
import { a, div, span } from "../ui/tags.js";
import { useChildPage } from "./listing.js";
import { ancestors, childPath, nameOf, parentPath } from "./paths.js";
import { znodeRow } from "./row.js";

const ANCESTORS_MAX = 6;
const SIBLINGS_ON_EACH_SIDE = 3;

/**
 * Shows the znode whose children are listed below its ancestors, and between its nearest siblings.
 * @param {{path: string, selected: string, changes: number, children?: Children}} props
 */
export function Outline({ path, selected, changes, children }) {
  const own = [parentRow(path, { "aria-current": path === selected }), div("nested", children)];
  if (path === "/") return own;
  return ancestors(path, ANCESTORS_MAX).reduceRight(
    (inner, ancestor) => [parentRow(ancestor, ancestor === parentPath(path) ? { id: "up" } : {}), div("nested", inner)],
    /** @type {Children} */ (h(Siblings, { path, changes }, own)),
  );
}

/** @param {string} path @param {{id?: string, "aria-current"?: boolean}} marks */
function parentRow(path, marks) {
  return a(
    { class: "child parent opened", title: visible(path), href: link("tree", { path }), ...marks },
    icon("parent"),
    span("name mono", visible(nameOf(path)) || "/"),
  );
}

/**
 * A user who may not list the parent sees no siblings.
 * @param {{path: string, changes: number, children?: Children}} props
 */
function Siblings({ path, changes, children }) {
  const [parent, name] = [parentPath(path), nameOf(path)];
  const { result } = useChildPage({ path: parent, filter: "", deep: false, after: "", around: name }, changes);
  const { rows = [], matches = 0 } = result.value ?? {};
  const earlier = rows.filter((row) => row.name < name).slice(-SIBLINGS_ON_EACH_SIDE);
  const later = rows.filter((row) => row.name > name).slice(0, SIBLINGS_ON_EACH_SIDE);
  const others = matches - earlier.length - later.length - 1;
  /** @param {ChildRow} row */
  const sibling = (row) => znodeRow(row, link("tree", { path: childPath(parent, row.name) }), false);
  return [
    earlier.map(sibling),
    children,
    later.map(sibling),
    others > 0 &&
      a({ class: "child muted", href: link("tree", { path, in: parent, around: name }) }, `${whole(others)} more`),
  ];
}
