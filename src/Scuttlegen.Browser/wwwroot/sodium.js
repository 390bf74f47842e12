// Calls libsodium, which works on its own memory: bytes are copied there and back.

async function compile(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address} cannot be loaded: the server answers ${response.status}.`);
  return WebAssembly.compile(await response.arrayBuffer());
}

const [{ default: load }, code] = await Promise.all([import('./libsodium.js'), compile(new URL('libsodium.wasm', import.meta.url))]);
const sodium = await new Promise((resolve, reject) => load({
  instantiateWasm: (imports, done) => WebAssembly.instantiate(code, imports).then(done).catch(reject),
  // libsodium asks for random numbers when it starts.
  getRandomValue: () => crypto.getRandomValues(new Uint32Array(1))[0],
}).then(resolve, reject));
if (sodium._sodium_init() < 0) throw new Error('libsodium cannot be initialised.');

// Calls 'work' with the addresses of copies of the inputs and of room for the output. Returns whether it succeeded, and then copies the
// output back. The copies are wiped, because there may be keys among them.
function run(inputs, output, work) {
  const size = inputs.reduce((sum, input) => sum + input.length, output.length);
  const start = sodium._malloc(size);
  if (start === 0) throw new Error('libsodium has no memory left.');
  try {
    let end = start;
    const addresses = [...inputs, output].map(view => (end += view.length) - view.length);
    inputs.forEach((input, i) => input.copyTo(sodium.HEAPU8.subarray(addresses[i], addresses[i + 1])));
    const isDone = work(...addresses) === 0;
    if (isDone) output.set(sodium.HEAPU8.subarray(addresses.at(-1), end));
    return isDone;
  } finally {
    sodium.HEAPU8.fill(0, start, start + size);
    sodium._free(start);
  }
}

const nothing = { length: 0, set() { } };

// Lengths of messages are 64-bit numbers: the lower half, then the upper half.

// The secret key is the seed, followed by the public key.
export const expand = (seed, secretKey) =>
  run([seed], secretKey, (seed, secretKey) => sodium._crypto_sign_seed_keypair(secretKey + 32, secretKey, seed));

export const sign = (message, secretKey, signature) => run([message, secretKey], signature,
  (text, key, signature) => sodium._crypto_sign_detached(signature, 0, text, message.length, 0, key));

export const verify = (signature, message, publicKey) => run([signature, message, publicKey], nothing,
  (signature, text, key) => sodium._crypto_sign_verify_detached(signature, text, message.length, 0, key));

export const encrypt = (plaintext, data, nonce, key, ciphertext) => run([plaintext, data, nonce, key], ciphertext,
  (plain, associated, nonce, key, cipher) => sodium._crypto_aead_xchacha20poly1305_ietf_encrypt(
    cipher, 0, plain, plaintext.length, 0, associated, data.length, 0, 0, nonce, key));

export const decrypt = (ciphertext, data, nonce, key, plaintext) => run([ciphertext, data, nonce, key], plaintext,
  (cipher, associated, nonce, key, plain) => sodium._crypto_aead_xchacha20poly1305_ietf_decrypt(
    plain, 0, 0, cipher, ciphertext.length, 0, associated, data.length, 0, nonce, key));

// This build of libsodium lacks SHA-256. The browser has it only in a secure context. A promise cannot bring bytes to .NET.
export const sha256 = async bytes =>
  crypto.subtle ? btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)))) : null;
