import { h } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, useCall } from "../api.js";
import { link } from "../route.js";
import { checkbox, Dialog, field, openDialog } from "../ui/form.js";
import { brief, capitalize, plural, visible, whole } from "../ui/format.js";
import { badge, card, dataTable, loaded, notice, reportNotices } from "../ui/parts.js";
import { button, div, fieldset, input, legend, p, span, strong } from "../ui/tags.js";

const SELECTORS = /** @type {const} */ ([
  ["path", "/app"],
  ["identity", "sasl:bob"],
  ["address", "10.0.0.0/24"],
]);
const AMOUNTS = Object.entries({
  requests: "requests/s",
  bytes: "bytes/s",
  watches: "watches",
  sessions: "sessions",
  ephemerals: "ephemerals",
});

/** @param {ViewProps} props */
export function Limits({ server, query }) {
  const result = useCall("limits", { of: "" }, 2000);
  const report = result.value;
  /** @param {(props: LimitProps) => Children} component @param {Partial<Limit>} limit */
  function change(component, limit) {
    openDialog((closeDialog) => {
      let changed = false;
      const done = () => {
        changed = true;
        result.reload();
      };
      const close = () => {
        closeDialog();
        // The button that has opened the dialog may be gone, or may belong to another limit now.
        if (changed) document.getElementById("new-limit")?.focus();
      };
      return h(component, { limit, close, done });
    });
  }
  useEffect(() => {
    const { path, identity, address } = query;
    if (report && server.write && (path || identity || address)) {
      change(LimitDialog, { path, identity, address });
      location.replace(link("load", { tab: "limits" }));
    }
  }, [Boolean(report)]);
  return [
    reportNotices(result),
    loaded(result, ({ limits, problems }) => [
      problems.map((text) => notice("warn", capitalize(visible(text)))),
      card(
        "Limits",
        [
          "Every server applies them to its own clients.",
          server.write &&
            button({ id: "new-limit", class: "primary", onClick: () => change(LimitDialog, {}) }, "New limit"),
        ],
        dataTable(
          limits.filter((limit, index) => limit.name !== limits[index - 1]?.name),
          (limit) => limit.name,
          "There are no limits",
          [
            ["Name", (limit) => strong("", limit.name)],
            ["Applies to", selectorCell],
            ["At most", (limit) => amountCell(limit, onServers(limits, limit))],
            ["Matches", (limit) => matchCell(onServers(limits, limit))],
            ["Mode", (limit) => modeCell(limit, onServers(limits, limit), !result.error)],
            [
              "",
              (limit) =>
                server.write &&
                span(
                  "row end",
                  button({ onClick: () => change(LimitDialog, limit) }, "Edit"),
                  button({ onClick: () => change(RemoveDialog, limit) }, "Remove"),
                ),
            ],
          ],
        ),
      ),
    ]),
  ];
}

/** The rows of all servers for one limit. @param {Limit[]} limits @param {Limit} limit */
const onServers = (limits, { name }) => limits.filter((each) => each.name === name);

/** @param {Limit[]} rows @param {"sessions" | "passedEarly"} key */
const sum = (rows, key) => rows.reduce((total, row) => total + (row[key] ?? 0), 0);

/** An older server does not count its sessions. @param {Limit[]} rows */
const countsSessions = (rows) => rows.every((row) => row.sessions !== undefined);

/** @param {Limit[]} rows */
function matchCell(rows) {
  const sessions = sum(rows, "sessions");
  const early = sum(rows, "passedEarly");
  const some = countsSessions(rows) ? plural(sessions, "session") : `at least ${plural(sessions, "session")}`;
  return [
    div("", sessions === 0 && countsSessions(rows) ? badge("warn", "No session now") : some),
    early > 0 && div("", badge("warn", `${plural(early, "request")} passed early`)),
  ];
}

/** @param {Limit} limit @param {Limit[]} rows @param {boolean} current whether the last call has succeeded */
function modeCell({ mode, warning }, rows, current) {
  const works = current && !warning && sum(rows, "sessions") > 0;
  return div(
    "row",
    mode === "enforce" ? badge(works ? "good" : "plain", "Enforced") : badge("plain", "Only reports"),
    warning && badge("warn", "May match nobody"),
  );
}

/** @param {Limit} limit */
function selectorCell(limit) {
  const lines = SELECTORS.flatMap(([name]) =>
    limit[name] ? [div("", span("muted", name, " "), span("mono", brief(limit[name], 500)))] : [],
  );
  return [lines, limit.perSession && div("muted", "each session by itself")];
}

