// Uses the console of a follower in Chromium. The tests share three servers, which the last test kills.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer, request } from "node:http";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";
import { connect, NO_NODE } from "./client.js";
import { startBrowser, startEnsemble, ZABRA, zabra } from "./ensemble.js";
import { openPage } from "./page.js";

const [{ follower, other, leader, stop }, browser] = await Promise.all([startEnsemble(), startBrowser()]);
const client = await connect(follower.port);
const { page, errors, open, see, click, follow, input, seeDialog, submit } = await openPage(browser, follower.url);

after(() => Promise.all([browser.close(), stop()]));

test("loads at most 200 KB compressed, all from its own server", async () => {
  /** @type {import("playwright-core").Response[]} */
  const responses = [];
  page.on("response", (response) => responses.push(response));
  await open("");
  await see("Healthy");
  await see("Leader", `Server ${leader.id}`);
  page.removeAllListeners("response");
  assert.deepEqual(
    responses.filter((each) => !each.ok() || !each.url().startsWith(follower.url)).map((each) => each.url()),
    [],
  );
  const bodies = await Promise.all(responses.map((each) => each.body()));
  assert.ok(bodies.reduce((sum, body) => sum + gzipSync(body).length, 0) <= 200_000);
});

test("browses and searches by keyboard, and a link shows the same again", async () => {
  await client.create("/a");
  await Promise.all(
    Array.from({ length: 250 }, (_, index) => client.create(`/a/job-${1000 + index}`, `{"n":${index}}`)),
  );
  await page.keyboard.press("3");
  await see("250 children");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await follow("Next");
  await see("101–200 of 250");
  await page.keyboard.press("/");
  await page.keyboard.type("JOB-1249");
  await see("1 znode");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await see('"n": 249');
  await follow("Hex");
  await page.reload();
  await see("7b 22 6e 22 3a 32 34 39 7d");
  await open("tree?find=1007&deep=1");
  await see("a/job-1007");
});

test("keeps each character that is typed while the search reaches the URL", async () => {
  await open("overview");
  await see("The last five minutes");
  await page.keyboard.press("/");
  await page.locator("#search:focus").waitFor();
  await page.keyboard.type("job-1", { delay: 310 });
  await page.waitForURL(/find=job-1$/);
  // A key at the worst moment: the URL has changed, and the page has not heard of that yet.
  await page.evaluate(() => {
    const type = () => document.execCommand("insertText", false, "8");
    addEventListener("popstate", type, { once: true });
  });
  await page.keyboard.type("0");
  await page.waitForURL(/find=job-108$/);
  assert.equal(await page.locator("#search").inputValue(), "job-108");
  await open("tree");
});

test("creates, edits and deletes a znode", async () => {
  await click("New child");
  await input("Name").fill("city");
  await input("Data").fill("Zürich\n");
  await submit("Create");
  await see("Zürich", "Data");
  assert.equal(String(await client.get("/city")), "Zürich\n");
  await click("Edit");
  await page.getByLabel("bytes in hex").check();
  await input("Data").fill("00 ff");
  await submit("Save");
  await see("00 ff", "Data");
  await click("Delete");
  await submit("Cancel");
  assert.deepEqual(await client.get("/city"), Buffer.of(0, 255));
  await click("Delete");
  await submit("Delete");
  await assert.rejects(client.get("/city"), NO_NODE);
});

test("a save keeps null, line ends and bytes, also after a switch between text and hex", async () => {
  for (const [index, data] of [null, "", "1234", "a\r\nb\r\n", "a\r\nb\n", Buffer.of(0, 1, 255)].entries()) {
    const path = `/kept-${index}`;
    await client.create(path, data);
    await open(`tree?path=${path}`);
    await page.locator("h1", { hasText: path }).waitFor();
    await click("Edit");
    for (let turn = 0; turn < (index === 3 ? 2 : 1); turn++) await page.getByLabel("bytes in hex").click();
    assert.equal(
      await input("Data").inputValue(),
      ["", "", "31 32 33 34", "a\nb\n", "61 0d 0a 62 0a", "00 01 ff"][index],
    );
    assert.equal(await page.getByLabel("bytes in hex").isChecked(), index !== 3);
    await submit("Save");
    assert.deepEqual(await client.get(path), data === null ? null : Buffer.from(data));
  }
});

