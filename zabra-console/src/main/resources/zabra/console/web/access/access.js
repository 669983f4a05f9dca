// The view Access: the rules for subtrees, what they refuse, and who uses what. `zabra access` changes them.

import { useCall } from "../api.js";
import { znodeCell } from "../load/cells.js";
import { brief, capitalize, duration, moment, visible, whole } from "../ui/format.js";
import { badge, card, dataTable, empty, loaded, notice, staleNotice } from "../ui/parts.js";
import { div, h1, pre, span } from "../ui/tags.js";

const ROWS_MAX = 200;

export function Access() {
  const result = useCall("access", {}, 5000);
  return [
    div("row wide toolbar", h1("", "Access")),
    staleNotice(result),
    loaded(result, (report) => [
      [...report.problems, ...report.warnings.slice(0, ROWS_MAX)].map((problem) =>
        notice("warn", capitalize(visible(problem))),
      ),
      card("Rules", rulesState(report, !result.error), report.enforced ? rulesText(report.enforced) : noRules()),
      (report.enforced || report.refused.rows.length > 0) &&
        refusals("Refused", "since the last apply or restart", report.refused),
      report.rehearsed && [
        card("Rehearsed rules", "they refuse nothing", rulesText(report.rehearsed)),
        refusals("Would be refused", "since the rehearsal or a restart", report.wouldRefuse),
      ],
      uses(report),
    ]),
  ];
}

const noRules = () => empty("No rules are in force", "Only ACLs protect the tree.", "lock");

/** @param {string} text */
const rulesText = (text) => pre({ class: "data", tabIndex: 0 }, visible(text));

/** @param {AccessReport} report @param {boolean} current whether the last call has succeeded */
function rulesState({ enforced, revertsInMillis, reverted, warnings }, current) {
  if (revertsInMillis >= 0) return badge("warn", `on trial: they revert in ${duration(revertsInMillis)}`);
  return [
    reverted > 0 && `the last change was reverted at ${moment(reverted)}`,
    enforced &&
      current &&
      (warnings.length > 0 ? badge("warn", "confirmed, with warnings") : badge("good", "confirmed")),
  ];
}

/** @param {{client: string}} row */
const clientCell = ({ client }) => span("mono", brief(client, 80));

/** @param {unknown[]} rows */
const shortened = (rows) => rows.length > ROWS_MAX && ` · ${ROWS_MAX} of ${whole(rows.length)} rows`;

/** @param {string} title @param {string} since @param {AccessRefusals} list */
function refusals(title, since, { rows, dropped }) {
  return card(
    title,
    [since, shortened(rows), dropped > 0 && ` · no room for ${whole(dropped)} older ones`],
    dataTable(
      rows.toSorted((one, other) => other.last - one.last).slice(0, ROWS_MAX),
      (row) => [row.client, row.action, row.path],
      "No request",
      [
        ["Last", (row) => moment(row.last), "time"],
        ["Client", clientCell],
        ["Request", (row) => [span("muted", row.action, " "), span("mono", brief(row.path))]],
        ["Rule", (row) => visible(row.rule)],
        ["Count", (row) => whole(row.count), "number"],
      ],
    ),
  );
}

/** @param {AccessReport} report */
function uses({ watchedSince, gaps, uses: rows }) {
  const title = "Who uses what";
  if (!watchedSince) return card(title, null, empty("Nothing is recorded", "Run zabra access watch."));
  return [
    gaps
      .filter((gap) => gap.reason !== "stopped")
      .map((gap) =>
        notice("warn", `Server ${gap.server} has no record from ${moment(gap.from)} to ${moment(gap.to)}.`),
      ),
    card(
      title,
      [`since ${moment(watchedSince)}`, shortened(rows)],
      dataTable(rows.slice(0, ROWS_MAX), (row) => [row.client, row.path], "No client has used the tree yet", [
        ["Client", clientCell],
        ["Subtree", znodeCell],
        ["Needs", (row) => row.permissions],
        ["Last", (row) => moment(row.last), "time"],
      ]),
    ),
  ];
}
