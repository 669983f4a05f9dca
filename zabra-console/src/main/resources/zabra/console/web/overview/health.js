import { capitalize } from "../ui/format.js";

/** A member that is more transactions behind the leader is worth a warning. */
const LAG_MAX = 10_000;

/** @param {Member} member */
export const lagsBehind = (member) => (member.lag ?? 0) > LAG_MAX;

/**
 * Says in words how the ensemble is.
 * @param {Mode} mode of this server
 * @param {Pick<OverviewReport, "ensemble" | "refusesGrowth">} report
 * @returns {[tone: Tone, title: string, text: string]}
 */
export function health(mode, { ensemble, refusesGrowth }) {
  if (ensemble ? ensemble.leader === null : mode === "looking" || mode === "read-only") {
    const effect = mode === "read-only" ? "This server only answers reads." : "This server answers no requests.";
    return ["bad", "No quorum", `${effect} ${capitalize(ensemble?.whyIdle ?? "")}`];
  }
  if (refusesGrowth)
    return ["bad", "Memory is full", "Writes that add data are refused. Delete znodes, or add memory."];
  if (mode === "standalone") return ["good", "Healthy", "This server runs alone. If it fails, no other takes over."];
  if (!ensemble) return ["plain", "Serving", "To see the members, you need permission to read /zookeeper/config."];
  return ensembleHealth(ensemble);
}

/** @param {ReturnType<typeof health>} state @param {number} count of capacity warnings @returns {ReturnType<typeof health>} */
export const withWarnings = (state, count) =>
  count > 0 && state[0] === "good" ? ["warn", "Healthy, but near a limit", state[2]] : state;

/** @param {Ensemble} ensemble @returns {ReturnType<typeof health>} */
function ensembleHealth({ leader, members, survivesFailure }) {
  const leads = `Server ${leader} leads.`;
  const problems = members.flatMap(problem).join(" ");
  if (members.some((member) => member.mode === "unknown")) {
    return [
      problems ? "warn" : "plain",
      "Serving",
      `${leads} ${problems} Only its console knows the state of all members.`,
    ];
  }
  const margin = survivesFailure ? "Writes continue if one server fails." : "The next failure can stop all writes.";
  if (problems) return ["warn", survivesFailure ? "Degraded" : "At risk", `${problems} ${leads} ${margin}`];
  return ["good", "Healthy", `Server ${leader} leads, and all members serve clients. ${margin}`];
}

/** @param {Member} member */
function problem(member) {
  if (member.mode === "silent") return `Server ${member.id} does not answer.`;
  if (["looking", "read-only", "standalone"].includes(member.mode))
    return `Server ${member.id} does not follow the leader.`;
  return lagsBehind(member) ? `Server ${member.id} is far behind.` : [];
}
