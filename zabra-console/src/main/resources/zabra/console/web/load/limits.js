import { h } from "preact";
import { useEffect } from "preact/hooks";
import { call, useCall } from "../api.js";
import { link } from "../route.js";
import { checkbox, Dialog, field, useDialog } from "../ui/form.js";
import { capitalize, plural, visible, whole } from "../ui/format.js";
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
  const [shownDialog, open] = useDialog();
  const report = result.value;
  /** @param {(props: LimitProps) => Children} component @param {Partial<Limit>} limit */
  const change = (component, limit) =>
    report && open((close) => h(component, { limit, report, close, done: result.reload }));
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
      problems.map((text) => notice("warn", visible(text))),
      card(
        "Limits",
        [
          "Every server applies them to its own clients.",
          server.write && button({ class: "primary", onClick: () => change(LimitDialog, {}) }, "New limit"),
        ],
        dataTable(
          limits.filter((limit, index) => limit.name !== limits[index - 1]?.name),
          "There are no limits",
          [
            ["Name", (limit) => strong("", limit.name)],
            ["Applies to", selectorCell],
            [
              "At most",
              (limit) =>
                amountCell(
                  limit,
                  limits.filter((each) => each.name === limit.name),
                ),
            ],
            [
              "Mode",
              (limit) =>
                limit.mode === "enforce"
                  ? badge(result.error ? "plain" : "good", "Enforced")
                  : badge("plain", "Only reports"),
            ],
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
    shownDialog,
  ];
}

/** @param {Limit} limit */
function selectorCell(limit) {
  const lines = SELECTORS.flatMap(([name]) =>
    limit[name] ? [div("", span("muted", name, " "), span("mono", visible(limit[name])))] : [],
  );
  return [lines, limit.perSession && div("muted", "each session by itself")];
}

/** @param {Limit} limit @param {Limit[]} onServers */
function amountCell({ max }, onServers) {
  return AMOUNTS.map(
    ([name, unit]) =>
      max[name] !== undefined &&
      div(
        "row",
        `${whole(max[name])} ${unit}`,
        onServers.map(({ server, used, exceeded }) => [
          used[name] ? span("muted", `server ${server}: ${whole(used[name])} in use`) : null,
          exceeded[name] ? badge("warn", `server ${server}: exceeded ${plural(exceeded[name], "time")}`) : null,
        ]),
      ),
  );
}

/** @typedef {{limit: Partial<Limit>, report: LimitReport, close: () => void, done: () => void}} LimitProps */

/** @param {LimitProps} props */
function LimitDialog({ limit, report, close, done }) {
  /** @param {Record<string, string>} values */
  async function submit({ name, perSession, onlyReport, ...typed }) {
    if (!limit.name && report.limits.some((each) => each.name === name))
      throw new Error("A limit with this name exists already.");
    const fields = Object.entries({ ...typed, per: perSession && "session", mode: onlyReport && "report" }).filter(
      ([, value]) => value,
    );
    await call("set-limit", { name, fields: Object.fromEntries(fields), version: report.version });
    done();
  }
  return h(
    Dialog,
    { title: limit.name ? "Edit the limit" : "New limit", action: "Save", submit, close },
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
function RemoveDialog({ limit: { name = "" }, report, close, done }) {
  const submit = () => call("remove-limit", { name, version: report.version }).then(done);
  return h(
    Dialog,
    { title: `Remove the limit ${name}?`, action: "Remove", danger: true, submit, close },
    p("", "All servers stop applying it."),
  );
}
