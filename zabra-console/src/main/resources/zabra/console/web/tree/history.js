// Shows the changes of a znode, the newest first, and the commands that take them back.

import { h } from "preact";
import { useCall } from "../api.js";
import { dateTime, plural, size, visible, whole } from "../ui/format.js";
import { badge, card, notice } from "../ui/parts.js";
import { button, details, div, p, pre, span, summary } from "../ui/tags.js";
import { aclTable } from "./acl.js";
import { asText, fromBase64, toHex } from "./data.js";
import { revisionOf, useSearch } from "./search.js";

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

const WATCH_MILLIS = 3000;

/** @param {{path: string}} props */
export function History({ path }) {
  const { pieces, revision, running, waiting, problem, again, older, stop } = useSearch(path);
  const rows = pieces.flatMap(({ changes }) => changes);
  const last = pieces.at(-1);
  const finished = Boolean(last && !last.ticket);
  return card(
    "History",
    [
      (finished || rows.length > 0) && span("", plural(rows.length, "change"), !finished && " so far"),
      rows.length > 0 && !rows[0].who && span("", "Only administrators see who made them"),
      button({ onClick: again }, "Search again"),
    ],
    revision && h(StaleNotice, { path, revision }),
    pieces.map(({ changes, server, gap }) => [
      gap !== null && gapNote(gap),
      changes.map((change) => h(ChangeRow, { change, server })),
    ]),
    problem && notice("bad", problem),
    last && finished
      ? ending(last)
      : (running || last) &&
          div(
            "note row",
            span({ role: "status" }, progress(last, running, waiting)),
            running ? button({ onClick: stop }, "Stop") : button({ onClick: older }, "Search older"),
          ),
  );
}

/** @param {HistoryPiece | undefined} last @param {boolean} running @param {boolean} waiting */
function progress(last, running, waiting) {
  return [
    last?.reached && `The search has reached ${dateTime(last.reached)}.`,
    running && (waiting ? "Waiting for another search…" : "Searching…"),
  ]
    .filter(Boolean)
    .join(" ");
}

/** @param {number} time */
const gapNote = (time) =>
  notice(
    "warn",
    `This server's log has a gap after ${dateTime(time)}, because the server received the leader's state. ` +
      "Another server may have the changes of that time.",
  );

/** @param {HistoryPiece} last */
function ending({ begin, rulesChanged }) {
  return p(
    "note",
    rulesChanged
      ? `The access rules for this znode changed at ${dateTime(rulesChanged)}. Only administrators see older changes.`
      : "This server has no older changes that you may see.",
    begin !== null && ` Its files begin at ${dateTime(begin)}.`,
  );
}

/** @param {{path: string, revision: string}} props `revision` is that of the znode before the search */
function StaleNotice({ path, revision }) {
  const { value, error } = useCall("acl", { path }, WATCH_MILLIS);
  const now = revisionOf(value, error);
  return now && now !== revision && notice("warn", "The znode has changed since this search. Search again.");
}

/** @param {{change: PastChange, server: number}} props */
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
    kind === "set" && before && after && equalNote(before, after),
    command &&
      details(
        "",
        summary("", "Undo"),
        p("", PROMISES[kind]),
        pre("data command", command),
        p("muted", `Run this on the machine of server ${server}, as the server's user. It shows a plan, and asks.`),
      ),
  );
}

/** @param {string} title @param {PastValue} value */
const aclSide = (title, { acl, entries }) =>
  div("", p("muted", title, acl.length < entries && `, ${acl.length} of ${whole(entries)} entries`), aclTable(acl));

/** @param {PastValue} before @param {PastValue} after */
function equalNote(before, after) {
  if (before.data !== after.data) return null;
  return p(
    "muted",
    before.more || after.more
      ? "These parts are equal. zabra log --history --json has the whole values."
      : `The ${before.gzip || after.gzip ? "unpacked " : ""}data is the same as before.`,
  );
}

/** @param {string} title @param {PastValue} value @param {PastValue | null} other */
function dataSide(title, value, other) {
  const { data, gzip, offset, more, bytes } = value;
  const part = more || offset > 0 ? `, of which ${size(fromBase64(data).length)} from byte ${whole(offset)}` : "";
  const text = shown(value, other);
  return div(
    "",
    p("muted", `${title}: ${data === null ? "null" : size(bytes)}${gzip ? " of gzip, unpacked" : ""}${part}`),
    text && pre({ class: "data", tabIndex: 0 }, other ? marked(text, shown(other, value)) : text),
  );
}

/** @param {PastValue} value */
const textOf = ({ data, more }) => asText(fromBase64(data), more);

/**
 * Shows the CR of a line end only if a side also has line ends without one.
 * @param {PastValue} value @param {PastValue | null} other
 */
function shown(value, other) {
  const text = textOf(value);
  if (text === null) return toHex(fromBase64(value.data));
  const mixed = [text, other && textOf(other)].some((each) => /(?<!\r)\n/.test(each ?? ""));
  return visible(mixed ? text : text.replaceAll("\r\n", "\n"));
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
