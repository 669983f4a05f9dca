import { h } from "preact";
import { useCall } from "../api.js";
import { capacityNotice } from "../load/capacity.js";
import { link } from "../route.js";
import { capitalize, duration, moment, plural, size, whole } from "../ui/format.js";
import { icon } from "../ui/icon.js";
import { card, empty, facts, loaded } from "../ui/parts.js";
import { a, div, h1, h2, li, ol, p, section, span } from "../ui/tags.js";
import { Chart } from "./chart.js";
import { health, withWarnings } from "./health.js";
import { MemberCard } from "./member.js";

const WARNINGS_MAX = 4;

/** Members that see the same event within this time share a line. */
const SAME_EVENT_MILLIS = 5000;

/** @param {ViewProps} props */
export function Overview({ server }) {
  const result = useCall("overview", {}, 2000);
  // A call of its own, because a silent member delays it.
  const outlook = useCall("outlook", {}, 2000);
  const warnings = outlook.value?.capacity.filter((row) => row.warning) ?? [];
  return loaded(result, (report) => {
    const { ensemble, samples, totals } = report;
    /** @type {ReturnType<typeof health>} */
    const [tone, title, text] = result.error
      ? ["plain", "Unknown", result.error.message]
      : withWarnings(health(server.mode, report), warnings.length);
    return [
      section(
        "summary",
        div({ class: `health ${tone}`, role: "status" }, icon(tone), div("", h1("", title), p("muted", text))),
        totals &&
          facts("figures large", {
            Znodes: whole(totals.znodes),
            Data: size(totals.bytes),
            Sessions: whole(totals.sessions),
            Ephemerals: whole(totals.ephemerals),
          }),
      ),
      warnings.slice(0, WARNINGS_MAX).map(capacityNotice),
      warnings.length > WARNINGS_MAX &&
        a({ href: link("load", { tab: "capacity" }) }, `Show all ${warnings.length} warnings`),
      ensemble &&
        div(
          "members",
          ensemble.members.map((member) => h(MemberCard, { key: member.id, member, server })),
        ),
      div(
        "row spread heading",
        h2("", "This server"),
        span(
          "muted",
          totals && `${plural(totals.watches, "watch", "watches")} · `,
          `up for ${duration(report.uptimeMillis)}`,
        ),
      ),
      div(
        "history",
        div(
          "columns",
          h(Chart, { title: "Requests", unit: " /s", samples, series: "requests" }),
          h(Chart, { title: "Transactions", unit: " /s", samples, series: "transactions" }),
          h(Chart, { title: "Mean write latency", unit: " ms", samples, series: "writeMillis" }),
          h(Chart, { title: "Connections", unit: "", samples, series: "connections" }),
        ),
        (ensemble || server.mode === "standalone") &&
          card(
            "Timeline",
            ensemble ? "of all members" : "newest first",
            loaded(outlook, ({ timeline, servers }) => [
              timelineList(timeline),
              servers.map(
                (row) =>
                  row.problem &&
                  p("note", `The events and warnings of server ${row.server} are missing: ${row.problem}`),
              ),
            ]),
          ),
      ),
    ];
  });
}

/** @param {TimelineEntry[]} entries */
function timelineList(entries) {
  if (entries.length === 0) return empty("Nothing has happened yet", "Elections and changes of members appear here.");
  return ol(
    { class: "timeline", tabIndex: 0 },
    grouped(entries).map(({ entry, servers }) =>
      li(
        entry.kind,
        div("muted", `${moment(entry.time)} · seen by ${servers.toSorted((one, other) => one - other).join(", ")}`),
        capitalize(entry.text),
      ),
    ),
  );
}

/** @param {TimelineEntry[]} entries newest first */
function grouped(entries) {
  /** @type {{entry: TimelineEntry, servers: number[]}[]} */
  const groups = [];
  for (const entry of entries) {
    const same = groups.findLast(
      (group) =>
        group.entry.text === entry.text &&
        group.entry.time - entry.time < SAME_EVENT_MILLIS &&
        !group.servers.includes(entry.server),
    );
    if (same) same.servers.push(entry.server);
    else groups.push({ entry, servers: [entry.server] });
  }
  return groups;
}
