// Shows the findings that the server has made, with the code of `zabra status`.

import { brief, capitalize, visible } from "../ui/format.js";
import { icon } from "../ui/icon.js";
import { badge, card } from "../ui/parts.js";
import { div, li, ol, p, span } from "../ui/tags.js";

/** @type {Record<Severity, Tone>} */
export const TONES = { ok: "good", unknown: "plain", warning: "warn", critical: "bad" };

/**
 * @param {Finding[]} findings the worst first
 * @param {CapacityRow[]} capacity an administrator's rows name the znode, session or disk
 * @param {boolean} confirmed whether a quorum has just answered
 */
export function findingsCard(findings, capacity, confirmed) {
  const open = findings.filter((each) => each.severity !== "ok" && !each.accepted);
  const others = findings.filter((each) => !open.includes(each));
  return card(
    "Findings",
    "as zabra status shows them",
    open.length > 0 &&
      ol(
        "findings",
        open.map((finding) => openFinding(finding, capacity)),
      ),
    others.length > 0 &&
      ol(
        "settled",
        others.map((each) =>
          each.accepted
            ? li({ class: "muted", title: each.id }, icon("plain"), span("", `Accepted: ${text(each)}`))
            : li(confirmed ? "good" : "muted", icon(confirmed ? "good" : "plain"), span("", text(each))),
        ),
      ),
  );
}

/** @param {Finding} finding */
const text = ({ about, text }) => visible(about ? `${capitalize(about)}: ${text}` : text);

/** @param {Finding} finding @param {CapacityRow[]} capacity */
function openFinding(finding, capacity) {
  const named = capacity.filter((row) => row.warning && row.subject && finding.id === findingId(row));
  return li(
    "",
    badge(TONES[finding.severity], capitalize(finding.severity)),
    div(
      { role: "alert" },
      p("", text(finding)),
      [...new Set(named.map((row) => row.subject))].map((subject) => p("mono", brief(subject ?? ""))),
      p("muted", visible(finding.remedy)),
    ),
    span({ class: "mono muted", title: "The id for status.accept" }, finding.id),
  );
}

/** @param {CapacityRow} row */
const findingId = (row) => `capacity-${row.kind.replace(/[A-Z]/g, "-$&").toLowerCase()}`;
