// The frame of the console: navigation, keys, and notices that concern all views.

import { h, render } from "preact";
import { useEffect } from "preact/hooks";
import { Access } from "./access/access.js";
import { useCall } from "./api.js";
import { Load } from "./load/load.js";
import { Account, LoginDialog, RequiredLogin } from "./login.js";
import { Overview } from "./overview/overview.js";
import { link, openSearch, useRoute } from "./route.js";
import { useLogin } from "./token.js";
import { Tree } from "./tree/tree.js";
import { Dialogs, endedNotice } from "./ui/form.js";
import { icon } from "./ui/icon.js";
import { explainedBadge, loading, notice } from "./ui/parts.js";
import { a, button, div, footer, header, img, kbd, main, nav, span } from "./ui/tags.js";
import { followTheme, switchTheme } from "./ui/theme.js";

const VIEWS = [
  { name: "overview", title: "Overview", component: Overview },
  { name: "load", title: "Load", component: Load },
  { name: "tree", title: "Tree", component: Tree },
  { name: "access", title: "Access", component: Access },
];

function App() {
  const route = useRoute();
  const login = useLogin();
  const state = useCall("state", {}, 2000);
  const view = VIEWS.find((each) => each.name === route.view) ?? VIEWS[0];
  const { server, user } = state.value ?? {};
  useEffect(() => {
    document.title = [route.query.path, view.title, server?.cluster, "Zabra"].filter(Boolean).join(" · ");
  });
  return [
    header(
      "top",
      a({ class: "brand", href: link("overview") }, img({ src: "logo.svg", alt: "" }), "Zabra"),
      server &&
        nav(
          { "aria-label": "Views" },
          VIEWS.map((each) => a({ href: link(each.name), "aria-current": each === view && "page" }, each.title)),
        ),
      div(
        "account",
        server &&
          span(
            "where",
            server.cluster && `${server.cluster} · `,
            server.mode === "standalone" ? "Standalone" : `Server ${server.id}`,
          ),
        server && !server.write && explainedBadge("Read-only", "Set console.write=true to allow changes."),
        user?.admitted && h(Account, { user }),
        button({ class: "quiet", "aria-label": "Switch between light and dark", onClick: switchTheme }, icon("theme")),
      ),
    ),
    main(
      state.error ? "offline" : "",
      state.error && connectionNotice(state.error, server),
      user?.admitted && endedNotice(login.ended),
      user && (server ? h(view.component, { server, user, query: route.query }) : h(RequiredLogin, { user })),
      !user && !state.error && loading(),
    ),
    server &&
      footer(
        "",
        span("", `Zabra ${server.version}`),
        span(
          "keys",
          VIEWS.map((each, index) => [kbd("", index + 1), each.title]),
          kbd("", "/"),
          "Search",
        ),
      ),
    h(Dialogs, { key: login.logouts }),
    login.asking && user && h(LoginDialog, { user }),
  ];
}

/** @param {import("./api.js").ApiError} error @param {Server | null} [server] */
function connectionNotice(error, server) {
  if (!server) return notice("bad", error.message);
  const others = Object.entries(server.links).filter(([id]) => Number(id) !== server.id);
  return notice(
    "bad",
    `${error.message} This page shows what it knew last, and keeps trying.`,
    others.map(([id, url]) => a({ href: url + location.hash }, `Open server ${id}`)),
  );
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  const typing = document.activeElement?.matches("input, textarea, select") || document.querySelector("dialog");
  if (typing || event.ctrlKey || event.metaKey || event.altKey) return;
  const view = VIEWS[Number(event.key) - 1];
  if (view) location.assign(link(view.name));
  if (event.key === "/") {
    event.preventDefault();
    const search = document.getElementById("search");
    if (search) search.focus();
    else openSearch();
  }
}

addEventListener("keydown", onKey);
followTheme();
render(h(App, {}), document.body);
