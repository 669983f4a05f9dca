import { h } from "preact";
import { useState } from "preact/hooks";
import { call, hasCode } from "../api.js";
import { checkbox, Dialog, openDialog } from "../ui/form.js";
import { brief, visible } from "../ui/format.js";
import { badge, dataTable, notice } from "../ui/parts.js";
import { button, div, input, p, span } from "../ui/tags.js";

/** In the order of their bits. */
const PERMISSIONS = ["read", "write", "create", "delete", "admin"];

/** @typedef {{identity: string, perms: number, stored?: AclEntry}} Row `stored` until the user edits the identity */

/** @param {AclEntry[]} acl */
export const aclTable = (acl) =>
  dataTable(acl, (entry) => [entry.scheme, entry.id], "The ACL is empty", [
    ["Identity", (entry) => visible(`${entry.scheme}:${entry.id}`), "mono"],
    [
      "Permissions",
      (entry) =>
        span(
          "row",
          PERMISSIONS.filter((_, bit) => entry.perms & (1 << bit)).map((name) => badge("plain", name)),
        ),
    ],
  ]);

/**
 * The button for a znode that the user may not read. The permission admin is enough to repair its ACL.
 * @param {{path: string, done: () => void}} props
 */
export function UnreadableAcl({ path, done }) {
  const [problem, setProblem] = useState("");
  const onClick = () =>
    call("acl", { path }).then(
      (znode) => openDialog((close) => h(AclDialog, { znode, close, done })),
      (error) => setProblem(hasCode(error, "NOAUTH") ? "You need the permission admin for that." : error.message),
    );
  return [problem && notice("bad", problem), button({ onClick }, "Edit ACL")];
}

/**
 * After a conflict it keeps the user's entries, and shows the other client's ACL.
 * @param {{znode: ZnodeAcl, close: () => void, done: () => void}} props
 */
export function AclDialog({ znode, close, done }) {
  const [newer, setNewer] = useState(/** @type {ZnodeAcl | null} */ (null));
  const { path, stat, acl } = newer ?? znode;
  const [rows, setRows] = useState(
    /** @type {Row[]} */ (
      acl.map((stored) => ({ identity: `${stored.scheme}:${stored.id}`, perms: stored.perms, stored }))
    ),
  );
  // After a warning, the text of the button that confirms it.
  const [confirmation, setConfirmation] = useState("");
  /** @param {Row[]} next */
  function change(next) {
    setRows(next);
    setConfirmation("");
  }
  async function submit() {
    if (rows.length === 0) throw new Error("An ACL needs at least one entry.");
    try {
      await call("set-acl", {
        path,
        acl: rows.map(entry),
        czxid: stat.czxid,
        aversion: stat.aversion,
        confirmed: Boolean(confirmation),
      });
    } catch (error) {
      if (hasCode(error, "LOSES_ACCESS")) setConfirmation("Save and lose access");
      if (hasCode(error, "DOUBTFUL")) setConfirmation("Save anyway");
      if (hasCode(error, "BADVERSION")) setNewer(await call("acl", { path }));
      throw error;
    }
    done();
  }
  return h(
    Dialog,
    {
      title: `ACL of ${brief(path)}`,
      action: confirmation || (newer ? "Overwrite the ACL" : "Save"),
      danger: Boolean(confirmation || newer),
      submit,
      close,
    },
    rows.map((row, index) =>
      entryFields(row, `Entry ${index + 1}`, (...next) => change(rows.toSpliced(index, 1, ...next))),
    ),
    div(
      "row",
      button({ type: "button", onClick: () => change([...rows, { identity: "", perms: 1 }]) }, "Add an entry"),
    ),
    newer && div("field", span("", "Now on the server"), aclTable(newer.acl)),
    p(
      "muted",
      "Examples: world:anyone, sasl:bob, ip:10.0.0.0/8, x509:CN=bob, digest:bob:HASH. auth: stands for your own logins. Children keep their ACLs.",
    ),
  );
}

/** @param {Row} row @param {string} name @param {(...rows: Row[]) => void} replace */
function entryFields(row, name, replace) {
  return div(
    { class: "row acl-entry", role: "group", "aria-label": name },
    input({
      class: "mono",
      "aria-label": "Identity",
      placeholder: "scheme:id",
      required: true,
      autocomplete: "off",
      spellcheck: false,
      value: row.identity,
      onInput: (event) => replace({ perms: row.perms, identity: event.currentTarget.value }),
    }),
    PERMISSIONS.map((permission, bit) =>
      checkbox(permission, {
        checked: Boolean(row.perms & (1 << bit)),
        onChange: () => replace({ ...row, perms: row.perms ^ (1 << bit) }),
      }),
    ),
    button({ type: "button", class: "text", onClick: () => replace() }, "Remove"),
  );
}

/** @param {Row} row */
const entry = ({ identity, perms, stored }) => (stored ? { ...stored, perms } : { identity, perms });
