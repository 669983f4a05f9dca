import { useCall } from "../api.js";
import { link, useFilterText } from "../route.js";
import { checkbox } from "../ui/form.js";
import { duration, moment, plural, whole } from "../ui/format.js";
import { card, dataTable, loaded, reportNotices } from "../ui/parts.js";
import { a, div, input, span } from "../ui/tags.js";
import { clientCell } from "./cells.js";

/**
 * All sessions, also idle ones and those without a connection.
 * @param {ViewProps} props
 */
export function Sessions({ query }) {
  const filter = query.find ?? "";
  const result = useCall(
    "session-list",
    { after: query.after ?? "0x0", limited: Boolean(query.limited), text: filter },
    3000,
  );
  const { text, setText } = useFilterText("load", query);
  /** @param {ViewProps["query"]} change */
  const changed = (change) => link("load", { ...query, after: "", ...change });

  return [
    reportNotices(result),
    card(
      "Sessions",
      [
        input({
          id: "search",
          type: "search",
          value: text,
          placeholder: "Id, address or identity",
          "aria-label": "Find a session",
          autocomplete: "off",
          onInput: (event) => setText(event.currentTarget.value),
        }),
        checkbox("Slowed by a limit", {
          checked: Boolean(query.limited),
          onChange: () => location.replace(changed({ limited: query.limited ? "" : "1" })),
        }),
      ],
      loaded(result, ({ sessions, next, complete }) => [
        dataTable(sessions, (row) => row.session, "No session matches", [
          ["Client", clientCell],
          ["Session", (row) => row.session, "mono"],
          ["Connected", (row) => (row.connectedSince ? `since ${moment(row.connectedSince)}` : noConnection(complete))],
          ["Timeout", (row) => duration(row.timeoutMillis ?? 0), "number"],
          ["Ephemerals", (row) => whole(row.ephemeralCount), "number"],
        ]),
        div(
          "row spread note",
          span("", plural(sessions.length, "session"), (next || query.after) && " on this page"),
          span(
            "row",
            query.after && a({ href: changed({}) }, "First"),
            next && a({ href: changed({ after: next }) }, "Next"),
          ),
        ),
      ]),
    ),
  ];
}

/** @param {boolean} complete whether all members have answered */
export const noConnection = (complete) => (complete ? "No connection" : "Not on a server that answers");