test("downloads all of a large znode, and warns of its size until it is gone", async () => {
  const data = Buffer.from(Array.from({ length: 900_000 }, (_, index) => 97 + (index % 23)));
  await client.create("/large", data);
  await open("tree?path=/large");
  await see("These are the first");
  const [download] = await Promise.all([page.waitForEvent("download"), click("Download")]);
  assert.ok(data.equals(await readFile(await download.path())));
  await open("overview");
  const warning = page.getByRole("alert").filter({ hasText: "/large" });
  await warning.waitFor();
  await client.delete("/large");
  await warning.waitFor({ state: "detached" });
});

test("a link shows a znode among its siblings and ancestors", async () => {
  const list = page.getByRole("region", { name: "Children" });
  await open("tree?path=/a/job-1180");
  await see("131–230 of 250");
  assert.deepEqual(await list.locator(".opened").allTextContents(), ["/", "a"]);
  await list.locator('[aria-current="true"]', { hasText: "job-1180" }).waitFor();
  await follow("First");
  await see("1–100 of 250");
  await client.create("/a/job-1200/step");
  await open("tree?path=/a/job-1200");
  for (const text of ["job-1197", "step", "job-1203"]) await see(text, "Children");
  await follow("243 more");
  await see("151–250 of 250");
});

test("shows gzipped data as text, and says if that is only a part", async () => {
  const small = gzipSync('{"id":"<b>table"}');
  const numbers = Array.from({ length: 20_000 }, (_, index) => createHash("sha1").update(`${index}`).digest("hex"));
  for (const [name, data, ...texts] of /** @type {const} */ ([
    ["small", small, '"id": "<b>table"', "the 17 B of the unpacked"],
    ["huge", gzipSync("€uro and cent\n\n".repeat(500_000)), "€uro", /first 1(\.0)? MiB of the unpacked/],
    ["long", gzipSync(numbers.join("\n")), numbers[0], /first .* KiB of the unpacked/],
    [
      "members",
      Buffer.concat([gzipSync("one "), gzipSync("& "), gzipSync("two")]),
      "one & two",
      "the 9 B of the unpacked",
    ],
    ["damaged", small.subarray(0, -4), "1f 8b 08", "cannot be unpacked"],
  ])) {
    await client.create(`/gzip-${name}`, data);
    await open(`tree?path=/gzip-${name}`);
    for (const text of texts) await see(text, "Data");
  }
});

test("saves an export only if it is complete, and asks if the subtree has changed", async () => {
  await client.create("/export");
  await client.create("/export/long", "x".repeat(600_000));
  await client.create("/export/secret", "", { only: "app:secret" });
  let downloads = 0;
  page.on("download", () => downloads++);
  /** @param {string} button */
  async function lastLine(button) {
    const [file] = await Promise.all([page.waitForEvent("download"), submit(button)]);
    assert.equal(file.suggestedFilename(), "export.jsonl");
    return (await readFile(await file.path(), "utf8")).split("\n").at(-2) ?? "";
  }
  const begin = () => click("Export").then(() => see("Export the subtree /export"));
  await open("tree?path=/export");
  await see("secret", "Children");
  await begin();
  await click("Export");
  await see("The export stopped at /export/secret");
  await client.delete("/export/secret");
  assert.match(await lastLine("Export"), /"znodes":2,"instant":true/);
  await page.route("**/export-next", (route) => client.set("/export", "new").then(() => route.continue()));
  await begin();
  await click("Export");
  await see("not of one instant");
  await page.unrouteAll();
  assert.match(await lastLine("Save anyway"), /"znodes":2,"instant":false/);
  assert.equal(downloads, 2);
});

test("a recursive delete shows its count, and asks again if the subtree has grown", async () => {
  await client.create("/old");
  await Promise.all(
    Array.from({ length: 400 }, (_, index) => [
      client.create(`/old/${index}`),
      client.create(`/old/${index}/x`),
    ]).flat(),
  );
  await open("tree?path=/old");
  await see("800", "Stat");
  await click("Delete");
  await seeDialog("Delete the subtree /old?");
  await click("Delete 801 znodes");
  await see("Tick the box");
  await page.getByLabel("Also delete the 800 znodes").check();
  await client.create("/old/new");
  await click("Delete 801 znodes");
  await see("Another client has added znodes");
  await click("Delete 802 znodes");
  await see("Tick the box");
  await page.getByLabel("Also delete the 801 znodes").check();
  await submit("Delete 802 znodes");
  await assert.rejects(client.get("/old"), NO_NODE);
});

