import assert from "node:assert/strict";
import { test } from "node:test";
import {
  draftBytes,
  fromBase64,
  fromHex,
  hexDraft,
  jsonTokens,
  textDraft,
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
  for (const text of ["\ufeffZürich\n", "a\r\nb\r\n", "1234"]) assert.notEqual(textDraft(Buffer.from(text)), null);
  for (const bytes of [[97, 13, 10, 10], [13], [0], [255]]) assert.equal(textDraft(Uint8Array.from(bytes)), null);
});

test("each draft of four bytes gives the same bytes back", () => {
  const letters = [0, 10, 13, 49, 0xc3, 0xbc];
  for (let number = 0; number < 6 ** 4; number++) {
    const bytes = Uint8Array.from(number.toString(6).padStart(4, "0"), (digit) => letters[Number(digit)]);
    for (const draft of [textDraft(bytes), hexDraft(bytes)].filter((each) => each !== null)) {
      assert.doesNotMatch(draft.text, /\r/);
      assert.deepEqual(draftBytes(draft), bytes);
    }
  }
});

test("indented JSON keeps large numbers, escapes and repeated keys", () => {
  const tokens = jsonTokens('{"a":72057594037927937,"a":["\\",{",{}]}');
  assert.equal(
    tokens.map(([text]) => text).join(""),
    '{\n  "a": 72057594037927937,\n  "a": [\n    "\\",{",\n    {}\n  ]\n}',
  );
});
