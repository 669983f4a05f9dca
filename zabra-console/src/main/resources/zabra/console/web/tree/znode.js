import { h } from "preact";
import { useMemo } from "preact/hooks";
import { useCall } from "../api.js";
import { clientCell } from "../load/cells.js";
import { link } from "../route.js";
import { dateTime, moment, plural, size, visible, whole } from "../ui/format.js";
import { badge, card, choices, dataTable, facts, loaded, reportNotices } from "../ui/parts.js";
import { a, p, pre, span } from "../ui/tags.js";
import { PERMISSIONS } from "./acl.js";
import { asText, fromBase64, hexDump, isJson, jsonTokens } from "./data.js";
import { Download } from "./download.js";

/** Longer JSON has no colours, because an element for each token would block the tab. */
const COLOURED_CHARACTERS_MAX = 20_000;

/**
 * Whether the server has sent only the first part of the data.
 * @param {Znode} znode
 */
export const isCut = (znode) => atob(znode.data ?? "").length < znode.stat.bytes;

/** @param {{znode: Znode, query: ViewProps["query"]}} props */
export function ZnodeDetails({ znode, query }) {
  const { stat } = znode;
  return [
    useMemo(() => dataCard(znode, query), [znode.data, stat.bytes, stat.mzxid, link("tree", query)]),
    card(
      "Stat",
      stat.owner && badge("warn", "Ephemeral"),
      facts("facts", {
        Created: stat.ctime ? dateTime(stat.ctime) : "–",
        Modified: stat.mtime ? dateTime(stat.mtime) : "–",
        "Znodes below": whole(znode.descendants),
        "Data version": stat.version,
        "Child version": stat.cversion,
        "ACL version": stat.aversion,
        czxid: span("mono", stat.czxid),
        mzxid: span("mono", stat.mzxid),
        pzxid: span("mono", stat.pzxid),
        ...(stat.owner && { "Owner session": span("mono", stat.owner) }),
      }),
    ),
    card(
      "ACL",
      null,
      dataTable(znode.acl, "The ACL is empty", [
        ["Identity", (entry) => visible(`${entry.scheme}:${entry.id}`), "mono"],
        [
          "Permissions",
          (entry) =>
            span(
              "row",
              PERMISSIONS.filter((_, bit) => entry.perms & (1 << bit)).map((name) => badge("plain", name)),
            ),
        ],
      ]),
    ),
    h(Watchers, { path: znode.path }),
  ];
}

/** @param {Znode} znode @param {ViewProps["query"]} query */
function dataCard(znode, query) {
  const bytes = fromBase64(znode.data);
  if (bytes.length === 0) return card("Data", znode.data === null ? "The data is null." : "The data is empty.");
  const text = new TextDecoder().decode(bytes);
  const formats = { text: "Text", ...(isJson(text) && { json: "JSON" }), hex: "Hex" };
  const readable = formats.json ? "json" : "text";
  const format = Object.keys(formats).find((each) => each === query.as) ?? (asText(bytes) === null ? "hex" : readable);
  return card(
    "Data",
    [
      size(znode.stat.bytes),
      choices("Format", formats, format, (as) => link("tree", { ...query, as })),
      h(Download, { znode }),
    ],
    pre(
      { class: `data ${format}`, tabIndex: 0 },
      format === "text" && visible(text.replaceAll("\r\n", "\n")),
      format === "hex" && hexDump(bytes),
      format === "json" && indented(text),
    ),
    isCut(znode) &&
      p("note", `These are the first ${size(bytes.length)}. Download all data, or change it with the shell.`),
  );
}

/** @param {string} json */
function indented(json) {
  const tokens = jsonTokens(json);
  return json.length > COLOURED_CHARACTERS_MAX
    ? visible(tokens.map(([token]) => token).join(""))
    : tokens.map(([token, kind]) => (kind ? span(kind, visible(token)) : token));
}

/** @param {{path: string}} props */
function Watchers({ path }) {
  const result = useCall("znode", { of: path === "/" ? "" : path }, 5000);
  const title = "Owner and watchers";
  if (result.error?.code === "NOT_ADMINISTRATOR") return card(title, "Only for administrators");
  return card(
    title,
    result.value && [
      plural(result.value.watcherCount, "watcher") +
        (result.value.queueLength ? `, and a queue of ${whole(result.value.queueLength)}` : ""),
      a({ href: link("load", { path }) }, "Show load"),
    ],
    reportNotices(result),
    loaded(result, ({ owner, watchers, queue }) => {
      const rows = watchers.map((each) => ({ ...each, kind: `${each.kind} watch` }));
      rows.unshift(...queue.map((each) => ({ ...each, kind: `${each.role}, asked at ${moment(each.since)}` })));
      if (owner) rows.unshift({ ...owner, kind: "owner" });
      return dataTable(rows, "No owner, and no watcher", [
        ["Client", clientCell],
        ["Role", (row) => row.kind],
      ]);
    }),
  );
}