test("the ACL editor refuses a password, and asks before the user loses access", async () => {
  await client.create("/guarded", "guarded data");
  await open("tree?path=/guarded");
  await see("guarded data");
  await click("Edit ACL");
  await page.getByLabel("write").uncheck();
  await submit("Save");
  await assert.rejects(client.set("/guarded", ""), /error -102/);
  await page.getByText("write", { exact: true }).waitFor({ state: "detached" });
  await click("Edit ACL");
  for (const password of ["secret", "Xk29fLq0Zp7Vb3Nw8Rt5Yc1Hs6Jd4MgA"]) {
    await input("Identity").fill(`digest:bob:${password}`);
    const [answer] = await Promise.all([page.waitForResponse("**/set-acl"), click("Save")]);
    assert.match(await answer.text(), /needs the hash/);
    await page.locator('dialog [aria-disabled="true"]').waitFor({ state: "detached" });
  }
  await see("needs the hash");
  await input("Identity").fill("ip:192.0.2.1");
  await click("Save");
  await see("you lose the permission");
  await client.get("/guarded");
  await submit("Save and lose access");
  await assert.rejects(client.get("/guarded"), /error -102/);
});

test("an ACL keeps its entries after a conflict, and an unreadable znode can be repaired or deleted", async () => {
  const ADMIN = 16;
  await client.create("/repair", "repaired data");
  await client.allow("/repair", ADMIN);
  await open("tree?path=/repair");
  await see("No permission");
  await click("Edit ACL");
  await page.getByRole("dialog").getByLabel("read").check();
  await client.allow("/repair", ADMIN + 2);
  await click("Save");
  await see("Now on the server");
  await submit("Overwrite the ACL");
  await see("repaired data");
  await client.allow("/repair", 0);
  await see("No permission");
  await click("Delete");
  await submit("Delete");
  await assert.rejects(client.get("/repair"), NO_NODE);
});

test("a draft outlasts Escape and Back", async () => {
  await client.create("/a  b", "two spaces");
  await open("access");
  await open("tree?path=/a++b");
  await see("two spaces");
  assert.match(await page.locator("h1").innerText(), /a {2}b/);
  await click("Edit");
  await input("Data").fill("my draft");
  await page.keyboard.press("Escape");
  await see("Your entries are not saved");
  await page.goBack();
  await see("Nothing is recorded");
  await submit("Save");
  assert.equal(String(await client.get("/a  b")), "my draft");
});

