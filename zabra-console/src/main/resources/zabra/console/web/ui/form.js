import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ApiError } from "../api.js";
import { notice } from "./parts.js";
import { button, dialog, div, form, h2, input, label, span } from "./tags.js";

/**
 * @typedef {object} FormProps
 * @property {string} title
 * @property {string} action the text of the button that submits
 * @property {boolean} [danger]
 * @property {(values: Record<string, string>) => Promise<unknown>} submit if it fails, the form shows why
 * @property {() => void} [close]
 * @property {Children} [children]
 */

/** @param {FormProps} props */
export function Form({ title, action, danger, submit, close, children }) {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState("");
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
      const unknown = error instanceof ApiError && error.code === "OFFLINE";
      setProblem(/** @type {Error} */ (error).message + (unknown ? " It may have done what you asked." : ""));
    }
    setBusy(false);
  }
  return form(
    { onSubmit },
    h2("", title),
    children,
    problem && notice("bad", problem),
    div(
      "row end",
      close && button({ type: "button", onClick: close }, "Cancel"),
      button({ class: danger ? "danger" : "primary", "aria-disabled": busy }, action),
    ),
  );
}

/**
 * A form in a modal dialog. The browser traps the focus, and gives it back.
 * @param {FormProps} props
 */
export function Dialog(props) {
  const ref = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => ref.current?.showModal(), []);
  return dialog(
    { ref, onClose: props.close, "aria-label": props.title },
    h(Form, { ...props, close: () => ref.current?.close() }),
  );
}

/**
 * The dialog of a view. It keeps the values with which it was opened while the view refreshes, so a change is checked
 * against the version that the user saw.
 * @returns {[Children, (build: (close: () => void) => Children) => void]}
 */
export function useDialog() {
  const [shown, setShown] = useState(/** @type {{content?: Children}} */ ({}));
  return [shown.content, (build) => setShown({ content: build(() => setShown({})) })];
}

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
