// The URL holds the view and all that is selected in it, so that a link shows the same to somebody else.

import { useLayoutEffect, useRef, useState } from "preact/hooks";

/** @param {string} view @param {ViewProps["query"]} query */
export function link(view, query = {}) {
  const pairs = Object.entries(query).flatMap(([name, value]) => (value ? [[name, value]] : []));
  const text = new URLSearchParams(pairs).toString().replaceAll("%2F", "/");
  return `#/${view}${text && `?${text}`}`;
}

let searchWanted = false;

/** Opens the tree, with the focus in its search field. */
export function openSearch() {
  searchWanted = true;
  location.assign(link("tree"));
}

/**
 * The text of a search field. It goes into the URL as `find` when the user pauses, and the list begins again.
 * @param {string} view
 * @param {ViewProps["query"]} query
 * @param {(text: string) => boolean} isFilter
 */
export function useFilterText(view, query, isFilter = () => true) {
  const filter = query.find ?? "";
  const [text, setText] = useState(filter);
  const sent = useRef(/** @type {string | null} */ (null));
  useLayoutEffect(() => {
    // When the field's own text arrives in the URL, the user may have typed more.
    if (filter !== sent.current) setText(filter);
    sent.current = null;
  }, [query.path ?? "/", filter]);
  useLayoutEffect(() => {
    if (searchWanted) document.getElementById("search")?.focus();
    searchWanted = false;
  }, []);
  useLayoutEffect(() => {
    if (text === filter || !isFilter(text)) return;
    const timer = setTimeout(() => {
      sent.current = text;
      location.replace(link(view, { ...query, find: text, after: "" }));
    }, 300);
    return () => clearTimeout(timer);
  }, [text, link(view, query)]);
  return { text, setText };
}

export function useRoute() {
  const [hash, setHash] = useState(location.hash);
  useLayoutEffect(() => {
    const changed = () => setHash(location.hash);
    addEventListener("hashchange", changed);
    return () => removeEventListener("hashchange", changed);
  }, []);
  const [, view = "", query = ""] = /^#\/([^?]*)(.*)$/.exec(hash) ?? [];
  return { view, query: Object.fromEntries(new URLSearchParams(query)) };
}
