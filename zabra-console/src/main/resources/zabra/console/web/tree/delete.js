import { h } from "preact";
import { useState } from "preact/hooks";
import { call } from "../api.js";
import { link } from "../route.js";
import { checkbox, Dialog, useCancelled } from "../ui/form.js";
import { brief, plural, size } from "../ui/format.js";
import { notice } from "../ui/parts.js";
import { p } from "../ui/tags.js";
import { parentPath } from "./paths.js";

/**
 * Deletes a znode and its subtree, but never more znodes than the user has confirmed.
 * @param {import("./dialogs.js").ChangeProps} props
 */
export function DeleteDialog({ znode, close, done }) {
  const { path } = znode;
  const [stat, setStat] = useState(znode.stat);
  const [below, setBelow] = useState(znode.descendants);
  const [deleted, setDeleted] = useState(0);
  const [sure, setSure] = useState(false);
  const cancelled = useCancelled();
  async function deleteAll() {
    for (let expected = below; expected > 0 && !cancelled.current; ) {
      const step = await call("delete-below", {
        path,
        mzxid: stat.mzxid,
        expected,
        continued: expected < below || undefined,
      });
      expected = step.deleted && expected - step.deleted;
      setBelow(expected);
      setDeleted((count) => count + step.deleted);
    }
    if (cancelled.current) return;
    await call("delete", { path, mzxid: stat.mzxid });
    location.assign(link("tree", { path: parentPath(path) }));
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
