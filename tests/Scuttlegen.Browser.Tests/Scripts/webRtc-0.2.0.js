// Connects this page with the other pages of a room over WebRTC data channels. A server passes on offers and answers (MapSignalling).
// Who comes later calls those who are there, so no two pages call each other.

const maxWaiting = 1024 * 1024;                // bytes that may wait to be sent before the writer has to wait
const maxUnread = 32 * 1024 * 1024;            // bytes that may have arrived and not been read: beyond that, the channel is closed
const [minDelay, maxDelay] = [200, 30_000];    // milliseconds before the next attempt

const later = delay => new Promise(resolve => setTimeout(resolve, delay));

/** A connection with one other page, from the first attempt until it is closed. Closes itself if it does not open in time. */
class Connection {
  #timer;
  #hearing;
  #arrived = [];
  #unread = 0;
  #wake = () => {};

  isOpen = false;

  constructor(room, configuration, timeout) {
    this.room = room;
    this.peer = new RTCPeerConnection(configuration);
    this.peer.onconnectionstatechange = () => this.peer.connectionState === 'failed' && this.close();
    this.closed = new Promise(resolve => this.tellClosed = resolve);
    this.#timer = setTimeout(() => this.close(), timeout);
  }

  use(channel) {
    this.channel = channel;
    channel.binaryType = 'arraybuffer';
    channel.onclose = () => this.close();
    channel.onmessage = ({ data }) => {
      this.#arrived.push(new Uint8Array(data));
      this.#unread += data.byteLength;
      if (this.#unread > maxUnread) this.close();
      this.#wake();
    };
    channel.onopen = async () => {
      // The channel may open before the browser shows the description of the other side.
      await Promise.allSettled([this.#hearing]);
      if (this.isClosed) return;
      clearTimeout(this.#timer);
      this.isOpen = true;
      this.room.add(this);
    };
  }

  /** The certificate of the other page. DTLS proves that the page has it. */
  get page() {
    return /a=fingerprint:\S+ (\S+)/.exec(this.peer.remoteDescription.sdp)[1];
  }

  /** Takes the description of the other side. */
  hear(description) {
    return this.#hearing = this.peer.setRemoteDescription(description);
  }

  /** Completes the description of this side: with all ways to reach it, so that one message is enough. */
  async describe() {
    await this.peer.setLocalDescription();
    while (this.peer.iceGatheringState !== 'complete' && !this.isClosed) {
      const changed = new Promise(resolve => this.peer.addEventListener('icegatheringstatechange', resolve, { once: true }));
      await Promise.race([changed, this.closed]);
    }

    return JSON.stringify(this.peer.localDescription);
  }

  /** Returns all that has arrived; null when the connection is closed. */
  async receive() {
    while (!this.#unread && !this.isClosed) await new Promise(resolve => this.#wake = resolve);
    if (!this.#unread) return null;
    const data = new Uint8Array(this.#unread);
    let at = 0;
    for (const part of this.#arrived) {
      data.set(part, at);
      at += part.length;
    }

    [this.#arrived, this.#unread] = [[], 0];
    return { data };
  }

  close() {
    if (this.isClosed) return;
    this.isClosed = true;
    clearTimeout(this.#timer);
    this.peer.close();
    this.tellClosed();
    this.#wake();
  }
}

/** The pages that can reach one another. */
class Room {
  #members = new Map();      // by the numbers that the server gives, each with the newest connection
  #pages = new Map();        // open connections, by the certificates of the pages
  #opened = [];              // open connections that nobody has taken yet
  #wake = () => {};

  constructor(url, configuration, timeout) {
    this.url = url;
    this.begin = () => new Connection(this, configuration, timeout);
    this.#dial(minDelay);

    // Otherwise the others would notice only after some 15 seconds that the page is gone. If the user comes back to the page with the
    // back button, it dials again as after any lost connection.
    addEventListener('pagehide', () => this.#hangUp());
  }

  /** Adds an open connection. If there is one with the same page already, the new one takes its place. */
  add(connection) {
    const page = connection.page;
    this.#pages.get(page)?.close();
    this.#pages.set(page, connection);
    connection.closed.then(() => this.#pages.get(page) === connection && this.#pages.delete(page));
    this.#opened.push(connection);
    this.#wake();
  }

  /** Returns the next connection that has opened; null when the room was left. */
  async next() {
    while (!this.#opened.length && !this.isLeft) await new Promise(resolve => this.#wake = resolve);
    return this.isLeft ? null : this.#opened.shift();
  }

  leave() {
    this.isLeft = true;
    this.#hangUp();
    this.#wake();
  }

  #hangUp() {
    this.socket.close();
    for (const connection of this.#pages.values()) connection.close();
  }

  #dial(delay) {
    this.socket = new WebSocket(this.url);
    this.socket.onopen = () => delay = minDelay;
    this.socket.onmessage = ({ data }) => this.#hear(JSON.parse(data))
      .catch(error => console.warn('Scuttlegen: a page of this room could not be connected.', error));
    this.socket.onclose = async () => {
      // The server will tell anew who is there, under other numbers. Open connections stay open.
      for (const number of this.#members.keys()) this.#forget(number);
      await later(delay);
      if (!this.isLeft) this.#dial(Math.min(2 * delay, maxDelay));
    };
  }

  #forget(number) {
    const connection = this.#members.get(number);
    this.#members.delete(number);
    if (connection && !connection.isOpen) connection.close();
  }

  async #hear({ member, text, hasLeft }) {
    if (hasLeft) return this.#forget(member);
    if (!text) return await this.#keepCalling(member);
    const description = JSON.parse(text);
    if (description.type === 'answer') return await this.#members.get(member)?.hear(description);
    const connection = this.#begin(member);
    connection.peer.ondatachannel = ({ channel }) => connection.use(channel);
    await connection.hear(description);
    this.#say(member, await connection.describe());
  }

  async #keepCalling(member) {
    let delay = minDelay;
    do {
      const connection = this.#begin(member);
      connection.use(connection.peer.createDataChannel('scuttlegen'));
      this.#say(member, await connection.describe());
      await connection.closed;
      delay = connection.isOpen ? minDelay : Math.min(2 * delay, maxDelay);
      await later(delay);
    } while (this.#members.has(member) && !this.isLeft);
  }

  #begin(member) {
    this.#members.get(member)?.close();
    const connection = this.begin();
    this.#members.set(member, connection);
    return connection;
  }

  #say(member, text) {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify({ member, text }));
  }
}

/** @param iceServers Address, user name and password of each server, one after the other. */
export async function join(url, iceServers, timeout) {
  const servers = [];
  for (let i = 0; i < iceServers.length; i += 3)
    servers.push({ urls: iceServers[i], username: iceServers[i + 1], credential: iceServers[i + 2] });

  // All connections of a page use one certificate, by which the others recognise the page.
  const certificate = await RTCPeerConnection.generateCertificate({ name: 'ECDSA', namedCurve: 'P-256' });
  return new Room(url, { iceServers: servers, certificates: [certificate] }, timeout);
}

export const next = room => room.next();
export const leave = room => room.leave();
export const receive = connection => connection.receive();
export const close = connection => connection.close();

/** Sends bytes, and completes when there is room for more. */
export async function send({ channel }, bytes) {
  channel.send(bytes);
  while (channel.bufferedAmount > maxWaiting && channel.readyState === 'open') await later(5);
}
