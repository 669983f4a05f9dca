// Just enough of ZooKeeper's protocol to be the other client in a test.

import { createHash } from "node:crypto";
import { once } from "node:events";
import { createConnection } from "node:net";

/** @typedef {number | boolean | string | Buffer} Field */

export const NO_NODE = /error -101/;

const OP = {
  create: 1,
  delete: 2,
  getData: 4,
  setData: 5,
  getAcl: 6,
  setAcl: 7,
  children: 8,
  sync: 9,
  ping: 11,
  container: 19,
  auth: 100,
  close: -11,
};

/** @param {Field} field @returns {Buffer} */
function encode(field) {
  if (typeof field === "boolean") return Buffer.of(Number(field));
  if (typeof field === "number") return Buffer.of(field >> 24, field >> 16, field >> 8, field);
  return Buffer.concat([encode(Buffer.byteLength(field)), Buffer.from(field)]);
}

/** @param {string} login user:password */
export function digest(login) {
  return `${login.split(":")[0]}:${createHash("sha1").update(login).digest("base64")}`;
}

/** @param {string} [login] user:password; without it the ACL is open */
function acl(login) {
  return login ? [1, 31, "digest", digest(login)] : [1, 31, "world", "anyone"];
}

/** @param {number} port @param {string} [login] user:password */
export async function connect(port, login) {
  const socket = createConnection({ port, host: "127.0.0.1", noDelay: true });
  const closed = once(socket, "close").catch(() => {});
  /** @type {Map<number, (reply: Buffer) => void>} */
  const waiting = new Map();
  let input = Buffer.alloc(0);
  let xid = 0;
  socket.on("data", (bytes) => {
    input = Buffer.concat([input, bytes]);
    while (input.length >= 4 && input.length >= 4 + input.readInt32BE()) {
      const frame = input.subarray(4, 4 + input.readInt32BE());
      input = input.subarray(4 + frame.length);
      waiting.get(frame.readInt32BE())?.(frame);
      waiting.delete(frame.readInt32BE());
    }
  });
  /** @param {Field[]} fields @returns {Promise<Buffer>} */
  const exchange = (...fields) =>
    new Promise((resolve) => {
      waiting.set(xid, resolve);
      socket.write(encode(Buffer.concat([xid++, ...fields].map(encode))));
    });
  /** @param {Field[]} fields */
  async function request(...fields) {
    const reply = await exchange(...fields);
    if (reply.readInt32BE(12) !== 0) throw new Error(`error ${reply.readInt32BE(12)} for ${fields[1]}`);
    return reply.subarray(16);
  }
  // A ConnectRequest and its reply begin with the protocol version 0, where other frames have their xid.
  const opened = await exchange(0, 0, 40_000, 0, 0, Buffer.alloc(16), false);
  if (login) await request(OP.auth, 0, "digest", login);
  setInterval(() => socket.writable && exchange(OP.ping), 10_000).unref();
  /** @param {string} path @returns {Promise<string[]>} */
  async function children(path) {
    const reply = await request(OP.children, path, false);
    let end = 4;
    return Array.from({ length: reply.readInt32BE() }, () => {
      const start = end + 4;
      end = start + reply.readInt32BE(end);
      return reply.toString("utf8", start, end);
    });
  }
  /** @param {string} path @returns {Promise<string[]>} a line for each znode, with its data and its first permissions */
  async function tree(path) {
    const [data, acl, names] = await Promise.all([
      request(OP.getData, path, false),
      request(OP.getAcl, path),
      children(path),
    ]);
    const below = await Promise.all(names.sort().map((name) => tree(`${path}/${name}`)));
    return [`${path}=${data.subarray(4, 4 + data.readInt32BE())} ${acl.readInt32BE(4)}`, ...below.flat()];
  }
  return {
    /** @param {string} path */
    tree: (path) => request(OP.sync, path).then(() => tree(path)),
    session: `0x${opened.readBigUInt64BE(8).toString(16)}`,
    closed,
    /** @param {string} path @param {string | Buffer | null} data @param {{ephemeral?: boolean, container?: boolean, only?: string}} options */
    create: (path, data = "", { ephemeral, container, only } = {}) =>
      request(
        container ? OP.container : OP.create,
        path,
        data ?? -1,
        ...acl(only),
        container ? 4 : Number(ephemeral ?? 0),
      ),
    /** @param {string} path */
    get: (path, watch = false) =>
      request(OP.getData, path, watch).then((reply) =>
        reply.readInt32BE() < 0 ? null : reply.subarray(4, 4 + reply.readInt32BE()),
      ),
    /** @param {string} path @param {string | Buffer} data */
    set: (path, data) => request(OP.setData, path, data, -1),
    /** @param {string} path @param {number} perms of everybody */
    allow: (path, perms) => request(OP.setAcl, path, 1, perms, "world", "anyone", -1),
    /** @param {string} path */
    delete: (path) => request(OP.delete, path, -1),
    close: () => request(OP.close),
  };
}
