// Unpacks gzipped data for display. Helix and Pinot store their large records in this form.

const UNPACKED_BYTES_MAX = 1 << 20;

/** A browser unpacks each piece as a whole, and a piece can grow a thousandfold. */
const PIECE_BYTES = 1024;

/** Each wrong place costs one more pass over the member. */
const WRONG_PLACES_MAX = 8;

/**
 * `end` is "broken" for data that is damaged, or lacks its end.
 * @typedef {{bytes: Uint8Array, end: "complete" | "limit" | "broken"}} Unpacked
 */

/** @param {Uint8Array} bytes */
export const isGzip = (bytes) => bytes[0] === 0x1f && bytes[1] === 0x8b && bytes[2] === 8;

/**
 * Gzip may have several members, but a browser unpacks only one. So this tries each place that looks like the
 * beginning of a member as the end of the one before.
 * @param {Uint8Array} packed
 * @returns {Promise<Unpacked>}
 */
export async function gunzip(packed) {
  const bytes = new Uint8Array(UNPACKED_BYTES_MAX);
  let [start, length, wrongPlaces] = [0, 0, 0];
  for (
    let next = packed.indexOf(0x1f, 1);
    next > 0 && wrongPlaces < WRONG_PLACES_MAX;
    next = packed.indexOf(0x1f, next + 1)
  ) {
    if (!isGzip(packed.subarray(next))) continue;
    const member = await unpackMember(packed.subarray(start, next), bytes, length);
    if (member.end === "limit") return member;
    if (member.end === "complete") [start, length] = [next, member.bytes.length];
    else wrongPlaces++;
  }
  return unpackMember(packed.subarray(start), bytes, length);
}

/**
 * Appends one member to the first bytes.
 * @param {Uint8Array} packed
 * @param {Uint8Array} bytes
 * @param {number} kept how many bytes the earlier members have
 * @returns {Promise<Unpacked>}
 */
async function unpackMember(packed, bytes, kept) {
  let offset = 0;
  const pieces = new ReadableStream({
    pull(stream) {
      if (offset >= packed.length) return stream.close();
      stream.enqueue(packed.slice(offset, offset + PIECE_BYTES));
      offset += PIECE_BYTES;
    },
  });
  const reader = pieces.pipeThrough(new DecompressionStream("gzip")).getReader();
  let length = kept;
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
