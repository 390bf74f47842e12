import assert from "node:assert/strict";
import { ServiceError, Svcm } from "@nats-io/services";
import { connect, headers } from "@nats-io/transport-node";

const timeout = 30_000;
setTimeout(() => assert.fail("The client has not finished."), 4 * timeout).unref();
const nats = await connect({ servers: process.argv[2], user: "till", pass: "test" });

async function first(items, matches = () => true) {
  for await (const item of await items) if (matches(item)) return item;
}

function send(id, command, body) {
  const withId = headers();
  withId.set("Nats-Msg-Id", id);
  return nats.request(`ledger.north.do.${command}`, JSON.stringify(body), { headers: withId, timeout });
}

const changes = nats.subscribe("ledger.north.changed.total");
const before = (await nats.request("ledger.north.get.total", "", { timeout })).json();
assert.equal(before.value, 1);

// The test's store is in memory, so it does not claim to be durable.
assert.deepEqual((await send("käse", "add", { amount: 5 })).json(), { peer: before.peer, durable: false, repeated: false });
assert.equal((await send("käse", "add", { amount: 5 })).json().repeated, true);
assert.equal((await send("köse", "add", { amount: 5 })).json().repeated, false);
assert.ok((await first(changes, (change) => change.json().value === 11)).json().version > before.version);
assert.equal(ServiceError.toServiceError(await send("a", "add", { amuont: 5 })).code, 400);
assert.equal(ServiceError.toServiceError(await send("b", "fail", {})).code, 422);

const services = new Svcm(nats).client({ strategy: "count", maxMessages: 1, maxWait: timeout });
const found = await first(services.ping());
assert.deepEqual(found.metadata, { subject: "ledger.north", peer: before.peer });
assert.equal((await first(services.info("ledger"))).endpoints.at(-1).subject, "ledger.north.get.total");
const [add] = (await first(services.stats("ledger", found.id))).endpoints;
assert.deepEqual([add.name, add.num_requests, add.num_errors], ["do-add", 4, 1]);
await nats.close();
