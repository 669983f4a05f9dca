// The view Load. Each server knows the load of its own clients.

import { h } from "preact";
import { link } from "../route.js";
import { choices } from "../ui/parts.js";
import { div, h1 } from "../ui/tags.js";
import { Events } from "./events.js";
import { Limits } from "./limits.js";
import { Subtrees } from "./subtrees.js";
import { Traffic } from "./traffic.js";

const TABS = [
  { name: "", title: "Traffic", component: Traffic },
  { name: "subtrees", title: "Subtrees", component: Subtrees },
  { name: "events", title: "Events", component: Events },
  { name: "limits", title: "Limits", component: Limits },
];

/** @param {ViewProps} props */
export function Load(props) {
  const { server, query } = props;
  const tab = TABS.find((each) => each.name === query.tab) ?? TABS[0];
  const servers = Object.keys(server.links).map((id) => [id, `Server ${id}`]);
  return [
    div(
      "row spread toolbar",
      div(
        "row wide",
        h1("", server.mode === "standalone" ? "Load" : `Load of server ${server.id}`),
        choices("Reports", Object.fromEntries(TABS.map((each) => [each.name, each.title])), tab.name, (name) =>
          link("load", { tab: name }),
        ),
      ),
      servers.length > 1 &&
        choices("Servers", Object.fromEntries(servers), String(server.id), (id) => server.links[id] + location.hash),
    ),
    h(tab.component, props),
  ];
}
