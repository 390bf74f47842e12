import assert from "node:assert/strict";
import { ServiceError } from "@nats-io/services";
import { connect, headers, nuid } from "@nats-io/transport-node";

const timeout = 30_000;
const nats = await connect({ servers: process.argv[2], user: "till", pass: "test" });

// Returns the code of the error, or else the request as it was stored.
async function echo(request) {
  const id = headers();
  id.set("Nats-Msg-Id", nuid.next());
  const reply = await nats.request("ledger.north.do.echo", JSON.stringify(request), { headers: id, timeout });
  if (ServiceError.isServiceError(reply)) return ServiceError.toServiceError(reply).code;
  return JSON.parse((await nats.request("ledger.north.get.last", "", { timeout })).json().value);
}

const part = { value: 21, $type: "flags" };
const portion = { value: { part, cents: 450, count: 0 }, $type: "struct" };
assert.deepEqual(await echo(portion), portion);
for (const value of [new Date(1_780_000_000_123), "2026-06-01T10:00:00+02:00"]) {
  assert.deepEqual(new Date((await echo({ $type: "time", value })).value), new Date(value));
}

const malformed = [
  { value: 1 },
  { $type: "struct", value: { part, cents: undefined } },
  { $type: "init", stock: undefined },
  { $type: "list", value: [part, undefined] },
  { $type: "double", value: NaN },
  { $type: "double", value: `${NaN}` },
  { $type: "enum", value: -1 },
  { $type: "offset", value: "2026-06-01T10:00:00" },
];
for (const request of malformed) assert.equal(await echo(request), 400, JSON.stringify(request));
assert.equal(await echo({ $type: "gaps", value: ["x".repeat(40_000)] }), 413);
await nats.close();
