import { h } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useCall } from "../api.js";
import { capitalize, moment, size, whole } from "../ui/format.js";
import { icon } from "../ui/icon.js";
import { card, empty, facts, loaded } from "../ui/parts.js";
import { div, h1, h2, li, ol, p, section } from "../ui/tags.js";
import { Chart, legend } from "./chart.js";
import { findingsCard, TONES } from "./findings.js";
import { MemberCard } from "./member.js";

const PERIOD_MILLIS = 500;

/** Nothing is green by an older call. With the server's cache, that makes two seconds. */
const RECENT_MILLIS = 1750;

/** An answer that took longer never counts. */
const CALL_MILLIS_MAX = 3000;

/** Members that see the same event within this time share a line. */
const SAME_EVENT_MILLIS = 5000;

/** @param {ViewProps} props */
export function Overview({ server }) {
  const result = useCall("overview", {}, PERIOD_MILLIS);
  const recent = useRecent(result);
  // A call of its own, because a silent member delays it.
  const outlook = useCall("outlook", {}, 2000);
  const charts = outlook.value?.charts ?? [];
  return loaded(result, (report) => {
    const { servers, totals } = report;
    const confirmed = recent && report.quorum;
    const findings = report.findings.filter((each) => recent || each.severity !== "ok");
    const tone = recent || report.severity === "critical" ? TONES[report.severity] : "plain";
    const [title, text] = recent
      ? [report.title, report.summary]
      : ["Unknown", `${result.error?.message ?? "The server's answer is late."} This page shows an older state.`];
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
            Watches: whole(totals.watches),
          }),
      ),
      server.mode !== "standalone" &&
        div(
          "members",
          servers.map((member) => h(MemberCard, { key: member.id, member, server, recent, confirmed })),
        ),
      findingsCard(findings, outlook.value?.capacity ?? [], confirmed),
      div("row spread heading", h2("", "The last five minutes"), charts.length > 1 && legend(charts)),
      div(
        "history",
        div(
          { class: "columns", key: charts.map((each) => each.server).join() },
          h(Chart, { title: "Requests", unit: " /s", charts, series: "requests", adds: true }),
          h(Chart, { title: "Transactions", unit: " /s", charts, series: "transactions" }),
          h(Chart, { title: "Mean write latency", unit: " ms", charts, series: "writeMillis" }),
          h(Chart, { title: "Connections", unit: "", charts, series: "connections", adds: true }),
        ),
        servers.length > 0 &&
          card(
            "Timeline",
            servers.length > 1 ? "of all members" : "newest first",
            loaded(outlook, ({ timeline, servers: asked }) => [
              timelineList(timeline),
              asked.map(
                (row) =>
                  row.problem && p("note", `The events and charts of server ${row.server} are missing: ${row.problem}`),
              ),
            ]),
          ),
      ),
    ];
  });
}

/**
 * Whether the last answer still counts. The view is drawn again when that ends.
 * On a slow link, an answer also counts for its own way and for the way of the next answer.
 * @param {{asked?: number, answered?: number}} result
 */
function useRecent({ asked = 0, answered = Number.POSITIVE_INFINITY }) {
  const took = answered - asked;
  const end = took > CALL_MILLIS_MAX ? 0 : asked + RECENT_MILLIS + 2 * took;
  const [expired, setExpired] = useState(0);
  useEffect(() => {
    const timer = setTimeout(() => setExpired(end), end - performance.now());
    return () => clearTimeout(timer);
  }, [end]);
  return end !== expired && performance.now() < end;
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
