// Calls the server.

import { useEffect, useState } from "preact/hooks";
import { currentToken, forgetToken, setToken, useLogin } from "./token.js";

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
 * @param {{keepalive?: boolean}} options with `keepalive`, the call outlasts the page
 * @returns {Promise<Calls[N][1]>}
 */
export async function call(name, request, { keepalive } = {}) {
  const token = currentToken();
  const response = await fetch(`api/${name}`, {
    method: "POST",
    headers: { "Content-Type": "application/json", "Zabra-Token": token },
    body: JSON.stringify(request),
    keepalive,
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  }).catch(() => {
    throw new ApiError("OFFLINE", "The server does not answer.");
  });
  const reply = await response.json().catch(() => {
    throw new ApiError("FAILED", `The server sent no valid answer (HTTP ${response.status}).`);
  });
  if (reply.error === "LOGIN_ENDED" && token && token === currentToken()) setToken("", { ended: reply.message });
  if (!response.ok) throw new ApiError(reply.error, reply.message);
  return reply;
}

/** @param {Calls["login"][0]} password */
export async function logIn(password) {
  setToken((await call("login", password)).token);
}

/** Clears the page at once. If the server does not answer, the login ends there when it has been idle. */
export function logOut() {
  call("logout", {}).catch(() => {});
  forgetToken();
}

/** @param {unknown} error @param {string[]} codes */
export const hasCode = (error, ...codes) => error instanceof ApiError && codes.includes(error.code);

/**
 * `asked` and `answered` are when the call for the value began and ended, by `performance.now`.
 * @template T
 * @typedef {{value?: T, asked?: number, answered?: number, error?: ApiError, reload: () => void}} Result
 */

/** Errors that pass. The last value stays on the page, and the call is repeated. */
const PASSING = ["OFFLINE", "NO_QUORUM", "CONNECTIONLOSS", "BUSY", "FAILED"];
const RETRY_MILLIS = 2000;
const PAUSE_MILLIS_MIN = 50;

/**
 * Calls the server, and repeats the call while the tab is visible. A value goes when the login changes.
 * @template {keyof Calls} N
 * @param {N} name
 * @param {Calls[N][0]} request
 * @param {number} periodMillis from the beginning of one call to that of the next; 0 for one call
 * @returns {Result<Calls[N][1]>}
 */
export function useCall(name, request, periodMillis) {
  const key = JSON.stringify([name, request, useLogin().changes]);
  const [state, setState] = useState(
    /** @type {{key: string, value?: Calls[N][1], asked?: number, answered?: number, error?: ApiError}} */ ({ key }),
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
          if (active) setState({ key, value, asked, answered: performance.now() });
          repeat(periodMillis && Math.max(PAUSE_MILLIS_MIN, asked + periodMillis - performance.now()));
        },
        (error) => {
          const passing = PASSING.includes(error.code);
          if (active) setState((old) => ({ key, error, value: passing && old.key === key ? old.value : undefined }));
          repeat(passing ? RETRY_MILLIS : periodMillis);
        },
      );
    run();
    return () => {
      active = false;
    };
  }, [key, round]);
  return { ...(state.key === key ? state : {}), reload: () => setRound((count) => count + 1) };
}
