// Shows the data of a znode as text, JSON or hex.

import { h } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { link } from "../route.js";
import { size, visible } from "../ui/format.js";
import { badge, card, choices, loading } from "../ui/parts.js";
import { p, pre, span } from "../ui/tags.js";
import { asText, fromBase64, hexDump, isJson, jsonTokens } from "./data.js";
import { Download } from "./download.js";
import { gunzip, isGzip } from "./gzip.js";

/** @typedef {import("./gzip.js").Unpacked} Unpacked */

/** Longer JSON stays as it is, because deep nesting makes indented text many times as long. */
const INDENTED_CHARACTERS_MAX = 256 << 10;

/** Longer JSON has no colours, because an element for each token would block the tab. */
const COLOURED_CHARACTERS_MAX = 20_000;

/**
 * Whether the server has sent only the first part of the data.
 * @param {Znode} znode
 */
export const isCut = (znode) => atob(znode.data ?? "").length < znode.stat.bytes;

/** @param {{znode: Znode, query: ViewProps["query"]}} props */
export function DataCard({ znode, query }) {
  const bytes = useMemo(() => fromBase64(znode.data), [znode.data]);
  const [last, setLast] = useState(/** @type {{of?: Uint8Array, unpacked?: Unpacked}} */ ({}));
  useEffect(() => {
    let active = true;
    if (isGzip(bytes)) gunzip(bytes).then((unpacked) => active && setLast({ of: bytes, unpacked }));
    return () => {
      active = false;
    };
  }, [bytes]);
  const unpacked = last.of === bytes ? last.unpacked : undefined;
  return useMemo(
    () => dataCard(znode, query, bytes, unpacked),
    [bytes, unpacked, znode.stat.bytes, znode.stat.mzxid, link("tree", query)],
  );
}

/** @param {Znode} znode @param {ViewProps["query"]} query @param {Uint8Array} bytes @param {Unpacked} [unpacked] */
function dataCard(znode, query, bytes, unpacked) {
  if (bytes.length === 0) return card("Data", znode.data === null ? "The data is null." : "The data is empty.");
  if (isGzip(bytes) && !unpacked) return card("Data", null, loading());
  const damaged = unpacked?.end === "broken" && !isCut(znode);
  const gzip = damaged ? undefined : unpacked;
  const content = gzip?.bytes ?? bytes;
  const partial = isCut(znode) || gzip?.end === "limit";
  const text = new TextDecoder().decode(content, { stream: partial });
  const formats = {
    text: "Text",
    ...(text.length <= INDENTED_CHARACTERS_MAX && isJson(text) && { json: "JSON" }),
    hex: "Hex",
  };
  const readable = formats.json ? "json" : "text";
  const format =
    Object.keys(formats).find((each) => each === query.as) ?? (asText(content, partial) === null ? "hex" : readable);
  return card(
    "Data",
    [
      gzip && badge("plain", "gzip"),
      size(znode.stat.bytes),
      choices("Format", formats, format, (as) => link("tree", { ...query, as })),
      h(Download, { znode }),
    ],
    pre(
      { class: `data ${format}`, tabIndex: 0 },
      format === "text" && visible(text.replaceAll("\r\n", "\n")),
      format === "hex" && hexDump(bytes),
      format === "json" && indented(text),
    ),
    damaged && p("note", "The data begins like gzip, but cannot be unpacked."),
    gzip && format !== "hex"
      ? p(
          "note",
          `These are the ${partial ? "first " : ""}${size(content.length)} of the unpacked data. Hex, Edit and Download have the packed bytes.`,
        )
      : isCut(znode) &&
          p("note", `These are the first ${size(bytes.length)}. Download all data, or change it with the shell.`),
  );
}

/** @param {string} json */
function indented(json) {
  const tokens = jsonTokens(json);
  return json.length > COLOURED_CHARACTERS_MAX
    ? visible(tokens.map(([token]) => token).join(""))
    : tokens.map(([token, kind]) => (kind ? span(kind, visible(token)) : token));
}
