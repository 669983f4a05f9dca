import assert from "node:assert/strict";
import { test } from "node:test";
import { capitalize } from "../../main/resources/zabra/console/web/ui/format.js";

test("a sentence begins with a capital, unless it begins with an identity", () => {
  assert.equal(capitalize("line 3: the path is wrong"), "Line 3: the path is wrong");
  assert.equal(capitalize("warning: the disk is full"), "Warning: the disk is full");
  for (const text of ["ip:127.0.0.42 loses access", "x509:CN=ann was refused", "ip:::1 is connected"]) {
    assert.equal(capitalize(text), text);
  }
});
