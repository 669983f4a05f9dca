// Starts `zabra dev` and Chromium. ZABRA and CHROMIUM can name other programs than the usual ones.

import { execFile, execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";

export const ZABRA = process.env.ZABRA ?? fileURLToPath(new URL("../../../../bin/zabra", import.meta.url));

/**
 * Starts three servers on free ports. A killed one stays down.
 * @param {string} flags for their JVMs
 */
export async function startEnsemble(flags = "") {
  const env = { ...process.env, SERVER_JVMFLAGS: `${process.env.SERVER_JVMFLAGS ?? ""} ${flags}` };
  const dev = spawn(ZABRA, ["dev", "--port", "0", "--no-restart"], { env, stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(dev, "exit");
  process.on("exit", () => dev.kill());
  let banner = "";
  await new Promise((resolve, reject) => {
    dev.stdout.on("data", (text) => {
      banner += text;
      if (banner.includes("Ctrl-C")) resolve(null);
    });
    exited.then(() => reject(new Error(`zabra dev has ended:\n${banner}`)), reject);
  });
  const { origin } = new URL(/The console is at (\S+)/.exec(banner)?.[1] ?? "");
  const state = await fetch(`${origin}/api/state`, {
    method: "POST",
    headers: { origin, "content-type": "application/json" },
    body: "{}",
  });
  const { links } = (await state.json()).server;
  const servers = [...banner.matchAll(/server (\d) +\S+:(\d+) +pid (\d+) +(\w+)/g)].map(([, id, port, pid, mode]) => ({
    id,
    mode,
    port: Number(port),
    url: String(links[id]),
    config: `${/The data is in (\S+)/.exec(banner)?.[1]}/server-${id}/zoo.cfg`,
    kill: (signal = "SIGKILL") => process.kill(Number(pid), signal),
  }));
  const [follower, other, leader] = servers.toSorted((one, next) => one.mode.localeCompare(next.mode));
  return { follower, other, leader, stop: () => dev.kill() && exited };
}

/**
 * Runs a command, and returns its JSON. The exit code of a status is no failure.
 * @param {string[]} words
 */
export const zabra = (...words) =>
  new Promise((resolve) => execFile(ZABRA, [...words, "--json"], (_, out) => resolve(out))).then(JSON.parse);

export function startBrowser() {
  const executablePath = process.env.CHROMIUM ?? execSync("command -v chromium").toString().trim();
  return chromium.launch({ executablePath, args: ["--disable-gpu", "--disable-quic"] });
}
