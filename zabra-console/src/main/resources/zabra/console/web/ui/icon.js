import { h } from "preact";

const PATHS = {
  good: "M5 12.5l4.5 4.5L19 7.5",
  warn: "M12 6v8M12 18v.1",
  bad: "M7 7l10 10M17 7L7 17",
  plain: "M12 11v7M12 6.5v.1",
  theme: "M20 14.5A8.5 8.5 0 0 1 9.5 4 8.5 8.5 0 1 0 20 14.5z",
  parent: "M3 7a2 2 0 0 1 2-2h4l2 2.5h8a2 2 0 0 1 2 2V17a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2z",
  leaf: "M6 3.5h8l4.5 4.5v12.5H6zM13.5 4v4.5H18",
  ephemeral: "M12 3.5a8.5 8.5 0 1 0 .01 0zM12 7.5V12l3 2",
  lock: "M5.5 11h13v9h-13zM8 11V8a4 4 0 0 1 8 0v3",
};

/** @typedef {keyof typeof PATHS} IconName */

/** @param {IconName} name */
export function icon(name) {
  return h("svg", { class: "icon", viewBox: "0 0 24 24", "aria-hidden": true }, h("path", { d: PATHS[name] }));
}
