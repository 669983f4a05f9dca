// Calls the server. The token of a login is kept for this tab only: a cookie would also go to other ports of the host.

import { useEffect, useState } from "preact/hooks";

const TOKEN = "zabra-token";
const TIMEOUT_MILLIS = 15_000;

export class ApiError extends Error {
  /** @param {string} code @param {string} message */
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}

/**
 * @template {keyof Calls} N
 * @param {N} name
 * @param {Calls[N][0]} request
 * @returns {Promise<Calls[N][1]>}
 */
export async function call(name, request) {
  const response = await fetch(`api/${name}`, {
    method: "POST",
    headers: { "Content-Type": "application/json", "Zabra-Token": sessionStorage.getItem(TOKEN) ?? "" },
    body: JSON.stringify(request),
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  }).catch(() => {
    throw new ApiError("OFFLINE", "The server does not answer.");
  });
  const reply = await response.json().catch(() => {
    throw new ApiError("FAILED", `The server sent no valid answer (HTTP ${response.status}).`);
  });
  if (!response.ok) throw new ApiError(reply.error, reply.message);
  return reply;
}

/** @param {Calls["login"][0]} password */
export async function logIn(password) {
  sessionStorage.setItem(TOKEN, (await call("login", password)).token);
  location.reload();
}

/** Forgets the login, also if the server does not answer. The reload removes what the user has seen. */
export async function logOut() {
  await Promise.allSettled([call("logout", {})]);
  sessionStorage.removeItem(TOKEN);
  location.reload();
}

/**
 * `asked` is when the call for the value began, by `performance.now`.
 * @template T
 * @typedef {{value?: T, asked?: number, error?: ApiError, reload: () => void}} Result
 */

/** Errors that pass. The last value stays on the page, and the call is repeated. */
const PASSING = ["OFFLINE", "NO_QUORUM", "CONNECTIONLOSS", "BUSY", "FAILED", "LOGIN_ENDED"];
const RETRY_MILLIS = 2000;

/**
 * Calls the server, and repeats the call while the tab is visible.
 * @template {keyof Calls} N
 * @param {N} name
 * @param {Calls[N][0]} request
 * @param {number} pauseMillis 0 for one call
 * @returns {Result<Calls[N][1]>}
 */
export function useCall(name, request, pauseMillis) {
  const key = JSON.stringify([name, request]);
  const [state, setState] = useState(
    /** @type {{key: string, value?: Calls[N][1], asked?: number, error?: ApiError}} */ ({ key }),
  );
  const [round, setRound] = useState(0);
  useEffect(() => {
    let active = true;
    /** @param {number} millis */
    const repeat = (millis) => {
      if (millis) setTimeout(() => active && (document.hidden ? repeat(millis) : run()), millis);
    };
    const run = (asked = performance.now()) =>
      call(name, request).then(
        (value) => {
          if (active) setState({ key, value, asked });
          repeat(pauseMillis);
        },
        (error) => {
          const passing = PASSING.includes(error.code);
          if (active) setState((old) => ({ key, error, value: passing && old.key === key ? old.value : undefined }));
          repeat(passing ? RETRY_MILLIS : pauseMillis);
        },
      );
    run();
    return () => {
      active = false;
    };
  }, [key, round]);
  return { ...(state.key === key ? state : {}), reload: () => setRound((count) => count + 1) };
}
