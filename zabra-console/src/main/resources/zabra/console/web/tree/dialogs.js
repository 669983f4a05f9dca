// The dialogs that change the tree.

import { h } from "preact";
import { useState } from "preact/hooks";
import { ApiError, call } from "../api.js";
import { link } from "../route.js";
import { checkbox, Dialog, field } from "../ui/form.js";
import { size, visible } from "../ui/format.js";
import { badge, notice } from "../ui/parts.js";
import { div, input, option, p, pre, select, span, textarea } from "../ui/tags.js";
import { asEditableText, asText, fromBase64, fromHex, isJson, toBase64, toHex } from "./data.js";
import { childPath, parentPath } from "./paths.js";

/** @typedef {{znode: Znode, close: () => void, done: () => void}} ChangeProps */

const ALL_PERMISSIONS = 31;

/** @param {ChangeProps & {user: User}} props */
export function CreateDialog({ znode, user, close, done }) {
  /** @type {Record<string, AclEntry[]>} */
  const acls = {};
  // The server hides digests from users who lack the admin permission. A copy of such an ACL would admit nobody.
  if (!znode.acl.some((entry) => entry.scheme === "digest" && entry.id.endsWith(":x")))
    acls["The same as its parent"] = znode.acl;
  if (user.identities.some((each) => each.scheme !== "ip"))
    acls["Only my identities"] = [{ scheme: "auth", id: "", perms: ALL_PERMISSIONS }];
  acls["Open to everybody"] = [{ scheme: "world", id: "anyone", perms: ALL_PERMISSIONS }];
  /** @param {Record<string, string>} values */
  async function submit(values) {
    if (values.name.includes("/")) throw new Error("A name cannot contain a slash.");
    const { path } = await call("create", {
      path: childPath(znode.path, values.name),
      data: encode(values),
      sequential: Boolean(values.sequential),
      acl: acls[values.acl],
    });
    location.assign(link("tree", { path, in: znode.path }));
    done();
  }
  return h(
    Dialog,
    { title: `New child of ${visible(znode.path)}`, action: "Create", submit, close },
    field("Name", input({ name: "name", class: "mono", required: true, autocomplete: "off" })),
    checkbox("Append a sequence number", { name: "sequential" }),
    h(DataField, { data: "" }),
    field(
      "ACL",
      select(
        { name: "acl" },
        Object.keys(acls).map((value) => option({ value }, value)),
      ),
    ),
  );
}

/**
 * After a conflict it keeps the user's text, and shows the other client's data.
 * @param {ChangeProps} props
 */
export function EditDialog({ znode, close, done }) {
  const [newer, setNewer] = useState(/** @type {Znode | null} */ (null));
  const { path, stat } = newer ?? znode;
  /** @param {Record<string, string>} values */
  async function submit(values) {
    try {
      await call("set", { path, data: encode(values), mzxid: stat.mzxid });
    } catch (error) {
      if (error instanceof ApiError && error.code === "BADVERSION") setNewer(await call("get", { path }));
      throw error;
    }
    done();
  }
  const theirs = newer && fromBase64(newer.data);
  return h(
    Dialog,
    {
      title: `Edit ${visible(path)}`,
      action: newer ? `Overwrite version ${stat.version}` : "Save",
      danger: Boolean(newer),
      submit,
      close,
    },
    h(DataField, { data: znode.data }),
    theirs
      ? div(
          "field",
          span("", `Version ${stat.version}, now on the server`),
          pre("data", visible(asText(theirs) ?? toHex(theirs))),
        )
      : p("muted", `The server saves this only if the znode still has version ${stat.version}.`),
  );
}

/** @param {ChangeProps} props */
export function DeleteDialog({ znode: { path, stat }, close, done }) {
  async function submit() {
    await call("delete", { path, mzxid: stat.mzxid });
    location.assign(link("tree", { path: parentPath(path) }));
    done();
  }
  return h(
    Dialog,
    { title: "Delete this znode?", action: "Delete", danger: true, submit, close },
    p("mono", visible(path)),
    p("muted", `It has version ${stat.version} and ${size(stat.bytes)} of data.`),
    stat.owner && notice("warn", "It is ephemeral. Its owner may use it as a lock, and may not notice the delete."),
  );
}

/** @param {{data: string}} props */
function DataField({ data }) {
  const [original] = useState(() => asEditableText(fromBase64(data)));
  const [text, setText] = useState(() => original ?? toHex(fromBase64(data)));
  const [hex, setHex] = useState(original === null);
  return [
    field(
      "Data",
      textarea({
        name: "data",
        class: "mono",
        rows: data ? 10 : 5,
        spellcheck: false,
        value: text,
        onInput: (event) => setText(event.currentTarget.value),
      }),
    ),
    div(
      "row spread",
      checkbox("These are bytes in hex", { name: "hex", checked: hex, onChange: () => setHex(!hex) }),
      !hex && /^\s*[{[]/.test(text) && (isJson(text) ? badge("good", "Valid JSON") : badge("warn", "Not valid JSON")),
    ),
  ];
}

/** @param {Record<string, string>} values */
function encode({ data, hex }) {
  return toBase64(hex ? fromHex(data) : new TextEncoder().encode(data));
}
