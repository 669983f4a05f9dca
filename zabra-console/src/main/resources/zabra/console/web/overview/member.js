import { useMemo, useRef } from "preact/hooks";
import { decimal, whole } from "../ui/format.js";
import { badge, facts } from "../ui/parts.js";
import { a, h2, header, p, section, span } from "../ui/tags.js";
import { lagsBehind } from "./health.js";

/** @type {Record<Mode, [Tone, string]>} */
const MODES = {
  leader: ["good", "Leader"],
  follower: ["plain", "Follower"],
  observer: ["plain", "Observer"],
  standalone: ["warn", "Standalone"],
  "read-only": ["warn", "Read-only"],
  looking: ["warn", "Not serving"],
  silent: ["bad", "No answer"],
  unknown: ["plain", "Unknown"],
};

/** @param {{member: Member, server: Server}} props */
export function MemberCard({ member, server }) {
  const { id, report, lag } = member;
  const rate = useRequestRate(report);
  const name = `Server ${id}`;
  const href = id !== server.id && server.links[id];
  return section(
    { class: `card member ${member.mode}`, "aria-label": name },
    header(
      "",
      h2(
        "",
        href ? a({ href, title: "Open its console" }, name) : name,
        id === server.id && span("muted", " · this one"),
      ),
      badge(...MODES[member.mode]),
    ),
    p("row spread mono muted", span("", member.address), span({ title: "The last transaction" }, report?.zxid)),
    facts("figures", {
      Connections: report ? whole(report.connections) : "–",
      "Requests/s": rate === undefined ? "–" : decimal(rate),
      Lag: span(
        { class: lagsBehind(member) ? "badge warn" : "", title: "Transactions behind the leader" },
        lag === null || member.mode === "leader" ? "–" : whole(lag),
      ),
    }),
  );
}

/**
 * The requests a second between the last two reports.
 * @param {MemberReport} [report]
 */
function useRequestRate(report) {
  const last = useRef(report);
  return useMemo(() => {
    const before = last.current;
    last.current = report;
    if (!report || !before || report.millis <= before.millis || report.requests < before.requests) return undefined;
    return ((report.requests - before.requests) * 1000) / (report.millis - before.millis);
  }, [report?.millis]);
}
