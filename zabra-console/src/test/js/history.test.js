// Uses the history of a znode in Chromium, runs its commands in a shell, and deletes a subtree that is in use.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname } from "node:path";
import { after, afterEach, test } from "node:test";
import { promisify } from "node:util";
import { gzipSync } from "node:zlib";
import { connect, digest, NO_NODE } from "./client.js";
import { startBrowser, startEnsemble, ZABRA, zabra } from "./ensemble.js";
import { openPage } from "./page.js";

const SNAP_COUNT = 1000;
const FLAGS = `-Dzookeeper.snapCount=${SNAP_COUNT} -Dznode.container.checkIntervalMs=100`;
const [{ follower, leader, stop }, browser] = await Promise.all([startEnsemble(FLAGS), startBrowser()]);
const client = await connect(follower.port);
const { page, open, see, click, follow, submit } = await openPage(browser, follower.url);
const history = page.getByRole("region", { name: "History", exact: true });
const changes = page.locator(".change");
const home = mkdtempSync(`${tmpdir()}/zabra-history-`);
afterEach(() => page.unrouteAll({ behavior: "ignoreErrors" }));
after(() => Promise.all([browser.close(), stop(), rmSync(home, { recursive: true })]));

/** @param {number} length @param {(index: number) => Promise<unknown>} write */
const repeat = (length, write) => Promise.all(Array.from({ length }, (_, index) => write(index)));

/** @param {string} path */
async function openHistory(path) {
  await open("access");
  await history.waitFor({ state: "detached" });
  await open(`tree?history=1&path=${encodeURIComponent(path)}`);
}

/**
 * Pastes the only command of a change into a shell, in a directory without a zoo.cfg.
 * @param {number} index of the change @param {RegExp} label
 */
async function undo(index, label) {
  const change = changes.nth(index);
  await change.getByText("Undo", { exact: true }).click();
  assert.match(await change.locator("details").innerText(), label);
  await change.getByText(`on the machine of server ${follower.id},`).waitFor();
  const command = await change.locator(".command").innerText();
  const env = { ...process.env, PATH: `${dirname(ZABRA)}:${process.env.PATH}` };
  return (await promisify(execFile)("sh", ["-c", `${command} --yes`], { cwd: home, env })).stdout;
}

/** @param {string} path @param {number} below */
async function confirmDelete(path, below) {
  await open(`tree?path=${path}`);
  await page.locator("h1", { hasText: path }).waitFor();
  await see(below.toLocaleString("en"), "Stat");
  await click("Delete");
  await page.getByLabel("Also delete the").check();
  await submit(`Delete ${(below + 1).toLocaleString("en")} znodes`);
}

test("the command for a delete brings back the whole subtree, and names the clients that must register", async () => {
  await client.create("/shop", "root");
  await repeat(600, (index) => Promise.all([client.create(`/shop/${index}`), client.create(`/shop/${index}/x`, "x")]));
  const before = await client.tree("/shop");
  const service = await connect(leader.port, "service:secret");
  await service.create("/shop/instance", "", { ephemeral: true });
  await confirmDelete("/shop", 1201);
  await open("tree?path=/shop");
  await see("Not found");
  await follow("Its history");
  await see("2 changes", "History");
  await see("from 127.0.0.1 (console)", "History");
  const output = await undo(0, /whole delete/);
  assert.deepEqual(await client.tree("/shop"), before);
  assert.match(output, new RegExp(`${service.session} from 127.0.0.1:\\d+ as digest:service: /shop/instance\nDone`));
  await service.close();
});

test("the command for data or an ACL writes that znode only, also with an odd name", async () => {
  const path = "/it's $HOME; <b> `a` \\u200c می\u200cخواهم\u00a0\u202e ";
  await client.create(path, "good");
  await Promise.all(["db", "job"].map((name) => client.create(`${path}/${name}`, "old")));
  await client.set(path, "<i>bad");
  await client.set(`${path}/db`, "new");
  await client.delete(`${path}/job`);
  await client.allow(path, 27);
  await openHistory(path);
  await see("<i>bad", "History");
  await undo(1, /old data back into this znode/);
  assert.deepEqual(await client.tree(path), [`${path}=good 27`, `${path}/db=new 31`]);
  await client.set(path, "newer");
  await undo(0, /old ACL back on this znode/);
  assert.deepEqual(await client.tree(path), [`${path}=newer 31`, `${path}/db=new 31`]);
});

test("the command for a container that the servers have deleted brings it back", async () => {
  await client.create("/container", "kept", { container: true });
  await client.create("/container/child");
  await client.delete("/container/child");
  await open("tree?path=/container");
  await see("Not found");
  await click("History");
  await undo(0, /whole delete/);
  assert.deepEqual(await client.tree("/container"), ["/container=kept 31"]);
});

test("shows 20 changes, and older ones on request", async () => {
  await client.create("/many", "first");
  await repeat(50, (index) => client.set("/many", `value ${index}`));
  await openHistory("/many");
  await see("changes so far", "History");
  await page.getByRole("button", { name: "Search older" }).waitFor();
  assert.ok((await changes.count()) < 40);
  while (!(await history.innerText()).includes("no older changes")) {
    await click("Search older");
    await see(/Search older|no older changes/, "History");
  }
  await see("51 changes", "History");
});

/**
 * Holds the first calls of searches until the test lets them pass.
 * @param {number} count
 * @returns {Promise<() => Promise<import("playwright-core").Route>>} waits for the next call
 */
