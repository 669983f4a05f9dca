// Opens a tab, and acts in it as a user does. An error in the page fails the running test.

import assert from "node:assert/strict";
import { afterEach, beforeEach } from "node:test";

/** @param {import("playwright-core").Browser} browser @param {string} url of the console */
export async function openPage(browser, url) {
  const page = await (await browser.newContext()).newPage();
  /** @type {string[]} */
  const errors = [];
  page.on("pageerror", (error) => errors.push(String(error.stack)));
  page.on("console", (message) => /Content Security|Trusted/.test(message.text()) && errors.push(message.text()));
  beforeEach(() => {
    errors.length = 0;
  });
  afterEach(() => assert.deepEqual(errors, []));

  /** @param {string} route */
  const open = (route) => page.goto(`${url}#/${route}`);
  /** @param {string | RegExp} text @param {string} [card] */
  const see = (text, card) =>
    (card ? page.getByRole("region", { name: card, exact: true }) : page).getByText(text).first().waitFor();
  /** @param {string} name */
  const click = (name) => page.getByRole("button", { name, exact: true }).last().click();
  /** @param {string} name */
  const follow = (name) => page.getByRole("link", { name }).first().click();
  /** @param {string} name */
  const input = (name) => page.getByRole("dialog").getByRole("textbox", { name, exact: true });
  /** @param {string | RegExp} name */
  const seeDialog = (name) => page.getByRole("dialog", { name }).waitFor();
  /** @param {string} name */
  const submit = (name) => click(name).then(() => page.locator("dialog").waitFor({ state: "detached" }));

  return { page, errors, open, see, click, follow, input, seeDialog, submit };
}
