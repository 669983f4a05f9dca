// Writes docs/console.png: the overview of three servers with the settings for production, a backup and access rules.
// The tree and the load are made up, in the shapes that ClickHouse, Kafka and Solr use. A run takes about seven minutes.

import { execFile, spawn } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { connect, digest } from "./client.js";
import { startBrowser, ZABRA } from "./ensemble.js";

/** @typedef {{name: string, sessions: number, groups: number, children: number, bytes: number, members: string, path: (group: number, child: number) => string}} Application */

/** By default long enough to fill the charts. */
const LOAD_SECONDS = Number(process.argv[2] ?? 300);
const HOME = resolve("target/readme-picture");
const IDS = [1, 2, 3];
const CONSOLE_PORT = 12_180;
const WATCHES_PER_SESSION = 150;

/** @type {Application[]} */
const APPLICATIONS = [
  {
    name: "clickhouse",
    sessions: 96,
    groups: 240,
    children: 450,
    bytes: 190,
    members: "task_queue/replicas",
    path: (table, part) => `tables/01/events_${table}/replicas/r1/parts/all_${part}_${part}_0`,
  },
  {
    name: "kafka",
    sessions: 48,
    groups: 410,
    children: 24,
    bytes: 80,
    members: "brokers/ids",
    path: (topic, partition) => `brokers/topics/topic-${topic}/partitions/${partition}/state`,
  },
  {
    name: "solr",
    sessions: 312,
    groups: 130,
    children: 16,
    bytes: 2400,
    members: "live_nodes",
    path: (collection, shard) => `collections/index-${collection}/terms/shard${shard}`,
  },
];

/** @param {number} id */
const clientPort = (id) => CONSOLE_PORT + id;
/** @param {number} id */
const config = (id) => `${HOME}/${id}/zoo.cfg`;
/** @param {number} bound */
const below = (bound) => Math.floor(Math.random() * bound);
/** @param {string[]} words */
const run = (...words) => promisify(execFile)(ZABRA, words);

/** @param {string[]} words a command that runs until this script ends */
function start(...words) {
  const env = { ...process.env, ZK_SERVER_HEAP: "1024", ZABRA_NO_AOT: "1", ZABRA_CONSOLE_LEVEL: "WARN" };
  const child = spawn(ZABRA, words, { env, stdio: "inherit" });
  process.on("exit", () => child.kill());
}

/** @param {number} id */
function startServer(id) {
  mkdirSync(`${HOME}/${id}/data`, { recursive: true });
  writeFileSync(`${HOME}/${id}/data/myid`, `${id}\n`);
  writeFileSync(
    config(id),
    `tickTime=2000
initLimit=10
syncLimit=5
dataDir=${HOME}/${id}/data
${IDS.map((each) => `server.${each}=127.0.0.1:${12_280 + each}:${12_380 + each};127.0.0.1:${clientPort(each)}`).join("\n")}
autopurge.purgeInterval=1
db.autocreate=agreed
cluster.name=production
reconfigEnabled=true
member.zone=room-${id}
member.admit=listed
maxClientCnxns=500
admin.enableServer=false
load.administrators=digest:${digest("ops:secret")}
status.accept=tls-off
console.port=${id === 1 ? CONSOLE_PORT : 0}
`,
  );
  start("server", config(id));
}

async function lockTree() {
  const blocks = APPLICATIONS.map(
    ({ name }) => `[${name}]\nclient digest:${digest(`${name}:secret`)}\nsubtree /${name} all\n`,
  );
  writeFileSync(`${HOME}/access.rules`, `protect /\n${blocks.join("")}`);
  await run("access", "apply", `${HOME}/access.rules`, config(1));
  await run("access", "confirm", config(1));
}

