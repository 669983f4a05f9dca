// The URL holds the view and all that is selected in it, so that a link shows the same to somebody else.

import { useLayoutEffect, useState } from "preact/hooks";

/** @param {string} view @param {ViewProps["query"]} query */
export function link(view, query = {}) {
  const pairs = Object.entries(query).flatMap(([name, value]) => (value ? [[name, value]] : []));
  const text = new URLSearchParams(pairs).toString().replaceAll("%2F", "/");
  return `#/${view}${text && `?${text}`}`;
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
  useLayoutEffect(() => setText(filter), [query.in ?? query.path ?? "/", filter]);
  useLayoutEffect(() => {
    if (text === filter || !isFilter(text)) return;
    const timer = setTimeout(() => location.replace(link(view, { ...query, find: text, after: "" })), 300);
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
