// Logs in to one server with TLS and SASL, and restarts that server under the page.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { after, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { startBrowser, ZABRA } from "./ensemble.js";

const home = mkdtempSync(`${tmpdir()}/zabra-login-`);

/** @param {string} name @param {string} options */
function certify(name, options) {
  const line = `req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=${name} -keyout ${name}.key -out ${name}.crt ${options}`;
  execFileSync("openssl", line.trim().split(" "), { cwd: home, stdio: "pipe" });
}

/** The port lies below those of outgoing connections, so none of them takes it during the restart. */
async function freePort(port = 18_000) {
  const probe = createServer();
  try {
    await once(probe.listen(port, "127.0.0.1"), "listening");
  } catch {
    return freePort(port + 1);
  }
  await once(probe.close(), "close");
  return port;
}

const SIGNED = "-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE";
certify("ca", "");
certify("server", `${SIGNED} -addext subjectAltName=IP:127.0.0.1`);
certify("ann", SIGNED);
const port = await freePort();
const origin = `https://127.0.0.1:${port}`;
writeFileSync(`${home}/jaas.conf`, "Server { Digest required user_bob=secret; };");
writeFileSync(
  `${home}/zoo.cfg`,
  `dataDir=${home}/data
clientPort=${await freePort(port + 1)}
clientPortAddress=127.0.0.1
preAllocSize=1024
admin.enableServer=false
console.port=${port}
console.write=true
tls.certificate=${home}/server.crt
tls.key=${home}/server.key
tls.authority=${home}/ca.crt
java.security.auth.login.config=${home}/jaas.conf
authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
`,
);

/** Returns a function that stops the server. */
function startServer() {
  const server = spawn(ZABRA, ["server", "--until-eof", `${home}/zoo.cfg`], { stdio: ["pipe", "ignore", "inherit"] });
  const exited = once(server, "exit");
  return () => server.kill() && exited;
}

let stopServer = startServer();
const browser = await startBrowser();
const page = await browser.newPage({
  ignoreHTTPSErrors: true,
  clientCertificates: [{ origin, certPath: `${home}/ann.crt`, keyPath: `${home}/ann.key` }],
});
// The server may be starting on a busy machine.
page.setDefaultTimeout(120_000);
after(async () => {
  await Promise.all([browser.close(), stopServer()]);
  rmSync(home, { recursive: true });
});

/** @param {string} text */
const see = (text) => page.getByText(text).first().waitFor();
/** @param {string} name */
const click = (name) => page.getByRole("button", { name, exact: true }).last().click();
/** @param {string} name */
const input = (name) => page.getByRole("dialog").getByRole("textbox", { name, exact: true });

/** @param {string} password */
async function logInAsBob(password) {
  await input("User").fill("bob");
  await input("Password").fill(password);
  await page.getByRole("dialog", { name: "Log in" }).getByRole("button", { name: "Log in" }).click();
}

/** @param {string} name @param {string} data */
async function createOwn(name, data) {
  await page.goto(`${origin}/#/tree`);
  await page.locator("h1", { hasText: /^Root$/ }).waitFor();
  await click("New child");
  await input("Name").fill(name);
  await input("Data").fill(data);
  await page.getByRole("dialog").getByRole("combobox").selectOption("Only my identities");
  await click("Create");
  await page.locator("h1", { hasText: name }).waitFor();
}

test("a certificate is a login", { timeout: 240_000 }, async (context) => {
  while (!(await page.request.get(origin).catch(() => null))) await pause(200, null, { signal: context.signal });
  await createOwn("by-tls", "for ann");
  await see("x509:CN=ann");
});

test("a SASL password is checked", async () => {
  await click("Log in");
  await logInAsBob("wrong");
  await see("The server refused this user name or password");
  await logInAsBob("secret");
  await page.getByRole("button", { name: "Log out" }).waitFor();
  await createOwn("by-sasl", "for bob");
  await see("sasl:bob");
  assert.equal(await page.getByText("Password not checked").count(), 0);
});

test("after a restart, an overview goes on, and a draft is saved after a new login", async () => {
  const [overview] = await Promise.all([
    page.waitForEvent("popup"),
    page.evaluate(() => void window.open("#/overview")),
  ]);
  await overview.getByRole("button", { name: "Log out" }).waitFor();
  await click("Edit");
  await input("Data").fill("my draft");
  await stopServer();
  await see("This page shows what it knew last");
  stopServer = startServer();
  await page.getByRole("dialog").getByRole("button", { name: "Log in again" }).click();
  await logInAsBob("secret");
  await page.getByRole("dialog", { name: "Log in" }).waitFor({ state: "detached" });
  await click("Save");
  await page.getByRole("region", { name: "Data" }).getByText("my draft").waitFor();
  await overview.getByRole("button", { name: "Log in again" }).waitFor();
  await overview.locator("main:not(.offline) .health").waitFor();
});
