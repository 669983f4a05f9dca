// One function for each HTML element. Unlike JSX they need no compiler, and unlike templates their types are checked.

import { h } from "preact";

/**
 * The function's first argument is the element's class, or its attributes. Strings among the children stay text.
 * @template {keyof import("preact").JSX.IntrinsicElements} T
 * @param {T} name
 * @returns {(props: string | import("preact").JSX.IntrinsicElements[T], ...children: Children[]) => Children}
 */
function tag(name) {
  return (props, ...children) =>
    h(
      String(name),
      /** @type {object} */ (typeof props === "string" ? { class: props || undefined } : props),
      ...children,
    );
}

export const a = tag("a");
export const button = tag("button");
export const dd = tag("dd");
export const details = tag("details");
export const dialog = tag("dialog");
export const div = tag("div");
export const dl = tag("dl");
export const dt = tag("dt");
export const fieldset = tag("fieldset");
export const footer = tag("footer");
export const form = tag("form");
export const h1 = tag("h1");
export const h2 = tag("h2");
export const header = tag("header");
export const img = tag("img");
export const input = tag("input");
export const kbd = tag("kbd");
export const label = tag("label");
export const legend = tag("legend");
export const li = tag("li");
export const main = tag("main");
export const nav = tag("nav");
export const ol = tag("ol");
export const option = tag("option");
export const p = tag("p");
export const pre = tag("pre");
export const section = tag("section");
export const select = tag("select");
export const span = tag("span");
export const strong = tag("strong");
export const summary = tag("summary");
export const table = tag("table");
export const tbody = tag("tbody");
export const td = tag("td");
export const textarea = tag("textarea");
export const th = tag("th");
export const thead = tag("thead");
export const tr = tag("tr");