async function holdSearches(count) {
  /** @type {import("playwright-core").Route[]} */
  const held = [];
  let wake = () => {};
  await page.route("**/api/history", (route) => {
    if (count-- <= 0) return route.continue();
    held.push(route);
    wake();
  });
  return async () => {
    if (held.length === 0) await new Promise((resume) => (wake = () => resume(null)));
    return /** @type {import("playwright-core").Route} */ (held.shift());
  };
}

test("a search goes on by itself, shows the time that it has reached, and counts only at its end", async () => {
  await client.create("/old", "first");
  await client.create("/noise");
  const snapshots = () =>
    readdirSync(dirname(follower.config), { recursive: true }).filter((name) =>
      /snapshot\.[\da-f]+$/.test(String(name)),
    ).length;
  // The first new snapshot may have begun before the create.
  for (const before = snapshots(); snapshots() < before + 2; ) await repeat(SNAP_COUNT, () => client.set("/noise", ""));
  await client.set("/old", "second");
  const next = await holdSearches(2);
  await openHistory("/old");
  // A call ends without a change only after a second of work, so this test takes the change out.
  const first = await next();
  const piece = await (await first.fetch()).json();
  await first.fulfill({ json: { ...piece, changes: [] } });
  const second = await next();
  await see(/has reached \d{4}-\d\d-\d\d \d\d:\d\d:\d\d\. Searching/, "History");
  assert.doesNotMatch(await history.innerText(), /0 changes/);
  await second.continue();
  await see("no older changes", "History");
  await see("Created", "History");
  await openHistory("/never");
  await see("0 changes", "History");
});

test("a search ends when the user leaves, and waits for another user's search", async () => {
  const next = await holdSearches(3);
  await openHistory("/old");
  const left = await next();
  const [end] = await Promise.all([page.waitForResponse("**/api/history-end"), click("Close history")]);
  assert.ok(end.ok());
  assert.equal(end.request().postDataJSON().search, left.request().postDataJSON().search);
  await left.continue();
  await openHistory("/many");
  const refused = await next();
  assert.equal(refused.request().postDataJSON().path, "/many");
  await refused.fulfill({ status: 503, json: { error: "BUSY", message: "The console is busy." } });
  const repeated = await next();
  await see("Waiting for another search", "History");
  await repeated.continue();
  await see("value 49", "History");
});

test("unpacks gzip, shows changed line ends, and says when the znode has changed since", async () => {
  await client.create("/forms", gzipSync("packed and old"));
  await client.set("/forms", gzipSync("packed and new"));
  await client.set("/forms", "a\r\nb\r\n");
  await client.set("/forms", "a\nb\n");
  await openHistory("/forms");
  await see("4 changes", "History");
  /** @param {number} index */
  const sides = (index) => changes.nth(index).locator(".sides pre").allTextContents();
  assert.deepEqual(await sides(0), ["a\\u000d\nb\\u000d\n", "a\nb\n"]);
  assert.deepEqual(await sides(2), ["packed and old", "packed and new"]);
  assert.doesNotMatch(await history.innerText(), /has changed since/);
  await client.delete("/forms");
  await see("has changed since this search", "History");
  await click("Search again");
  await see("Deleted", "History");
  assert.doesNotMatch(await history.innerText(), /has changed since/);
});

test("a confirmed delete finishes although a client takes locks in the subtree", async (context) => {
  await client.create("/busy");
  await client.create("/busy/locks");
  await repeat(1500, (index) => client.create(`/busy/${index}`));
  const worker = await connect(leader.port);
  context.after(() => worker.close());
  let [number, working] = [0, true];
  /** As a recipe does, it creates the parent again. @param {string} lock */
  const take = (lock) =>
    worker.create(lock, "host", { ephemeral: true }).catch(async () => {
      await worker.create("/busy/locks").catch(() => {});
      await worker.create(lock, "host", { ephemeral: true });
    });
  async function work() {
    while (working) {
      const lock = `/busy/locks/lock-${number++}`;
      await take(lock)
        .then(() => worker.delete(lock))
        .catch(() => {});
    }
  }
  /** @type {Promise<void> | undefined} */
  let worked;
  await page.route("**/api/delete-subtree", async (route) => {
    await take(`/busy/locks/held-${number++}`).catch(() => {});
    worked ??= work();
    await route.continue();
  });
  await confirmDelete("/busy", 1501).finally(() => {
    working = false;
  });
  await worked;
  await assert.rejects(client.tree("/busy"), NO_NODE);
});

test("rules for another subtree hide no history, and the page names rules that do", async () => {
  for (const path of ["/open", "/billing"]) {
    await client.create(path, "old");
    await client.set(path, "new");
  }
  writeFileSync(`${home}/rules`, "protect /billing\n[all]\nclient world:anyone\nsubtree /billing read write\n");
  await zabra("access", "apply", `${home}/rules`, follower.config);
  const config = readFileSync(follower.config, "utf8");
  writeFileSync(follower.config, config.replace(/(?<=load.administrators=).*/, `digest:${digest("ops:secret")}`));
  await zabra("reload", follower.config, "--yes");
  await openHistory("/open");
  await see("no older changes", "History");
  assert.match(await history.locator("header").innerText(), /2 changes\s+Only administrators/);
  await openHistory("/billing");
  await see("0 changes", "History");
  await see("The access rules for this znode changed at", "History");
});
