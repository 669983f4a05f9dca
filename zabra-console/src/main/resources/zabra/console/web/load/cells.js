// Table cells that lead to the load of a client, or to a znode.

import { link } from "../route.js";
import { visible } from "../ui/format.js";
import { a, div, span } from "../ui/tags.js";

/**
 * The identities that a client has proved.
 * @param {ClientInfo} client
 */
export const provedIdentities = (client) => client.identities.filter((each) => !/^(ip|super):/.test(each));

/** @param {ClientInfo} client @param {ViewProps["query"]} query */
export function clientCell(client, query = {}) {
  return [
    a(
      { class: "mono", href: link("load", { ...query, session: client.session }) },
      client.address.replace(/:0$/, " (console)") || client.session,
    ),
    div("mono muted small", visible(provedIdentities(client).join(", ")) || (client.address && client.session)),
  ];
}

/** @param {{path: string}} row */
export const znodeCell = ({ path }) => a({ class: "mono", href: link("tree", { path }) }, visible(path));

/** @param {string} text @param {number} share from 0 to 1 */
export const barCell = (text, share) =>
  span("bar", text, span("", span({ style: { width: `${Math.min(1, share || 0) * 100}%` } })));
