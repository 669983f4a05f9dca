// The view Load. It shows the clients of all members.

import { h } from "preact";
import { link } from "../route.js";
import { choices } from "../ui/parts.js";
import { div, h1 } from "../ui/tags.js";
import { Capacity } from "./capacity.js";
import { Events } from "./events.js";
import { Limits } from "./limits.js";
import { Sessions } from "./sessions.js";
import { Subtrees } from "./subtrees.js";
import { Traffic } from "./traffic.js";

const TABS = [
  { name: "", title: "Traffic", component: Traffic },
  { name: "sessions", title: "Sessions", component: Sessions },
  { name: "subtrees", title: "Subtrees", component: Subtrees },
  { name: "events", title: "Events", component: Events },
  { name: "limits", title: "Limits", component: Limits },
  { name: "capacity", title: "Capacity", component: Capacity },
];

/** @param {ViewProps} props */
export function Load(props) {
  const tab = TABS.find((each) => each.name === props.query.tab) ?? TABS[0];

  return [
    div(
      "row wide toolbar",
      h1("", "Load"),
      choices("Reports", Object.fromEntries(TABS.map((each) => [each.name, each.title])), tab.name, (name) =>
        link("load", { tab: name }),
      ),
    ),

    h(tab.component, props),
  ];
}
