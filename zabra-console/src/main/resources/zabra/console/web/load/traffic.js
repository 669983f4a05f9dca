import { h } from "preact";
import { useRef } from "preact/hooks";
import { hasCode, useCall } from "../api.js";
import { link } from "../route.js";
import { brief, capitalize, decimal, size } from "../ui/format.js";
import { card, choices, dataTable, facts, loaded, notice, reportNotices } from "../ui/parts.js";
import { a, div, span } from "../ui/tags.js";
import { barCell, clientCell } from "./cells.js";
import { Selection } from "./selection.js";

const WINDOWS = { "": "5 seconds", recent: "5 minutes" };
const ORDERS = { "": "By requests", bytes: "By bytes" };
const ROWS_MAX = 10;

/**
 * The busiest clients, identities and paths, of all or of one of them.
 * @param {ViewProps} props
 */
export function Traffic({ server, query }) {
  const { session, identity, path } = query;
  const result = useCall("load", { of: query.window ? "/recent" : "/now", session, identity, path }, 2000);
  return [
    reportNotices(result),
    !hasCode(result.error, "NOT_ADMINISTRATOR", "INVALID") && h(Selection, { server, query }),
    loaded(result, (report) => [
      report.warning && notice("warn", capitalize(report.warning)),
      div(
        "row spread wide",
        facts("figures large", {
          "Requests/s": decimal(report.total.requests),
          "Writes/s": decimal(report.total.writes),
          "Bytes/s": size(report.total.bytes),
        }),
        div(
          "row",
          choices("Order", ORDERS, query.by ?? "", (by) => link("load", { ...query, by })),
          choices("Time", WINDOWS, query.window ?? "", (window) => link("load", { ...query, window })),
        ),
      ),
      h(Tables, { report, query }),
    ]),
  ];
}

/**
 * Rows stand still while a link is pointed at or focused, so that it stays the same link.
 * @param {{report: LoadReport, query: ViewProps["query"]}} props
 */
function Tables({ report, query }) {
  const shown = useRef(report);
  const paused = document.querySelector("td a:hover, td a:focus-visible");
  if (!paused) shown.current = report;
  const { total, servers, clients, identities, paths, subtrees } = shown.current;
  const by = query.by ? "bytes" : "requests";
  const kept = { window: query.window, by: query.by };
  /** @param {{path: string}} row */
  const pathCell = ({ path }) =>
    path ? a({ class: "mono", href: link("load", { ...kept, path }) }, brief(path)) : "–";
  /**
   * @template {Rate} T
   * @param {string} title
   * @param {T[]} rows
   * @param {(row: T) => unknown} subject
   * @param {import("../ui/parts.js").Column<T>[]} columns
   */
  const ranking = (title, rows, subject, columns) =>
    card(
      title,
      paused && "paused",
      dataTable(
        rows.toSorted((one, other) => other[by] - one[by]).slice(0, ROWS_MAX),
        subject,
        "No requests in this time",
        [...columns, ...rateColumns(total, by)],
      ),
    );
  return [
    !query.session &&
      ranking("Clients", clients, (row) => [row.session, row.address], [
        ["Client", (row) => clientCell(row, kept)],
        [
          "Mostly",
          (row) => [span("muted", row.operation, " "), row.operation !== "createSession" && pathCell(row)],
          "optional",
        ],
      ]),
    div(
      "columns",
      ranking("Paths", paths, (row) => row.path, [["Path", pathCell]]),
      div(
        "stack",
        servers.length > 1 &&
          ranking(
            "Servers",
            servers.filter((row) => !row.problem).map((row) => ({ ...total, ...row })),
            (row) => row.server,
            [["Server", (row) => `Server ${row.server}`]],
          ),
        ranking("Subtrees", subtrees, (row) => row.path, [["Subtree", pathCell]]),
        !query.session &&
          ranking("Identities", identities, (row) => row.identity, [
            [
              "Identity",
              ({ identity }) => a({ class: "mono", href: link("load", { ...kept, identity }) }, brief(identity)),
            ],
          ]),
      ),
    ),
  ];
}

/** @param {Rate} total @param {"bytes" | "requests"} by @returns {import("../ui/parts.js").Column<Rate>[]} */
function rateColumns(total, by) {
  /** @param {Rate} row @param {typeof by} column @param {string} text */
  const cell = (row, column, text) => (column === by ? barCell(text, row[by] / total[by]) : text);
  return [
    [
      "Requests/s",
      (row) =>
        span(
          { title: row.error ? `± ${decimal(row.error)}, from a sample` : "exact" },
          cell(row, "requests", (row.error ? "≈ " : "") + decimal(row.requests)),
        ),
      "number",
    ],
    ["Writes/s", (row) => decimal(row.writes), "number optional"],
    ["Bytes/s", (row) => cell(row, "bytes", size(row.bytes)), "number"],
  ];
}
