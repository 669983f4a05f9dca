// Shows the changes of a znode, the newest first, and the commands that take them back.

import { h } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call } from "../api.js";
import { dateTime, plural, size, visible, whole } from "../ui/format.js";
import { badge, card, loading, notice } from "../ui/parts.js";
import { button, details, div, p, pre, span, summary } from "../ui/tags.js";
import { aclTable } from "./acl.js";
import { asText, fromBase64, toHex } from "./data.js";

/** @type {Record<PastChange["kind"], [Tone, string]>} */
const KINDS = {
  create: ["good", "Created"],
  set: ["plain", "Data changed"],
  acl: ["warn", "ACL changed"],
  delete: ["bad", "Deleted"],
};

/** @type {Record<string, string>} What the command of each kind of change does. */
const PROMISES = {
  set: "Put the old data back into this znode. Its ACL and the znodes below it stay as they are now:",
  acl: "Put the old ACL back on this znode. Its data and the znodes below it stay as they are now:",
  delete: "Take back the whole delete: this znode, and the znodes below it that went with it:",
};

/** @param {{path: string, server: Server}} props */
export function History({ path, server }) {
  const [pieces, setPieces] = useState(/** @type {HistoryPiece[]} */ ([]));
  const [busy, setBusy] = useState(true);
  const [problem, setProblem] = useState("");
  /** @param {string} [ticket] without one, the search begins again */
  async function search(ticket) {
    setBusy(true);
    setProblem("");
    try {
      const piece = await call("history", { path, ticket });
      setPieces((newer) => (ticket ? [...newer, piece] : [piece]));
    } catch (error) {
      setProblem(/** @type {Error} */ (error).message);
    }
    setBusy(false);
  }
  useEffect(() => void search(), []);
  const changes = pieces.flatMap((piece) => piece.changes);
  const last = pieces.at(-1);
  return card(
    "History",
    [
      last && plural(changes.length, "change"),
      changes.length > 0 && !changes[0].who && "Only administrators see who made them",
      button({ disabled: busy, onClick: () => search() }, "Search again"),
    ],
    changes.map((change) => h(ChangeRow, { change, server })),
    problem && notice("bad", problem),
    busy ? loading() : last && ending(last, search),
  );
}

/** @param {HistoryPiece} last @param {(ticket: string) => unknown} search */
function ending({ ticket, begin }, search) {
  if (ticket) return div("note", button({ onClick: () => search(ticket) }, "Search older"));
  return p(
    "note",
    "This server has no older changes that you may see.",
    begin !== null && ` Its files begin at ${dateTime(begin)}.`,
  );
}

/** @param {{change: PastChange, server: Server}} props */
function ChangeRow({ change, server }) {
  const { kind, before, after, command } = change;
  return div(
    "change",
    div(
      "row",
      badge(...KINDS[kind]),
      change.ephemeral && badge("warn", "Ephemeral"),
      span("", dateTime(change.time)),
      span("mono muted", change.zxid),
      change.who && span("muted", `by ${visible(change.who)}`),
    ),
    div(
      "sides",
      before && (kind === "acl" ? aclSide("Before", before) : dataSide("Before", before, after)),
      after && (kind === "acl" ? aclSide("After", after) : dataSide("After", after, before)),
    ),
    command &&
      details(
        "",
        summary("", "Undo"),
        p("", PROMISES[kind]),
        pre("data command", command),
        p("muted", `Run this on the machine of server ${server.id}, as the server's user. It shows a plan, and asks.`),
      ),
  );
}

/** @param {string} title @param {PastValue} value */
const aclSide = (title, { acl, entries }) =>
  div("", p("muted", title, acl.length < entries && `, ${acl.length} of ${whole(entries)} entries`), aclTable(acl));

/** @param {string} title @param {PastValue} value @param {PastValue | null} other */
function dataSide(title, value, other) {
  const length = fromBase64(value.data).length;
  const part = length < value.bytes ? `, of which ${size(length)} from byte ${whole(value.offset)}` : "";
  const text = shown(value);
  return div(
    "",
    p("muted", `${title}: ${value.data === null ? "null" : size(value.bytes)}${part}`),
    text && pre({ class: "data", tabIndex: 0 }, other ? marked(text, shown(other)) : text),
  );
}

/** @param {PastValue} value */
function shown({ data, offset, bytes }) {
  const part = fromBase64(data);
  const text = asText(part, offset + part.length < bytes);
  return text === null ? toHex(part) : visible(text.replaceAll("\r\n", "\n"));
}

/**
 * Marks all between the first and the last difference.
 * @param {string} text @param {string} other
 */
function marked(text, other) {
  const [own, others] = [[...text], [...other]];
  const common = Math.min(own.length, others.length);
  let head = 0;
  while (head < common && own[head] === others[head]) head++;
  let tail = 0;
  while (head + tail < common && own.at(-1 - tail) === others.at(-1 - tail)) tail++;
  const end = own.length - tail;
  return [own.slice(0, head).join(""), span("differs", own.slice(head, end).join("")), own.slice(end).join("")];
}
