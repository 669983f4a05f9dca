import { h } from "preact";
import { useState } from "preact/hooks";
import { call } from "../api.js";
import { Dialog, useCancelled } from "../ui/form.js";
import { brief, plural, size } from "../ui/format.js";
import { p } from "../ui/tags.js";
import { fromBase64 } from "./data.js";
import { saveFile } from "./download.js";

/** The tab holds the whole file until it is complete. */
const FILE_BYTES_MAX = 256 << 20;

/**
 * Saves a subtree in the format of `zabra export`. It saves nothing unless the last piece has arrived.
 * @param {{znode: Znode, close: () => void}} props
 */
export function ExportDialog({ znode: { path }, close }) {
  const [read, setRead] = useState(0);
  const [changed, setChanged] = useState(/** @type {BlobPart[] | null} */ (null));
  const cancelled = useCancelled();
  /** @param {BlobPart[]} pieces */
  const save = (pieces) => saveFile(pieces, path, ".jsonl");
  async function submit() {
    if (changed) return save(changed);
    const pieces = [];
    let bytes = 0;
    let piece = await call("export", { path });
    for (;;) {
      const data = fromBase64(piece.data);
      pieces.push(data);
      bytes += data.length;
      const { ticket } = piece;
      // The server has few places for exports.
      if (ticket && (cancelled.current || bytes > FILE_BYTES_MAX)) call("export-end", { ticket }).catch(() => {});
      if (cancelled.current) return;
      if (bytes > FILE_BYTES_MAX) throw new Error(`The file would exceed ${size(FILE_BYTES_MAX)}. Use zabra export.`);
      setRead(piece.znodes);
      if (ticket === null) break;
      piece = await call("export-next", { ticket });
    }
    if (piece.instant) return save(pieces);
    setChanged(pieces);
    throw new Error("The export is not of one instant, because clients have changed the subtree meanwhile.");
  }
  return h(
    Dialog,
    { title: `Export the subtree ${brief(path, 300)}`, action: changed ? "Save anyway" : "Export", submit, close },
    p(
      "muted",
      "The file has the data and the ACLs, and zabra import reads it. Containers and TTL znodes appear as persistent.",
    ),
    read > 0 && p({ role: "status" }, `Read so far: ${plural(read, "znode")}.`),
  );
}
