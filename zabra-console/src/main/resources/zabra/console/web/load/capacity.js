import { useCall } from "../api.js";
import { brief, visible } from "../ui/format.js";
import { card, dataTable, loaded, notice, reportNotices } from "../ui/parts.js";
import { span } from "../ui/tags.js";
import { barCell } from "./cells.js";

export function Capacity() {
  const result = useCall("capacity", { of: "" }, 5000);
  return [
    reportNotices(result),
    loaded(result, ({ capacity }) => [
      capacity.filter((row) => row.warning).map(capacityNotice),
      card(
        "Capacity",
        "A warning begins at 80 %.",
        dataTable(capacity, (row) => [row.kind, row.subject, row.server], "Nothing is measured yet", [
          ["What comes nearest to a limit", sentence],
          ["Share", (row) => barCell(`${Math.floor(100 * row.share)} %`, row.share), "number"],
        ]),
      ),
    ]),
  ];
}

/** @param {CapacityRow} row */
const sentence = (row) => (row.replicated ? "" : `Server ${row.server}: `) + brief(row.message, 280);

/** @param {CapacityRow} row */
const capacityNotice = (row) =>
  notice(row.share < 1 ? "warn" : "bad", sentence(row), span("muted", visible(row.advice)));
