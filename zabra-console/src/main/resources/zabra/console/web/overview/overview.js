import { h } from "preact";
import { useCall } from "../api.js";
import { capitalize, duration, moment, plural, size, whole } from "../ui/format.js";
import { icon } from "../ui/icon.js";
import { card, empty, facts, loaded } from "../ui/parts.js";
import { div, h1, h2, li, ol, p, section, span } from "../ui/tags.js";
import { Chart } from "./chart.js";
import { health } from "./health.js";
import { MemberCard } from "./member.js";

/** @param {ViewProps} props */
export function Overview({ server }) {
  const result = useCall("overview", {}, 2000);
  return loaded(result, (report) => {
    const { ensemble, samples, totals, timeline } = report;
    /** @type {ReturnType<typeof health>} */
    const [tone, title, text] = result.error ? ["plain", "Unknown", result.error.message] : health(server.mode, report);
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
        timeline && card("Timeline", "newest first", timelineList(timeline)),
      ),
    ];
  });
}

/** @param {TimelineEntry[]} entries */
function timelineList(entries) {
  if (entries.length === 0) return empty("Nothing has happened yet", "Elections and changes of members appear here.");
  return ol(
    { class: "timeline", tabIndex: 0 },
    entries.map((entry) => li(entry.kind, div("muted", moment(entry.time)), capitalize(entry.text))),
  );
}