/** @param {Application} application */
async function fillTree({ name, groups, children, bytes, members, path }) {
  const client = await connect(clientPort(1), `${name}:secret`);
  const created = new Set();
  /** @param {string} leaf @param {string} data */
  const createWithParents = (leaf, data) =>
    [name, ...leaf.split("/")].flatMap((_, depth, names) => {
      const znode = `/${names.slice(0, depth + 1).join("/")}`;
      if (created.has(znode)) return [];
      created.add(znode);
      return [client.create(znode, depth === names.length - 1 ? data : "")];
    });
  await Promise.all(createWithParents(members, ""));
  for (let group = 0; group < groups; group++) {
    const leaves = Array.from({ length: children }, (_, child) => path(group, child));
    await Promise.all(leaves.flatMap((leaf) => createWithParents(leaf, "x".repeat(bytes))));
  }
  await client.close();
}

/** Registers, watches some znodes, and then reads and writes. @param {Application} application @param {number} number */
async function startSession({ name, groups, children, bytes, members, path }, number) {
  const client = await connect(clientPort([1, 2, 3, 1, 2, 1, 3, 2, 1][number % 9]), `${name}:secret`);
  client.closed.then(() => Promise.reject(new Error("A server has disconnected a client. Is the machine too busy?")));
  const anyZnode = () => `/${name}/${path(below(groups), below(children))}`;
  const watched = Array.from({ length: WATCHES_PER_SESSION }, anyZnode);
  await client.create(`/${name}/${members}/${number}`, "", { ephemeral: true });
  await Promise.all(watched.map((znode) => client.get(znode, true)));
  return () =>
    Promise.all([
      client.set(anyZnode(), "y".repeat(bytes)),
      ...Array.from({ length: 11 }, () => client.get(watched[below(watched.length)], true)),
    ]);
}

/** @param {(() => Promise<unknown>)[]} sessions */
async function makeLoad(sessions) {
  for (;;) {
    const length = 30 * (1 + Math.sin(Date.now() / 17_000) / 6 + Math.random() / 2);
    await Promise.all([sleep(200), ...Array.from({ length }, () => sessions[below(sessions.length)]())]);
  }
}

/**
 * The console asks the leader before the followers, so a write in between gives them higher zxids. This waits for a
 * healthy page without such a write.
 */
async function shoot() {
  const browser = await startBrowser();
  const page = await browser.newPage({ deviceScaleFactor: 1.5, viewport: { width: 1280, height: 800 } });
  await page.goto(`http://127.0.0.1:${CONSOLE_PORT}/#/overview`);
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByLabel("User").fill("ops");
  await page.getByLabel("Password").fill("secret");
  await page.keyboard.press("Enter");
  await sleep(10_000);
  // The page changes while the browser takes the picture, so each state in that time must fit.
  const watch = await page.evaluateHandle(() => {
    const fits = () =>
      document.querySelector(".health h1")?.textContent === "Healthy" &&
      new Set(Array.from(document.querySelectorAll('[title="The last transaction"]'), (each) => each.textContent))
        .size === 1;
    const state = { fits, fitted: false };
    new MutationObserver(() => {
      state.fitted &&= fits();
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return state;
  });
  for (let attempt = 0; attempt < 200; attempt++) {
    const begin = await watch.evaluate((state) => {
      state.fitted = state.fits();
      return state.fitted;
    });
    const picture = begin && (await page.screenshot({ fullPage: true }));
    if (picture && (await watch.evaluate((state) => state.fitted))) {
      writeFileSync("../docs/console.png", picture);
      return browser.close();
    }
    await sleep(300);
  }
  throw new Error(`The page was never healthy with equal zxids:\n${await page.locator("body").innerText()}`);
}

process.on("SIGTERM", () => process.exit(1));
rmSync(HOME, { recursive: true, force: true });
mkdirSync(`${HOME}/store`, { recursive: true });
for (const id of IDS) startServer(id);
await run("check", "--wait=120", IDS.map((id) => `127.0.0.1:${clientPort(id)}`).join());
await lockTree();
for (const application of APPLICATIONS) await fillTree(application);
for (const id of [1, 2]) start("backup", config(id), "--to", `${HOME}/store`, "--keep", "7d");
const sessions = [];
for (const application of APPLICATIONS) {
  for (let number = 0; number < application.sessions; number++) sessions.push(await startSession(application, number));
}
makeLoad(sessions);
await sleep(LOAD_SECONDS * 1000);
await shoot();
process.exit();
