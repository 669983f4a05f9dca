// The view Tree. In its URL, `path` is the selected znode. The list shows its children, or those of `in`.
// The list begins `after` a name, or shows the names `around` one. With `history`, the znode's past replaces its details.

import { h } from "preact";
import { useState } from "preact/hooks";
import { hasCode, useCall } from "../api.js";
import { link } from "../route.js";
import { useLogin } from "../token.js";
import { openDialog } from "../ui/form.js";
import { brief } from "../ui/format.js";
import { empty, loaded, staleNotice } from "../ui/parts.js";
import { a, button, div, h1, span } from "../ui/tags.js";
import { AclDialog, UnreadableAcl } from "./acl.js";
import { ChildList } from "./children.js";
import { DeleteDialog, DeleteUnreadable } from "./delete.js";
import { CreateDialog, EditDialog } from "./dialogs.js";
import { ExportDialog } from "./export.js";
import { History } from "./history.js";
import { nameOf, parentPath } from "./paths.js";
import { isCut } from "./value.js";
import { ZnodeDetails } from "./znode.js";

const CRUMBS_MAX = 8;

/** @param {ViewProps} props */
export function Tree({ server, user, query }) {
  const path = query.path ?? "/";
  const result = useCall("get", { path }, 3000);
  const [changes, setChanges] = useState(0);
  const done = () => {
    result.reload();
    setChanges((count) => count + 1);
  };
  const znode = result.value;
  const endsHere = znode ? znode.stat.children === 0 : ["NOAUTH", "NONODE"].includes(result.error?.code ?? "");
  const listed =
    endsHere && !query.in && path !== "/" ? { ...query, in: parentPath(path), around: nameOf(path) } : query;
  const showsHistory = Boolean(query.history);
  const historyButton = button(
    { onClick: () => location.assign(link("tree", { ...query, history: showsHistory ? "" : "1" })) },
    showsHistory ? "Close history" : "History",
  );
  const login = useLogin().changes;
  return [
    staleNotice(result),
    div(
      "row spread toolbar",
      breadcrumbs(path),
      server.write &&
        hasCode(result.error, "NOAUTH") &&
        div(
          "row",
          h(UnreadableAcl, { key: path, path, done }),
          button({ onClick: () => openDialog((close) => h(DeleteUnreadable, { path, close, done })) }, "Delete"),
        ),
      hasCode(result.error, "NONODE") && historyButton,
      znode &&
        div(
          "row",
          historyButton,
          button({ onClick: () => openDialog((close) => h(ExportDialog, { znode, close })) }, "Export"),
          server.write && [
            button(
              {
                disabled: Boolean(znode.stat.owner),
                onClick: () => openDialog((close) => h(CreateDialog, { znode, user, close, done })),
              },
              "New child",
            ),
            button(
              { disabled: isCut(znode), onClick: () => openDialog((close) => h(EditDialog, { znode, close, done })) },
              "Edit",
            ),
            button({ onClick: () => openDialog((close) => h(AclDialog, { znode, close, done })) }, "Edit ACL"),
            button(
              {
                disabled: path === "/" || path === "/zookeeper",
                onClick: () => openDialog((close) => h(DeleteDialog, { znode, close, done })),
              },
              "Delete",
            ),
          ],
        ),
    ),
    div(
      "browser",
      h(ChildList, { parent: listed.in ?? path, query: listed, changes }),
      div(
        "stack",
        showsHistory && !hasCode(result.error, "NOAUTH")
          ? h(History, { key: `${login} ${changes} ${path}`, path })
          : hasCode(result.error, "NONODE")
            ? notFound(query)
            : loaded(result, (value) => h(ZnodeDetails, { znode: value, query })),
      ),
    ),
  ];
}

/** @param {ViewProps["query"]} query */
function notFound(query) {
  const history = a({ href: link("tree", { ...query, history: "1" }) }, "Its history");
  return empty("Not found", ["The znode does not exist. ", history, " shows whether somebody has deleted it."], "leaf");
}

/** @param {string} path */
function breadcrumbs(path) {
  const names = path.split("/").filter(Boolean);
  return h1(
    "crumbs",
    a({ href: link("tree") }, "Root"),
    names.length > CRUMBS_MAX && span("", "/ …"),
    names.map(
      (name, index) =>
        index >= names.length - CRUMBS_MAX && [
          span("", "/"),
          a({ href: link("tree", { path: `/${names.slice(0, index + 1).join("/")}` }) }, brief(name, 48)),
        ],
    ),
  );
}
