import { h } from "preact";
import { useState } from "preact/hooks";
import { call, hasCode } from "../api.js";
import { link } from "../route.js";
import { checkbox, Dialog, useCancelled } from "../ui/form.js";
import { brief, plural, size } from "../ui/format.js";
import { notice } from "../ui/parts.js";
import { p } from "../ui/tags.js";
import { parentPath } from "./paths.js";

const LOCK_MILLIS = 200;

/** A delete gives up after this many steps in a row that have found only new locks. */
const IDLE_STEPS_MAX = 100;

/**
 * Deletes a znode and its subtree. Of the znodes that are newer than the confirmed count, it takes only locks.
 * @param {import("./dialogs.js").ChangeProps} props
 */
export function DeleteDialog({ znode, close, done }) {
  const { path } = znode;
  const [stat, setStat] = useState(znode.stat);
  const [below, setBelow] = useState(znode.descendants);
  const [counted, setCounted] = useState(znode.zxid);
  const [deleted, setDeleted] = useState(0);
  const [sure, setSure] = useState(false);
  const cancelled = useCancelled();
  /** @param {true | undefined} continued */
  const step = (continued) => call("delete-subtree", { path, mzxid: stat.mzxid, counted, continued });
  /** @param {unknown} error of a step after the first */
  async function recover(error) {
    // The servers delete an empty container.
    if (hasCode(error, "NONODE")) return { deleted: 0, done: true };
    if (!hasCode(error, "GROWN")) throw error;
    // The new parent of a lock looks like any new znode, until it has the lock.
    await new Promise((resume) => setTimeout(resume, LOCK_MILLIS));
    return cancelled.current ? { deleted: 0, done: false } : step(true);
  }
  async function deleteSubtree() {
    for (let last = await step(undefined), idle = 0; !last.done; last = await step(true).catch(recover)) {
      const count = last.deleted;
      setBelow((left) => Math.max(1, left - count));
      setDeleted((sum) => sum + count);
      idle = count > 0 ? 0 : idle + 1;
      if (cancelled.current) return;
      if (idle > IDLE_STEPS_MAX) throw new Error("Other clients keep taking new locks here. Stop these clients first.");
    }
  }
  async function deleteAll() {
    await (below > 0 ? deleteSubtree() : call("delete", { path, mzxid: stat.mzxid }));
    if (!cancelled.current) location.assign(link("tree", { path: parentPath(path) }));
  }
  async function submit() {
    if (below > 0 && !sure) throw new Error("Tick the box to delete the whole subtree.");
    try {
      await deleteAll();
    } catch (error) {
      // The new count or version needs a new confirmation.
      setSure(false);
      await call("get", { path }).then(
        (now) => {
          setStat(now.stat);
          setBelow(now.descendants);
          setCounted(now.zxid);
        },
        () => {},
      );
      throw error;
    } finally {
      done();
    }
  }
  return h(
    Dialog,
    {
      title: `Delete the ${below ? "subtree" : "znode"} ${brief(path, 300)}?`,
      action: below ? `Delete ${plural(below + 1, "znode")}` : "Delete",
      danger: true,
      disposable: true,
      submit,
      close,
    },
    p("muted", `It has version ${stat.version} and ${size(stat.bytes)} of data.`),
    stat.owner && notice("warn", "It is ephemeral. Its owner may use it as a lock, and may not notice the delete."),
    below > 0 && [
      notice(
        "warn",
        "This also deletes other clients' locks in it. It takes several steps: Cancel stops it, but brings nothing back.",
      ),
      checkbox(`Also delete the ${plural(below, "znode")} below it`, { checked: sure, onChange: () => setSure(!sure) }),
    ],
    deleted > 0 && p({ role: "status" }, `Deleted so far: ${plural(deleted, "znode")}.`),
  );
}

/**
 * Deletes a znode that the user may not read. That needs only the permission delete on its parent.
 * @param {{path: string, close: () => void, done: () => void}} props
 */
export function DeleteUnreadable({ path, close, done }) {
  async function submit() {
    await call("delete", { path });
    location.assign(link("tree", { path: parentPath(path) }));
    done();
  }
  return h(
    Dialog,
    { title: `Delete the znode ${brief(path, 300)}?`, action: "Delete", danger: true, submit, close },
    notice("warn", "You may not read it, so the console cannot show its data or its owner."),
  );
}
