import { h } from "preact";
import { useCall } from "../api.js";
import { clientCell } from "../load/cells.js";
import { link } from "../route.js";
import { dateTime, moment, plural, whole } from "../ui/format.js";
import { badge, card, dataTable, facts, loaded, reportNotices } from "../ui/parts.js";
import { a, span } from "../ui/tags.js";
import { aclTable } from "./acl.js";
import { DataCard } from "./value.js";

/** @param {{znode: Znode, query: ViewProps["query"]}} props */
export function ZnodeDetails({ znode, query }) {
  const { stat } = znode;
  return [
    h(DataCard, { znode, query }),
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
    card("ACL", null, aclTable(znode.acl)),
    h(Watchers, { path: znode.path }),
  ];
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
      return dataTable(rows, (row) => row.session, "No owner, and no watcher", [
        ["Client", clientCell],
        ["Role", (row) => row.kind],
      ]);
    }),
  );
}
