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

/** @param {{path: string}} props */
export function History({ path }) {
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
    changes.map((change, index) => h(ChangeRow, { change, accident: index === 0 ? last?.undo : undefined })),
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

/** @param {{change: PastChange, accident?: string}} props `accident` is the undo that finds a whole delete by itself */
function ChangeRow({ change, accident }) {
  const { kind, before, after, undo } = change;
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
    undo &&
      details(
        "",
        summary("", "Undo"),
        p("muted", "Run this on a server, as its user and with the path of its zoo.cfg. It shows a plan, and asks."),
        kind === "delete" && accident && command("Take back the whole delete, with the znodes below:", accident),
        command("Put this znode and those below it back as they were just before this change:", undo),
      ),
  );
}

/** @param {string} title @param {string} line */
const command = (title, line) => [p("", title), pre("data command", visible(line))];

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
