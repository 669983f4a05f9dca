// Writes a picture of every view to target/screenshots: light, dark and narrow. It runs a real ensemble under a small load.

import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "./client.js";
import { startBrowser, startEnsemble } from "./ensemble.js";

/** By default long enough to fill the charts. */
const LOAD_SECONDS = Number(process.argv[2] ?? 330);
const STYLES = /** @type {const} */ ([
  ["narrow", "light", 390],
  ["dark", "dark", 1280],
  ["light", "light", 1280],
]);
const CONFIG = {
  replicas: 3,
  region: "eu-west",
  features: { retries: true, batchSize: 500 },
  queues: ["orders", "refunds"],
};

const { follower, other, leader, stop } = await startEnsemble();
const admin = await connect(follower.port);
for (const path of ["/config", "/services", "/queue", "/offsets"]) await admin.create(path);
await admin.create("/secrets", "", { only: "vault:secret" });
await Promise.all(
  Array.from({ length: 12_480 }, (_, index) =>
    admin.create(`/queue/job-${String(index).padStart(10, "0")}`, "x".repeat(180)),
  ),
);
await admin.close();

// A failover gives the timeline something to show.
leader.kill("SIGSTOP");
await sleep(3000);
leader.kill("SIGCONT");
await sleep(3000);

const sessions = [];
for (const [rank, name] of ["indexer", "billing", "checkout", "search", "mailer"].entries()) {
  for (const server of [follower, other, leader]) {
    const client = await connect(server.port, `${name}:secret`);
    if (server === follower) {
      await client.create(`/config/${name}`, JSON.stringify(CONFIG));
      await client.create(`/offsets/${name}`);
    }
    await client.create(`/services/${name}-${server.id}`, "", { ephemeral: true });
    sessions.push(client.session);
    makeLoad(client, name, (server === follower ? 150 : 60) / (1 + rank * rank));
  }
}

/** @param {Awaited<ReturnType<typeof connect>>} client @param {string} name @param {number} batch */
async function makeLoad(client, name, batch) {
  for (;;) {
    const length = batch * (1 + Math.sin(Date.now() / 9000) / 4 + Math.random());
    await Promise.all(
      Array.from({ length }, (_, index) =>
        index % 12 ? client.get(`/config/${name}`, true) : client.set(`/offsets/${name}`, String(index)),
      ),
    );
    await sleep(200);
  }
}

await sleep(LOAD_SECONDS * 1000);
const browser = await startBrowser();
const page = await browser.newPage({ deviceScaleFactor: 1.5 });

/** @param {string} name @param {string} [route] @param {string} [button] to click before */
async function shoot(name, route, button) {
  if (route) {
    await page.keyboard.press("Escape");
    await page.goto(`${follower.url}#/${route}`);
  }
  if (button) await page.getByRole("button", { name: button, exact: true }).click();
  await sleep(route === "overview" ? 5000 : 500);
  for (const [style, colorScheme, width] of STYLES) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    await sleep(150);
    await page.screenshot({ path: `target/screenshots/${name}-${style}.png`, fullPage: true });
  }
}

await shoot("overview", "overview");
const odd = await connect(other.port, `${"long-name-".repeat(30)}:secret`);
const long = `/${"long-path-".repeat(300)}`;
await odd.create(long, JSON.stringify(Array(9500).fill(CONFIG)).slice(0, 900_000));
await odd.create("/lock");
for (const number of [1, 2]) await odd.create(`/lock/lock-000000000${number}`, "", { ephemeral: true });
await odd.create(`${long}/child`);
setInterval(() => odd.get(`${long}/child`, true).catch(() => {}), 4);
await shoot("long-name", `tree?path=${long}`);
await shoot("acl", "", "Edit ACL");
await shoot("delete", "tree?path=/queue", "Delete");
await shoot("export", "tree?path=/queue", "Export");
await shoot("lock", "tree?path=/lock");
await shoot("root", "tree");
await shoot("znode", "tree?path=/config/billing&in=/config");
await shoot("edit", "", "Edit");
await shoot("queue", "tree?path=/queue/job-0000000003&in=/queue&as=hex");
await shoot("refused", "tree?path=/secrets&in=/");
await shoot("login", "", "Log in");
await shoot("traffic", "load");
await shoot("session", `load?session=${sessions[0]}`);
await shoot("subtrees", "load?tab=subtrees");
await shoot("events", "load?tab=events");
await shoot("new-limit", "load?tab=limits&path=/config/indexer");
await page.getByLabel("Name").fill("indexer");
await page.getByLabel("Requests/s").fill("100");
await shoot("limits", "", "Save");
await shoot("sessions", "load?tab=sessions");
await shoot("capacity", "load?tab=capacity");
await shoot("warning", "overview");
leader.kill();
await shoot("at-risk", "overview");
await shoot("missing", "load");
other.kill();
await shoot("no-quorum", "overview");
await stop();
await shoot("offline", "overview");
await browser.close();
process.exit();
