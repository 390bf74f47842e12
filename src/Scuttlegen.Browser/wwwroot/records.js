// Reads as much of the stored bytes as a transaction needs. BatchRecord.cs and StoredCutBytes.cs write them.

const SOURCE_BYTES = 40, LENGTHS_AT = SOURCE_BYTES + 8, HEAD_BYTES = LENGTHS_AT + 12;

const digits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));
const hex = bytes => bytes.toHex?.() ?? bytes.reduce((text, byte) => text + digits[byte], '');
const damaged = () => new DOMException('A record ends too early.', 'DamagedError');

export const hash = async bytes => hex(new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)));

// A source in hexadecimal begins with its peer.
export const peerOf = source => source.slice(0, 64);

// 'ends' has a sequence for each source.
export const covers = (ends, batch) => batch.last <= ends[batch.source];
export const total = ends => Object.values(ends).reduce((sum, sequence) => sum + sequence, 0);

class CborReader {
  constructor(data, at = 0) {
    this.data = data;
    this.at = at;
  }

  // The argument of the next head: a number, a length, or a simple value.
  number() {
    const small = this.data[this.at++] & 31;
    let value = small < 24 ? small : 0;
    for (let count = small < 24 ? 0 : 1 << (small - 24); count > 0; count--) value = value * 256 + this.data[this.at++];
    if (this.at > this.data.length) throw damaged();
    return value;
  }

  bytes() {
    const length = this.number();
    return this.data.subarray(this.at, this.at += length);
  }
}

// The batches of a record, each with its source and its last sequence.
export function split(record) {
  const view = new DataView(record.buffer, record.byteOffset, record.length), batches = [];
  for (let start = 0, end; start < record.length; start = end) {
    end = start + HEAD_BYTES;
    for (let part = 0; part < 3 && end <= record.length; part++) end += view.getUint32(start + LENGTHS_AT + 4 * part, true);
    if (end > record.length) throw damaged();
    const bytes = record.subarray(start, end), header = new CborReader(bytes, HEAD_BYTES);
    header.number();
    batches.push({ bytes, source: hex(bytes.subarray(0, SOURCE_BYTES)), last: header.number() + header.number() - 1 });
  }
  return batches;
}

export function join(parts) {
  const joined = new Uint8Array(parts.reduce((sum, part) => sum + part.bytes.length, 0));
  let end = 0;
  for (const { bytes } of parts) {
    joined.set(bytes, end);
    end += bytes.length;
  }
  return joined;
}

// How many updates a cut covers, and up to which sequences an opening needs no batches.
export function readCovered(cut) {
  const TRUE = 21, reader = new CborReader(cut), result = { covered: {}, updates: 0 };
  reader.number();
  const isLost = reader.bytes().length === 0;
  reader.bytes();
  for (let count = isLost ? 0 : reader.number(); count > 0; count--) {
    reader.number();
    const source = hex(reader.bytes()), sequence = reader.number();
    reader.number();
    reader.bytes();
    const hasBranches = reader.number() === TRUE;
    if (!hasBranches) result.covered[source] = sequence;
    result.updates += sequence;
  }
  return result;
}

// The identity of a tab in format 1: [store, source, [[source, proof], …]].
export function readIdentity(bytes) {
  const reader = new CborReader(bytes);
  reader.number();
  const identity = { store: hex(reader.bytes()), sources: [hex(reader.bytes())], proofs: {} };
  for (let count = reader.number(); count > 0; count--) {
    reader.number();
    identity.proofs[hex(reader.bytes())] = hex(reader.bytes());
  }
  return identity;
}

const placeOf = batch => `${batch.source} ${batch.last}`;
const areEqual = (one, other) => indexedDB.cmp(one.bytes, other.bytes) === 0;

// Compares all bytes, because a forked feed has different batches at one place.
export class BatchSet {
  #places = new Map();

  has(batch) {
    return this.#places.get(placeOf(batch))?.some(other => areEqual(batch, other)) ?? false;
  }

  add(batch) {
    if (this.has(batch)) return false;
    this.#places.set(placeOf(batch), [...this.#places.get(placeOf(batch)) ?? [], batch]);
    return true;
  }

  delete(batch) {
    const rest = this.#places.get(placeOf(batch))?.filter(other => !areEqual(batch, other));
    if (rest?.length) this.#places.set(placeOf(batch), rest);
    else this.#places.delete(placeOf(batch));
  }

  // Deletes all other batches, and returns these.
  keep(predicate) {
    const kept = [...this.#places.values()].flat().filter(predicate);
    this.#places.clear();
    for (const batch of kept) this.add(batch);
    return kept;
  }
}
