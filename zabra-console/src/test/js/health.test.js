import assert from "node:assert/strict";
import { test } from "node:test";
import { health } from "../../main/resources/zabra/console/web/overview/health.js";

/** @param {Partial<Member>} change */
function title(change, refusesGrowth = false) {
  /** @type {Member} */
  const member = { id: 2, address: "", mode: "follower", voter: true, lag: 0, ...change };
  return health("follower", {
    refusesGrowth,
    ensemble: { leader: 1, whyIdle: "", survivesFailure: true, members: [member] },
  })[1];
}

test("says Healthy only if it knows that all members are well", () => {
  assert.equal(title({}), "Healthy");
  assert.equal(title({ mode: "unknown" }), "Serving");
  assert.equal(health("follower", { refusesGrowth: false })[1], "Serving");
  assert.equal(title({ lag: 50_000 }), "Degraded");
  for (const mode of /** @type {const} */ (["silent", "looking", "read-only", "standalone"]))
    assert.equal(title({ mode }), "Degraded");
  assert.equal(title({}, true), "Memory is full");
});
