// Unpacks gzipped data for display. Helix and Pinot store their large records in this form.

const UNPACKED_BYTES_MAX = 1 << 20;

/** A browser unpacks each piece as a whole, and a piece can grow a thousandfold. */
const PIECE_BYTES = 1024;

/**
 * `end` is "broken" for data that is damaged, or lacks its end.
 * @typedef {{bytes: Uint8Array, end: "complete" | "limit" | "broken"}} Unpacked
 */

/** @param {Uint8Array} bytes */
export const isGzip = (bytes) => bytes[0] === 0x1f && bytes[1] === 0x8b && bytes[2] === 8;

/** @param {Uint8Array} packed @returns {Promise<Unpacked>} */
export async function gunzip(packed) {
  let offset = 0;
  const pieces = new ReadableStream({
    pull(stream) {
      if (offset >= packed.length) return stream.close();
      stream.enqueue(packed.slice(offset, offset + PIECE_BYTES));
      offset += PIECE_BYTES;
    },
  });
  const reader = pieces.pipeThrough(new DecompressionStream("gzip")).getReader();
  const bytes = new Uint8Array(UNPACKED_BYTES_MAX);
  let length = 0;
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      bytes.set(next.value.subarray(0, bytes.length - length), length);
      length += next.value.length;
      if (length > bytes.length) {
        await reader.cancel();
        return { bytes, end: "limit" };
      }
    }
    return { bytes: bytes.subarray(0, length), end: "complete" };
  } catch {
    return { bytes: bytes.subarray(0, length), end: "broken" };
  }
}
