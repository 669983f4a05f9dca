import { h } from "preact";
import { useState } from "preact/hooks";
import { ApiError, call } from "../api.js";
import { checkbox, Dialog } from "../ui/form.js";
import { brief } from "../ui/format.js";
import { button, div, input, p } from "../ui/tags.js";

/** In the order of their bits. */
export const PERMISSIONS = ["read", "write", "create", "delete", "admin"];

/** @typedef {{identity: string, perms: number, stored?: AclEntry}} Row `stored` until the user edits the identity */

/** @param {import("./dialogs.js").ChangeProps} props */
export function AclDialog({ znode: { path, stat, acl }, close, done }) {
  const [rows, setRows] = useState(
    /** @type {Row[]} */ (
      acl.map((stored) => ({ identity: `${stored.scheme}:${stored.id}`, perms: stored.perms, stored }))
    ),
  );
  const [losesAccess, setLosesAccess] = useState(false);
  /** @param {Row[]} next */
  function change(next) {
    setRows(next);
    setLosesAccess(false);
  }
  async function submit() {
    if (rows.length === 0) throw new Error("An ACL needs at least one entry.");
    try {
      await call("set-acl", {
        path,
        acl: rows.map(entry),
        czxid: stat.czxid,
        aversion: stat.aversion,
        giveUpAccess: losesAccess,
      });
    } catch (error) {
      setLosesAccess(error instanceof ApiError && error.code === "LOSES_ACCESS");
      throw error;
    }
    done();
  }
  return h(
    Dialog,
    {
      title: `ACL of ${brief(path)}`,
      action: losesAccess ? "Save and lose access" : "Save",
      danger: losesAccess,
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

/** @param {Row} row @returns {AclEntry} */
function entry({ identity, perms, stored }) {
  if (stored) return { ...stored, perms };
  const [, scheme, id] = /^([^:]+):(.*)$/.exec(identity.trim()) ?? [];
  if (!scheme) throw new Error("Write each identity as scheme:id, such as sasl:bob.");
  // The server would store a password as if it were a hash, and admit nobody.
  if (scheme === "digest" && !/^[^:]*:(?:[A-Za-z0-9+/=]{4}){6,}$/.test(id))
    throw new Error(
      "A digest entry needs the hash, not the password: printf USER:PASSWORD | openssl sha1 -binary | base64",
    );
  return { scheme, id, perms };
}
