// The token of a login. It is kept for this tab only: a cookie would also go to other ports of the host.

import { useLayoutEffect, useState } from "preact/hooks";

const TOKEN = "zabra-token";

/** A duplicated tab has the same token, and must hear of a logout also while it is hidden. */
const tabs = new BroadcastChannel(TOKEN);

/**
 * `changes` counts the changes of the token, and `logouts` those that the user has asked for.
 * `ended` says why the server no longer knows the login, and `asking` whether the form for a login is open.
 */
let login = { changes: 0, logouts: 0, ended: "", asking: false };

/** @type {Set<(next: typeof login) => void>} */
const listeners = new Set();

/** @param {Partial<typeof login>} change */
function update(change) {
  login = { ...login, ...change };
  for (const listener of listeners) listener(login);
}

export function useLogin() {
  const [, setShown] = useState(login);
  useLayoutEffect(() => {
    listeners.add(setShown);
    return () => void listeners.delete(setShown);
  }, []);
  return login;
}

/** Empty without a login. */
export const currentToken = () => sessionStorage.getItem(TOKEN) ?? "";

/** @param {string} token @param {Partial<typeof login>} change */
export function setToken(token, change = {}) {
  sessionStorage.setItem(TOKEN, token);
  update({ changes: login.changes + 1, ended: "", asking: false, ...change });
}

/** @param {boolean} asking */
export const askForLogin = (asking) => update({ asking });

const clear = () => setToken("", { logouts: login.logouts + 1 });

/** Removes the token, and all that it has shown, from this tab and its duplicates. */
export function forgetToken() {
  tabs.postMessage(currentToken());
  clear();
}

tabs.onmessage = ({ data }) => data === currentToken() && clear();