test("a login holds behind a proxy with a prefix, large cookies and all servers in turn", async (context) => {
  let turn = 0;
  const proxy = createServer((from, to) => {
    if (!from.url?.startsWith("/zabra")) return void to.writeHead(404).end();
    const url = [follower, other, leader][turn++ % 3].url + from.url.slice("/zabra/".length);
    from.pipe(
      request(url, { method: from.method, headers: { ...from.headers, cookie: "c".repeat(20_000) } }, (answer) =>
        answer.pipe(to.writeHead(answer.statusCode ?? 502, answer.headers)),
      ).on("error", () => to.destroy()),
    );
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  context.after(() => proxy.close());
  await client.create("/proxied", "behind the proxy", { only: "app:secret" });
  await page.goto(
    `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (proxy.address()).port}/zabra#/tree?path=/proxied`,
    { waitUntil: "commit" },
  );
  await click("Log in");
  await input("User").fill("app");
  await input("Password").fill("secret");
  await click("Log in");
  await see("behind the proxy");
  for (const text of ["one", "two", "three"]) {
    await click("Edit");
    await input("Data").fill(text);
    await submit("Save");
    await see(text, "Data");
  }
});

test("an edit does not overwrite another client's change, also after the page has refreshed", async () => {
  await client.create("/shared", "first");
  await open("tree?path=/shared");
  await see("first", "Data");
  await click("Edit");
  await input("Data").fill("mine");
  await client.set("/shared", "theirs");
  await page.locator("section pre", { hasText: "theirs" }).waitFor();
  await click("Save");
  await see("Another client has changed this znode");
  assert.equal(String(await client.get("/shared")), "theirs");
  await submit("Overwrite version 1");
  assert.equal(String(await client.get("/shared")), "mine");
});

test("a delete spares a znode that was created again", async () => {
  await client.create("/lock", "old owner");
  await open("tree?path=/lock");
  await see("old owner");
  await click("Delete");
  await client.delete("/lock");
  await client.create("/lock", "new owner");
  await click("Delete");
  await see("Another client has changed this znode");
  assert.equal(String(await client.get("/lock")), "new owner");
  await submit("Delete");
  await assert.rejects(client.get("/lock"), NO_NODE);
});

test("an ACL refuses until the user logs in, and a logout clears all tabs also if the server hangs", async () => {
  await client.create("/private", "the secret", { only: "app:pässword" });
  await open("tree?path=/private");
  await see("The ACL does not allow this");
  await click("Log in");
  await input("User").fill("app");
  await input("Password").fill("pässword");
  await click("Log in");
  await see("the secret");
  await click("Password not checked");
  await see("Digest accepts any password. If you lack");
  await page.keyboard.press("Escape");
  // A tab that the page opens gets a copy of the login, as a duplicate does.
  const [copy] = await Promise.all([page.waitForEvent("popup"), page.evaluate(() => void window.open(location.href))]);
  await copy.getByText("the secret").waitFor();
  await page.context().route("**/*", () => {});
  await click("Log out");
  for (const tab of [page, copy]) await tab.getByText("the secret").waitFor({ state: "detached" });
  await page.context().unrouteAll({ behavior: "ignoreErrors" });
  await copy.close();
  await page.reload();
  await see("The ACL does not allow this");
});

test("markup in names and data stays text", async () => {
  const markup = `<img src=x onerror=alert(1)>"'&amp;#?%41+`;
  await client.create(`/${markup}`, `<script>alert(2)</script>${markup}\u202e`);
  await open("tree");
  await follow(markup);
  await see(`<script>alert(2)</script>${markup}\\u202e`, "Data");
  assert.equal(await page.locator("h1").textContent(), `Root/${markup}`);
  assert.equal(await page.locator("main img, main script").count(), 0);
  await assert.rejects(
    page.evaluate(() => document.body.insertAdjacentHTML("beforeend", "<b>")),
    /TrustedHTML/,
  );
  errors.length = 0;
});

test("a foreign page can neither call nor frame the console", async (context) => {
  const site = createServer((_, response) =>
    response.setHeader("content-type", "text/html").end(`<iframe src="${follower.url}"></iframe>`),
  );
  await once(site.listen(0, "127.0.0.1"), "listening");
  context.after(() => site.close());
  const body = JSON.stringify({
    path: "/forged",
    data: "",
    sequential: false,
    acl: [{ scheme: "world", id: "anyone", perms: 31 }],
  });
  const send = () =>
    page.evaluate(
      async ([url, body]) => {
        await Promise.allSettled(
          ["application/json", "text/plain"].map((type) =>
            fetch(url, { method: "POST", headers: { "content-type": type }, body }),
          ),
        );
      },
      [`${follower.url}api/create`, body],
    );
  await page.goto(`http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (site.address()).port}/`);
  await send();
  await assert.rejects(client.get("/forged"), NO_NODE);
  assert.match(errors.splice(0).join(), /frame-ancestors/);
  await open("tree");
  await send();
  await client.get("/forged");
});

test("leads from a busy client of another server to its path, to a limit, and to the end of its session", async (context) => {
  const busy = await connect(other.port, "<b>flood:x");
  await busy.create("/hot", "", { ephemeral: true });
  await client.set("/hot", "");
  await client.get("/hot", true);
  const flood = setInterval(() => busy.get("/hot").catch(() => {}), 5);
  context.after(() => clearInterval(flood));
  await open("tree?path=/hot");
  await see("digest:<b>flood", "Owner and watchers");
  await see(client.session, "Owner and watchers");
  await open("load");
  await page
    .getByRole("region", { name: "Clients" })
    .getByRole("row", { name: "<b>flood" })
    .getByRole("link")
    .first()
    .click();
  await see(`Session ${busy.session}`);
  await see("/hot", "Paths");
  await follow("Set a limit");
  await input("Name").fill("flood");
  await input("Requests/s").fill("many");
  await click("Save");
  await page.getByRole("dialog").getByRole("alert").waitFor();
  await input("Requests/s").fill("10");
  await submit("Save");
  await see(`server ${other.id}: exceeded`);
  await see(/^1 session$/, "Limits");
  await page.locator(".good", { hasText: "Enforced" }).waitFor();
  await zabra("limit", "set", "typo", "--identity", "digest:Flood", "--requests", "7", follower.config);
  const typo = page.getByRole("row", { name: "digest:Flood" });
  await typo.getByText("No session now").waitFor();
  assert.equal(await typo.locator(".good").count(), 0);
  await zabra("limit", "remove", "typo", follower.config);
  await typo.waitFor({ state: "detached" });
  await follow("Sessions");
  await see(client.session, "Sessions");
  await page.getByLabel("Find a session").fill("FLOOD");
  await see(/^1 session$/);
  await see("slowed by flood");
  await follow("Limits");
  await click("Remove");
  await zabra("limit", "set", "flood", "--path", "/none", "--requests", "7", follower.config);
  await click("Remove");
  await see("It is now: path /none, 7 requests/s");
  await see("May match nobody");
  await see("Enforced", "Limits");
  await submit("Remove");
  await see("There are no limits");
  await page.locator("#new-limit:focus").waitFor();
  clearInterval(flood);
  await open(`load?session=${busy.session}`);
  await click("Expire");
  await seeDialog(/^Expire the session of digest:<b>flood at 127\.0\.0\.1:\d+\?$/);
  await submit("Expire");
  await busy.closed;
  await see("This session has ended");
  await follow("Events");
  await see("operator", "Ended sessions");
});

test("a row keeps the focus when a row above it goes", async () => {
  const [first, second, third] = [await connect(other.port), await connect(other.port), await connect(other.port)];
  await open("load?tab=sessions");
  await page.getByRole("row", { name: second.session }).getByRole("link").focus();
  await first.close();
  await page.getByRole("row", { name: first.session }).waitFor({ state: "detached" });
  await page.keyboard.press("Enter");
  assert.equal(new URLSearchParams(page.url().split("?")[1]).get("session"), second.session);
  await Promise.all([second.close(), third.close()]);

  for (const name of ["one", "three", "two"])
    await zabra("limit", "set", name, "--path", `/${name}`, "--requests", "7", follower.config);
  await open("load?tab=limits");
  await see("/two");
  await page.getByRole("row", { name: "/three" }).getByRole("button", { name: "Remove" }).focus();
  await zabra("limit", "remove", "one", follower.config);
  await page.getByRole("row", { name: "/one" }).waitFor({ state: "detached" });
  await page.keyboard.press("Enter");
  await seeDialog("Remove the limit three?");
  await see("this limit: path /three, 7 requests/s");
  await submit("Remove");
  await zabra("limit", "remove", "two", follower.config);
});

test("tells a local command from the console", async (context) => {
  const command = execFile(ZABRA, ["shell", "--local", follower.config]);
  context.after(() => command.kill());
  command.stdin?.write("ls /\n");
  await open("load?tab=sessions");
  assert.match(await page.getByRole("row", { name: "local:" }).first().innerText(), /127\.0\.0\.1 \(local command\)/);
  await open("tree");
  await see("children");
  await open("load?tab=sessions");
  await see("127.0.0.1 (console)");
});

test("every view fits a narrow screen, and the theme can be switched", async () => {
  const long = `/${"n".repeat(3000)}`;
  await client.create(long, "long name");
  await page.setViewportSize({ width: 360, height: 700 });
  for (const [route, text] of [
    ["overview", "Transactions"],
    ["tree?path=/a", "job-1000"],
    ["load", "Clients"],
    ["load?tab=sessions", client.session],
    ["load?tab=capacity", "A warning begins"],
    [`tree?path=${long}`, "long name"],
    ["load?tab=subtrees", "Largest subtrees"],
    ["access", "Nothing is recorded"],
  ]) {
    await open(route);
    await see(text);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360, route);
    assert.ok(await page.locator("h1").evaluate((title) => title.clientHeight < 200), route);
  }
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await background();
  await click("Switch between light and dark");
  assert.notEqual(await background(), light);
  await page.setViewportSize({ width: 1280, height: 720 });
});

test("nothing stays green while two servers are frozen, also if its own is one of them", async () => {
  await open("overview");
  await see(`Server ${other.id}`);
  await page.locator(".legend").nth(2).waitFor();
  for (const [frozen, title] of /** @type {const} */ ([
    [[other, leader], "No quorum"],
    [[other, follower], "Unknown"],
  ])) {
    await see("Healthy");
    for (const server of frozen) server.kill("SIGSTOP");
    try {
      await page.getByRole("heading", { name: title, exact: true }).waitFor();
      assert.equal(await page.locator("main .good, main .confirmed").count(), 0);
    } finally {
      for (const server of frozen) server.kill("SIGCONT");
    }
  }
});

test("the overview is steady on a slow link", async () => {
  await open("overview");
  await see("Healthy");
  await page.route("**/api/overview", async (route) => {
    const response = await route.fetch();
    setTimeout(() => route.fulfill({ response }).catch(() => {}), 1000);
  });
  try {
    await page.waitForResponse("**/api/overview");
    await page.waitForResponse("**/api/overview");
    await see("Healthy");
    // A busy server may itself answer "Unknown", so this looks for the page's own words.
    const texts = await page.locator(".health").evaluateHandle((health) => {
      const seen = [health.textContent];
      const options = { subtree: true, childList: true, characterData: true };
      new MutationObserver(() => seen.push(health.textContent)).observe(health, options);
      return seen;
    });
    for (let count = 0; count < 3; count++) await page.waitForResponse("**/api/overview");
    assert.doesNotMatch(String(await texts.jsonValue()), /older state/);
  } finally {
    await page.unrouteAll({ behavior: "ignoreErrors" });
  }
});

test("no yes and no ok stays without a connection", async () => {
  const yes = page.getByText(/May stop now|would restart as it runs/);
  await open("overview");
  await see("May stop now", `Server ${other.id}`);
  await see("would restart as it runs");
  await page.route("**/api/*", (route) => route.abort());
  try {
    await page.getByRole("heading", { name: "Unknown", exact: true }).waitFor();
    assert.deepEqual(await yes.allTextContents(), []);
    await see("Unknown whether it may stop", `Server ${other.id}`);
  } finally {
    await page.unroute("**/api/*");
  }
  await see("May stop now", `Server ${other.id}`);
});

/** @type {Record<string, string>} */
const STOPS = { yes: "May stop now", no: "Must not stop now", unknown: "Unknown whether it may stop" };

/**
 * Waits until the overview and `zabra status` both have this title and these answers, and the same addresses.
 * @param {string} title
 * @param {string[]} mayStop of the follower, the other follower and the first leader
 */
async function seeAsInStatus(title, ...mayStop) {
  const members = [follower, other, leader];
  await page.getByRole("heading", { name: title, exact: true }).waitFor();
  for (const [index, { id, port }] of members.entries()) {
    await see(new RegExp(`^${STOPS[mayStop[index]]}$`), `Server ${id}`);
    await see(`:${port}`, `Server ${id}`);
  }
  const expected = [title, ...members.map(({ port }, index) => `${port} ${mayStop[index]}`)];
  let told;
  // On a busy machine, an answer may be late.
  for (let attempt = 0; attempt < 10 && String(told) !== String(expected); attempt++) {
    /** @type {OverviewReport} */
    const status = await zabra("status", follower.config);
    const rows = members.map(({ id }) => status.servers.find((each) => String(each.id) === id));
    told = [status.title, ...rows.map((row) => `${row?.address.split(":").at(-1)} ${row?.mayStop}`)];
  }
  assert.deepEqual(told, expected);
}

test("follows a killed leader, a lost quorum and the end of its own server", async () => {
  await open("overview");
  await seeAsInStatus("Healthy", "yes", "yes", "yes");
  leader.kill();
  await seeAsInStatus("At risk", "no", "no", "yes");
  await see("No answer", `Server ${leader.id}`);
  await see(new RegExp(`It does not answer: cannot connect to \\S+:${leader.port}: Connection refused`));
  await see(new RegExp(`Server [${follower.id}${other.id}] leads`));
  await see(new RegExp(`Server [${follower.id}${other.id}] leads epoch`), "Timeline");
  await open("load");
  await see(`Server ${leader.id} is missing`);
  await open("tree?path=/shared");
  await click("Edit");
  await input("Data").fill("after the failover");
  await submit("Save");
  await see("after the failover", "Data");
  other.kill();
  await follow("Overview");
  await see(/Servers . and . do not answer/);
  await seeAsInStatus("No quorum", "yes", "yes", "yes");
  await follow("Tree");
  await see("No quorum");
  follower.kill();
  await see("This page shows what it knew last");
});
