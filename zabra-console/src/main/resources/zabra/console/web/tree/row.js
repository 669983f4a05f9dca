import { plural, size, visible } from "../ui/format.js";
import { icon } from "../ui/icon.js";
import { a, span } from "../ui/tags.js";

/**
 * One znode in the list.
 * @param {ChildRow} row
 * @param {string} href
 * @param {boolean} selected
 */
export function znodeRow(row, href, selected) {
  const [symbol, aside] = describe(row);
  return a(
    { key: row.name, class: `child ${symbol}`, title: visible(row.name), href, "aria-current": selected },
    icon(symbol),
    span("name mono", visible(row.name)),
    span("muted", aside),
  );
}

/** @param {ChildRow} row @returns {[import("../ui/icon.js").IconName, string]} */
function describe({ children, bytes, ephemeral }) {
  if (bytes === undefined) return ["lock", "protected"];
  if (children) return ["parent", plural(children, "child", "children")];
  return ephemeral ? ["ephemeral", "ephemeral"] : ["leaf", size(bytes)];
}
