import { useState } from "preact/hooks";
import { call } from "../api.js";
import { notice } from "../ui/parts.js";
import { button } from "../ui/tags.js";
import { fromBase64 } from "./data.js";
import { nameOf } from "./paths.js";

/**
 * Lets the browser save a file that is named after a znode.
 * @param {BlobPart[]} pieces
 * @param {string} path
 * @param {string} ending
 */
export function saveFile(pieces, path, ending) {
  const href = URL.createObjectURL(new Blob(pieces, { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: (nameOf(path).slice(-100) || "root") + ending }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/**
 * Saves all data of the version that the page shows.
 * @param {{znode: Znode}} props
 */
export function Download({ znode: { path, stat, data } }) {
  const [problem, setProblem] = useState("");
  async function save() {
    const pieces = [fromBase64(data)];
    for (let offset = pieces[0].length; offset < stat.bytes; offset += pieces[0].length)
      pieces.push(fromBase64((await call("download", { path, mzxid: stat.mzxid, offset })).data));
    saveFile(pieces, path, "");
  }
  const onClick = () =>
    save().then(
      () => setProblem(""),
      (error) => setProblem(error.message),
    );
  return [button({ onClick }, "Download"), problem && notice("bad", problem)];
}
