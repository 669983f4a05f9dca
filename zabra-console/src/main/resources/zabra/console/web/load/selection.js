// The client, identity or path whose load is shown, and what an operator can do about it.

import { h } from "preact";
import { call, useCall } from "../api.js";
import { link } from "../route.js";
import { Dialog, openDialog } from "../ui/form.js";
import { brief, capitalize, duration, plural, visible } from "../ui/format.js";
import { card, empty, facts, loaded } from "../ui/parts.js";
import { a, button, details, div, p, span, summary } from "../ui/tags.js";
import { addressOf, limitBadge, provedIdentities, znodeCell } from "./cells.js";
import { noConnection } from "./sessions.js";

/** @param {Pick<ViewProps, "server" | "query">} props */
export function Selection({ server, query: { session, identity, path, window, by } }) {
  const all = a({ href: link("load", { window, by }) }, "Show all load");
  if (session) return h(SessionCard, { key: session, session, write: server.write, all });
  if (identity)
    return card(`Identity ${brief(identity)}`, [
      all,
      server.write && limitLink(identity.startsWith("ip:") ? { address: identity.slice(3) } : { identity }),
    ]);
  return (
    path &&
    card(`Path ${brief(path)}`, [
      all,
      a({ class: "button", href: link("tree", { path }) }, "Open in tree"),
      server.write && limitLink({ path }),
    ])
  );
}

/** @param {ViewProps["query"]} selector */
function limitLink(selector) {
  return a({ class: "button primary", href: link("load", { tab: "limits", ...selector }) }, "Set a limit");
}

/** @param {{session: string, write: boolean, all: Children}} props */
function SessionCard({ session, write, all }) {
  const result = useCall("sessions", { of: `/${session}` }, 2000);
  const client = result.value;
  /** @param {"disconnect" | "expire"} name @param {SessionReport} target @param {string} effect */
  function confirmedButton(name, target, effect) {
    const action = capitalize(name);
    const title = `${action} the session of ${clientName(target)}?`;
    const submit = () => call(name, { session }).then(result.reload);
    const content = [p("mono muted", visible(session)), p("", effect)];
    return button(
      { onClick: () => openDialog((close) => h(Dialog, { title, action, danger: true, submit, close }, content)) },
      action,
    );
  }
  const actions = write &&
    client && [
      client.connected &&
        confirmedButton("disconnect", client, "The client keeps its session, and will probably connect again."),
      confirmedButton(
        "expire",
        client,
        `The client loses its session, its watches and ${plural(client.ephemeralCount, "ephemeral znode")}. Another client can take its locks before it notices.`,
      ),
      client.address && limitLink(selectorOf(client)),
    ];
  return card(
    `Session ${visible(session)}`,
    [all, actions],
    result.error?.code === "NONODE" ? empty("This session has ended") : loaded(result, sessionFacts),
  );
}

/**
 * Without a connection, only an ephemeral may tell whose session this is.
 * @param {SessionReport} client
 */
function clientName(client) {
  const [ephemeral] = client.ephemerals;
  if (!client.address) return ephemeral ? `the owner of ${brief(ephemeral)}` : "a client without a connection";
  return `${brief(provedIdentities(client).join(", "), 60) || "the client"} at ${addressOf(client)}`;
}

/**
 * A limit must outlast the session, so it names the client's identity or its address.
 * @param {ClientInfo} client
 */
function selectorOf(client) {
  const [identity] = provedIdentities(client);
  return identity ? { identity } : { address: client.address.replace(/:\d+$|[[\]]/g, "") };
}

/** @param {SessionReport} client */
function sessionFacts(client) {
  return [
    facts("facts", {
      Address: client.connected
        ? span("row", span("mono", addressOf(client)), `on server ${client.server}`, limitBadge(client))
        : noConnection(client.complete),
      Identities: span("mono", visible(client.identities.join(", ")) || "–"),
      Timeout: client.timeoutMillis ? duration(client.timeoutMillis) : "–",
    }),
    client.ephemeralCount > 0 &&
      details(
        "note",
        summary("", plural(client.ephemeralCount, "ephemeral znode")),
        client.ephemerals.map((path) => div({ key: path }, znodeCell({ path }))),
      ),
  ];
}
