// Runs the search for the history of a znode, piece by piece.

import { useEffect, useRef, useState } from "preact/hooks";
import { call, hasCode } from "../api.js";

/** The search pauses when it has found this many more changes. */
const CHANGES_MAX = 20;
const BUSY_PAUSE_MILLIS = 500;
const BUSY_TRIES_MAX = 20;

/**
 * A text that changes with the data, the ACL and the existence of a znode. It is empty if that is unknown.
 * @param {ZnodeAcl | undefined} znode @param {unknown} [error]
 */
export function revisionOf(znode, error) {
  if (znode) return `${znode.stat.mzxid} ${znode.stat.aversion}`;
  return hasCode(error, "NONODE") ? "missing" : "";
}

/** @type {{pieces: HistoryPiece[], revision: string, running: boolean, waiting: boolean, problem: string}} */
const BEGINNING = { pieces: [], revision: "", running: true, waiting: false, problem: "" };

/**
 * Searches until it has enough changes, the history ends, or the user stops or leaves.
 * @param {string} path
 */
export function useSearch(path) {
  const [state, setState] = useState(BEGINNING);
  /** The random name of the running search, by which the server can end it. */
  const current = useRef("");
  function stop() {
    if (current.current) call("history-end", { search: current.current }, { keepalive: true }).catch(() => {});
    current.current = "";
    setState((old) => ({ ...old, running: false }));
  }
  /** @param {HistoryPiece[]} pieces those that the page has already */
  async function run(pieces) {
    stop();
    const search = crypto.getRandomValues(new Uint32Array(4)).join("-");
    current.current = search;
    /** @param {Partial<typeof state>} change */
    const update = (change) => current.current === search && setState((old) => ({ ...old, ...change }));
    update(pieces.length > 0 ? { running: true, problem: "" } : BEGINNING);
    if (pieces.length === 0) {
      update({ revision: await call("acl", { path }).then(revisionOf, (error) => revisionOf(undefined, error)) });
    }
    for (let found = 0, tries = 0; current.current === search && found < CHANGES_MAX; ) {
      try {
        const piece = await call("history", { path, search, ticket: pieces.at(-1)?.ticket ?? undefined });
        pieces = [...pieces, piece];
        update({ pieces, waiting: false });
        if (!piece.ticket) break;
        [found, tries] = [found + piece.changes.length, 0];
      } catch (error) {
        if (!hasCode(error, "BUSY") || ++tries > BUSY_TRIES_MAX) {
          update({ problem: /** @type {Error} */ (error).message });
          break;
        }
        update({ waiting: true });
        await new Promise((resume) => setTimeout(resume, BUSY_PAUSE_MILLIS));
      }
    }
    update({ running: false, waiting: false });
    if (current.current === search) current.current = "";
  }
  useEffect(() => {
    run([]);
    addEventListener("pagehide", stop);
    return () => {
      removeEventListener("pagehide", stop);
      stop();
    };
  }, []);
  return { ...state, again: () => run([]), older: () => run(state.pieces), stop };
}
