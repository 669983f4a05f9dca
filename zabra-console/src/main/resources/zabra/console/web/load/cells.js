// Table cells that lead to the load of a client, or to a znode.

import { link } from "../route.js";
import { brief } from "../ui/format.js";
import { badge } from "../ui/parts.js";
import { a, div, span } from "../ui/tags.js";

/** The row of all sessions that one host opens has this id. */
const NEW_SESSIONS = "0x0";

/**
 * The identities that a client has proved.
 * @param {ClientInfo} client
 */
export const provedIdentities = (client) => client.identities.filter((each) => !/^(ip|super):/.test(each));

/**
 * The console and the commands with local access both have the port 0.
 * @param {ClientInfo} client
 */
export const addressOf = ({ address, identities }) =>
  address.replace(/:0$/, identities.some((each) => each.startsWith("local:")) ? " (local command)" : " (console)");

/** @param {ClientInfo} client @param {ViewProps["query"]} query */
export function clientCell(client, query = {}) {
  const opens = client.session === NEW_SESSIONS;
  const selected = opens ? { identity: client.identities[0] } : { session: client.session };
  const name = brief(provedIdentities(client).join(", "), 60) || (!opens && client.address && client.session);
  return [
    span(
      "row",
      a({ class: "mono", href: link("load", { ...query, ...selected }) }, addressOf(client) || client.session),
      limitBadge(client),
    ),
    div(
      "mono muted small",
      [opens && "new sessions", name, client.address && `server ${client.server}`].filter(Boolean).join(" · "),
    ),
  ];
}

/** @param {ClientInfo} client */
export const limitBadge = ({ limitedBy }) => limitedBy && badge("warn", `slowed by ${brief(limitedBy, 16)}`);

/** @param {{path: string}} row */
export const znodeCell = ({ path }) => a({ class: "mono", href: link("tree", { path }) }, brief(path));

/** @param {string} text @param {number} share from 0 to 1 */
export const barCell = (text, share) =>
  span("bar", text, span("", span({ style: { width: `${Math.min(1, share || 0) * 100}%` } })));
