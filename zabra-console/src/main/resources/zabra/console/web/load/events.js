import { useCall } from "../api.js";
import { moment, visible, whole } from "../ui/format.js";
import { badge, card, dataTable, loaded, reportNotices } from "../ui/parts.js";
import { span } from "../ui/tags.js";
import { clientCell, znodeCell } from "./cells.js";

export function Events() {
  const result = useCall("events", { of: "" }, 3000);
  return [
    reportNotices(result),
    loaded(result, ({ slow, ended }) => [
      card(
        "Slow requests",
        "newest first",
        dataTable(slow, (row) => [row.session, row.time, row.path], "No request was slow", [
          ["Time", (row) => moment(row.time), "time"],
          ["Client", clientCell],
          ["Request", (row) => [span("muted", row.operation, " "), row.path && znodeCell(row)]],
          ["Slowest stage", (row) => `${row.stage}, ${whole(row.stageMillis)} ms`],
          ["Total", (row) => `${whole(row.millis)} ms`, "number"],
        ]),
      ),
      card(
        "Ended sessions",
        "newest first",
        dataTable(ended, (row) => row.session, "No session has ended", [
          ["Time", (row) => moment(row.time), "time"],
          ["Client", clientCell],
          [
            "Reason",
            (row) => span("row", badge(row.reason === "closed" ? "plain" : "warn", row.reason), visible(row.detail)),
          ],
        ]),
      ),
    ]),
  ];
}
