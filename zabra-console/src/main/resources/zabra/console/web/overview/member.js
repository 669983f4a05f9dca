import { useMemo, useRef } from "preact/hooks";
import { decimal, visible, whole } from "../ui/format.js";
import { badge, facts } from "../ui/parts.js";
import { a, h2, header, p, section, span } from "../ui/tags.js";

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

/**
 * `recent`: the server has just answered. `confirmed`: so has a quorum.
 * @param {{member: Member, server: Server, recent: boolean, confirmed: boolean}} props
 */
export function MemberCard({ member, server, recent, confirmed }) {
  const { id, counters: report, behind } = member;
  const [tone, mode] = MODES[member.mode] ?? MODES.unknown;
  const rate = useRequestRate(report);
  const name = `Server ${id}`;
  const href = id !== server.id && server.links[id];
  return section(
    { class: `card member ${member.mode}${confirmed ? " confirmed" : ""}`, "aria-label": name },
    header(
      "",
      h2(
        "",
        href ? a({ href, title: "Open its console" }, name) : name,
        id === server.id && span("muted", " · this one"),
      ),
      badge(tone === "good" && !confirmed ? "plain" : tone, mode),
    ),
    p(
      "row spread mono muted",
      span({ title: member.version }, visible([member.address, member.zone].filter(Boolean).join(" · "))),
      span({ title: "The last transaction" }, member.zxid),
    ),
    facts("figures", {
      Connections: report ? whole(report.connections) : "–",
      "Requests/s": rate === undefined ? "–" : decimal(rate),
      Lag: span(
        { title: "Transactions behind the leader" },
        behind === undefined || member.mode === "leader" ? "–" : whole(behind),
      ),
    }),
    p({ class: "muted", title: member.stopFindings.join(", ") }, mayStop(member, recent)),
  );
}

/** @param {Member} member @param {boolean} recent an old yes does not count */
function mayStop({ mayStop: last, stopFindings, excused }, recent) {
  const answer = recent || last === "no" ? last : "unknown";
  if (answer === "yes" && stopFindings.length > 0) return "May stop now, with an outage";
  if (answer === "yes") return excused ? "May stop now, partly unchecked" : "May stop now";
  return answer === "no" ? "Must not stop now" : "Unknown whether it may stop";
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