/** @param {Limit} limit @param {Limit[]} rows */
function amountCell({ max }, rows) {
  return AMOUNTS.map(
    ([name, unit]) =>
      max[name] !== undefined &&
      div(
        "row",
        `${whole(max[name])} ${unit}`,
        rows.map(({ server, used, exceeded }) => [
          used[name] ? span("muted", `server ${server}: ${whole(used[name])} in use`) : null,
          exceeded[name] ? badge("warn", `server ${server}: exceeded ${plural(exceeded[name], "time")}`) : null,
        ]),
      ),
  );
}

/** @typedef {{limit: Partial<Limit>, close: () => void, done: () => void}} LimitProps */

/**
 * What an administrator has set, in words.
 * @param {Partial<Limit>} [limit]
 */
function settings(limit) {
  if (!limit?.name) return "removed";
  return [
    ...SELECTORS.map(([name]) => limit[name] && `${name} ${limit[name]}`),
    ...AMOUNTS.map(([name, unit]) => limit.max?.[name] !== undefined && `${limit.max[name]} ${unit}`),
    limit.perSession && "each session by itself",
    limit.mode === "report" && "only reports",
  ]
    .filter(Boolean)
    .join(", ");
}

/**
 * Returns a function that reads the present version of the limits. It fails once for each change that somebody else
 * has made to this limit. A change of another limit is no conflict.
 * @param {Partial<Limit>} limit
 */
function useVersion(limit) {
  const [seen, setSeen] = useState(settings(limit));
  return async (/** @type {string} */ name) => {
    const { limits, version } = await call("limits", { of: "" });
    const stored = limits.find((each) => each.name === name.trim());
    if (!limit.name && stored) throw new Error("A limit with this name exists already.");
    if (settings(stored) === seen) return version;
    setSeen(settings(stored));
    throw new Error(
      visible(
        `Somebody else has changed this limit. It is now: ${settings(stored)}. To go on, press the button again.`,
      ),
    );
  };
}

/** @param {{address: string}} props */
function SessionsAt({ address }) {
  const { value } = useCall("session-list", { after: "0x0", limited: false, text: `ip:${address}` }, 0);
  const count = value?.sessions.filter((each) => each.identities.includes(`ip:${address}`)).length ?? 0;
  const now = value
    ? ` It has ${value.next || !value.complete ? "at least " : ""}${plural(count, "session")} now.`
    : "";
  return notice("warn", `A limit for ${visible(address)} applies to every client at that address.${now}`);
}

/** @param {LimitProps} props */
function LimitDialog({ limit, close, done }) {
  const version = useVersion(limit);
  /** @param {Record<string, string>} values */
  async function submit({ name, perSession, onlyReport, ...typed }) {
    const fields = Object.entries({ ...typed, per: perSession && "session", mode: onlyReport && "report" }).filter(
      ([, value]) => value?.trim(),
    );
    await call("set-limit", { name, fields: Object.fromEntries(fields), version: await version(name) });
    done();
  }
  return h(
    Dialog,
    { title: limit.name ? `Edit the limit ${limit.name}` : "New limit", action: "Save", submit, close },
    field(
      "Name",
      input({
        name: "name",
        required: true,
        autocomplete: "off",
        readOnly: Boolean(limit.name),
        defaultValue: limit.name,
      }),
    ),
    fieldset(
      "",
      legend("", "Applies to"),
      SELECTORS.map(([name, example]) =>
        field(capitalize(name), input({ name, placeholder: `any, or ${example}`, defaultValue: limit[name] ?? "" })),
      ),
    ),
    !limit.name && limit.address && h(SessionsAt, { address: limit.address }),
    fieldset(
      "",
      legend("", "At most, on each server"),
      AMOUNTS.map(([name, unit]) =>
        field(
          capitalize(unit),
          input({ name, inputMode: "numeric", placeholder: "no limit", defaultValue: limit.max?.[name]?.toString() }),
        ),
      ),
    ),
    checkbox("Count each session by itself", { name: "perSession", defaultChecked: limit.perSession }),
    checkbox("Only report, and slow nobody down", { name: "onlyReport", defaultChecked: limit.mode === "report" }),
  );
}

/** @param {LimitProps} props */
function RemoveDialog({ limit, close, done }) {
  const { name = "" } = limit;
  const version = useVersion(limit);
  const submit = async () => call("remove-limit", { name, version: await version(name) }).then(done);
  return h(
    Dialog,
    { title: `Remove the limit ${name}?`, action: "Remove", danger: true, submit, close },
    p("", visible(`All servers stop applying this limit: ${settings(limit)}.`)),
  );
}
