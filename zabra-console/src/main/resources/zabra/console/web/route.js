// The URL holds the view and all that is selected in it, so that a link shows the same to somebody else.

import { useLayoutEffect, useState } from "preact/hooks";

/** @param {string} view @param {ViewProps["query"]} query */
export function link(view, query = {}) {
  const pairs = Object.entries(query).flatMap(([name, value]) => (value ? [[name, value]] : []));
  const text = new URLSearchParams(pairs).toString().replaceAll("%2F", "/");
  return `#/${view}${text && `?${text}`}`;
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
