import assert from "node:assert/strict";
import { test } from "node:test";
import {
  asEditableText,
  fromBase64,
  fromHex,
  jsonTokens,
  toBase64,
  toHex,
} from "../../main/resources/zabra/console/web/tree/data.js";

test("hex and base64 keep every byte", () => {
  const bytes = Uint8Array.from({ length: 256 }, (_, index) => index);
  assert.deepEqual(fromHex(toHex(bytes)), bytes);
  assert.deepEqual(fromBase64(toBase64(bytes)), bytes);
  for (const wrong of ["1", "1 2", "0x12", "zz"]) assert.throws(() => fromHex(wrong));
});

test("data is edited as text only if no byte would change", () => {
  assert.equal(asEditableText(Buffer.from("\ufeffZürich\n")), "\ufeffZürich\n");
  for (const bytes of [[97, 13, 10], [0], [255]]) assert.equal(asEditableText(Uint8Array.from(bytes)), null);
});

test("indented JSON keeps large numbers, escapes and repeated keys", () => {
  const tokens = jsonTokens('{"a":72057594037927937,"a":["\\",{",{}]}');
  assert.equal(
    tokens.map(([text]) => text).join(""),
    '{\n  "a": 72057594037927937,\n  "a": [\n    "\\",{",\n    {}\n  ]\n}',
  );
});
