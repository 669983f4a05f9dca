import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { hasCode } from "../api.js";
import { askForLogin, useLogin } from "../token.js";
import { notice } from "./parts.js";
import { button, dialog, div, form, h2, input, label, span } from "./tags.js";

/**
 * @typedef {object} FormProps
 * @property {string} title
 * @property {string} action the text of the button that submits
 * @property {boolean} [danger]
 * @property {(values: Record<string, string>) => Promise<unknown>} submit if it fails, the form shows why
 * @property {() => void} [close]
 * @property {boolean} [disposable] whether its entries may go without a question
 * @property {boolean} [logsIn]
 * @property {Children} [children]
 */

/** @param {FormProps} props */
export function Form({ title, action, danger, submit, close, logsIn, children }) {
  const { ended, changes } = useLogin();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState("");
  useLayoutEffect(() => setProblem(""), [changes]);
  /** @param {Event & {currentTarget: HTMLFormElement}} event */
  async function onSubmit(event) {
    event.preventDefault();
    if (busy) return;
    const values = [...new FormData(event.currentTarget)].map(([name, value]) => [name, String(value)]);
    setBusy(true);
    try {
      await submit(Object.fromEntries(values));
      close?.();
    } catch (error) {
      const unknown = hasCode(error, "OFFLINE");
      if (!hasCode(error, "LOGIN_ENDED"))
        setProblem(/** @type {Error} */ (error).message + (unknown ? " It may have done what you asked." : ""));
    }
    setBusy(false);
  }
  return form(
    { onSubmit },
    h2("", title),
    children,
    !logsIn && endedNotice(ended),
    problem && notice("bad", problem),
    div(
      "row end",
      close && button({ type: "button", onClick: close }, "Cancel"),
      button({ class: danger ? "danger" : "primary", "aria-disabled": busy }, action),
    ),
  );
}

/** @param {string} why empty unless the server has ended the login */
export const endedNotice = (why) =>
  why && notice("warn", why, button({ type: "button", onClick: () => askForLogin(true) }, "Log in again"));

/**
 * A form in a modal dialog. The browser traps the focus, and gives it back.
 * What the user has typed goes only by a save, by Cancel or by a logout.
 * @param {FormProps} props
 */
export function Dialog(props) {
  const ref = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const hasDraft = useRef(false);
  const [kept, setKept] = useState(false);
  const { changes } = useLogin();
  const openedAt = useRef(changes);
  function close() {
    hasDraft.current = false;
    ref.current?.close();
  }
  function onClose() {
    if (!hasDraft.current) return props.close?.();
    ref.current?.showModal();
    setKept(true);
  }
  function onInput() {
    hasDraft.current = !props.disposable;
  }
  useLayoutEffect(() => {
    ref.current?.showModal();
    /** @param {Event} event */
    const ask = (event) => hasDraft.current && event.preventDefault();
    addEventListener("beforeunload", ask);
    return () => removeEventListener("beforeunload", ask);
  }, []);
  useLayoutEffect(() => {
    // The dialog may show what only the earlier login could read.
    if (changes !== openedAt.current && !hasDraft.current) close();
  }, [changes]);
  return dialog(
    { ref, onClose, onInput, "aria-label": props.title },
    h(
      Form,
      { ...props, close },
      props.children,
      kept && notice("warn", "Your entries are not saved. To discard them, press Cancel."),
    ),
  );
}

/** @type {(content: Children) => void} */
let show = () => {};

/** Holds the open dialog outside the views, so that a draft outlasts Back and the end of a login. */
export function Dialogs() {
  const [shown, setShown] = useState(/** @type {{content?: Children}} */ ({}));
  show = (content) => setShown({ content });
  return shown.content;
}

/**
 * A dialog keeps the values with which it was opened while the view refreshes, so a change is checked against the
 * version that the user saw.
 * @param {(close: () => void) => Children} build
 */
export const openDialog = (build) => show(build(() => show(null)));

/** Becomes true when the dialog closes, so that its work in several steps can stop. */
export function useCancelled() {
  const cancelled = useRef(false);
  useLayoutEffect(
    () => () => {
      cancelled.current = true;
    },
    [],
  );
  return cancelled;
}

/** @param {string} name @param {Children} control */
export const field = (name, control) => label("field", span("", name), control);

/**
 * @param {string} text
 * @param {{name?: string, checked?: boolean, defaultChecked?: boolean, onChange?: () => void}} props
 */
export const checkbox = (text, props) => label("check", input({ type: "checkbox", ...props }), text);
