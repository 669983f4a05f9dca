import { useCall } from "../api.js";
import { size, whole } from "../ui/format.js";
import { card, dataTable, loaded, reportNotices } from "../ui/parts.js";
import { div } from "../ui/tags.js";
import { barCell, znodeCell } from "./cells.js";

export function Subtrees() {
  const result = useCall("subtrees", { of: "" }, 10_000);
  return [
    reportNotices(result),
    loaded(result, ({ largest, watched }) => {
      const bytes = Math.max(...largest.map((row) => row.bytes));
      const znodes = Math.max(...largest.map((row) => row.znodes));
      const watches = Math.max(...watched.map((row) => row.watches));
      return div(
        "columns",
        card(
          "Largest subtrees",
          null,
          dataTable(largest, (row) => row.path, "The tree is empty", [
            ["Subtree", znodeCell],
            ["Znodes", (row) => barCell(whole(row.znodes), row.znodes / znodes), "number"],
            ["Data", (row) => barCell(size(row.bytes), row.bytes / bytes), "number"],
          ]),
        ),
        card(
          "Most watched subtrees",
          null,
          dataTable(watched, (row) => row.path, "There are no watches", [
            ["Subtree", znodeCell],
            ["Watches", (row) => barCell(whole(row.watches), row.watches / watches), "number"],
          ]),
        ),
      );
    }),
  ];
}
