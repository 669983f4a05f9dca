// The dialogs that create and edit a znode.

import { h } from "preact";
import { useState } from "preact/hooks";
import { call, hasCode } from "../api.js";
import { link } from "../route.js";
import { checkbox, Dialog, field } from "../ui/form.js";
import { brief, size, visible } from "../ui/format.js";
import { badge, notice } from "../ui/parts.js";
import { div, input, option, p, pre, select, span, textarea } from "../ui/tags.js";
import { asText, draftBytes, fromBase64, hexDraft, isJson, textDraft, toBase64, toHex } from "./data.js";
import { childPath } from "./paths.js";
import { isCut } from "./value.js";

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
    location.assign(link("tree", { path }));
    done();
  }
  return h(
    Dialog,
    { title: `New child of ${brief(znode.path)}`, action: "Create", submit, close },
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
      if (hasCode(error, "BADVERSION")) setNewer(await call("get", { path }));
      throw error;
    }
    done();
  }
  const theirs = newer && fromBase64(newer.data);
  return h(
    Dialog,
    {
      title: `Edit ${brief(path)}`,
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
          pre("data", visible(asText(theirs, isCut(newer)) ?? toHex(theirs))),
          isCut(newer) && span("", `These are the first ${size(theirs.length)} of ${size(stat.bytes)}.`),
        )
      : p("muted", `The server saves this only if the znode still has version ${stat.version}.`),
  );
}

/** @param {{data: string | null}} props */
function DataField({ data }) {
  const [draft, setDraft] = useState(() => textDraft(fromBase64(data)) ?? hexDraft(fromBase64(data)));
  const [refusal, setRefusal] = useState({ text: "" });
  const { text, form } = draft;
  const hex = form === "hex";
  function convert() {
    try {
      const next = hex ? textDraft(draftBytes(draft)) : hexDraft(draftBytes(draft));
      if (next) setDraft(next);
      setRefusal({ text: next ? "" : "These bytes stay in hex: they are not UTF-8 text, or have mixed line ends." });
    } catch (error) {
      setRefusal({ text: /** @type {Error} */ (error).message });
    }
  }
  return [
    field(
      "Data",
      textarea({
        name: "data",
        class: "mono",
        rows: data ? 10 : 5,
        spellcheck: false,
        value: text,
        onInput: (event) => setDraft({ form, text: event.currentTarget.value }),
      }),
    ),
    div(
      "row spread",
      input({ type: "hidden", name: "form", value: form }),
      checkbox("Edit the bytes in hex", { checked: hex, onChange: convert }),
      text === "" && checkbox("Store null instead of empty data", { name: "none", defaultChecked: data === null }),
      form === "crlf" && badge("plain", "Line ends: CRLF"),
      !hex && /^\s*[{[]/.test(text) && (isJson(text) ? badge("good", "Valid JSON") : badge("warn", "Not valid JSON")),
    ),
    refusal.text && notice("warn", refusal.text),
  ];
}

/** @param {Record<string, string>} values */
function encode({ data, form, none }) {
  return none
    ? null
    : toBase64(draftBytes({ text: data, form: /** @type {import("./data.js").Draft["form"]} */ (form) }));
}
