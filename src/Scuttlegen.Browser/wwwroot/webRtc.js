// Connects this page with the other pages of a room over WebRTC data channels. A server passes on offers and answers (MapSignalling).
// Who comes later calls those who are there, so no two pages call each other.
//
// An offer or answer holds the ICE candidates that were found in a short time. Later ones follow one by one (trickle ICE, RFC 8838).

const maxWaiting = 1024 * 1024;                // bytes that may wait to be sent before the writer has to wait
const maxUnread = 32 * 1024 * 1024;            // bytes that may have arrived and not been read: beyond that, the channel is closed
const [minDelay, maxDelay] = [200, 30_000];    // milliseconds before the next attempt to connect with a page
const maxServerDelay = 5000;                   // milliseconds before the next attempt to reach the server, at most
const gathering = 1000;                        // milliseconds to wait for candidates before a description is sent
const minCertificateLife = 24 * 3600_000;      // milliseconds; a browser's certificate expires after 30 days

const later = delay => new Promise(resolve => setTimeout(resolve, delay));

/** A connection with one other page, from the first attempt until it is closed. Closes itself if it does not open in time. */
class Connection {
  #timer;
  #hearing;
  #unsent = null;            // candidates that were found after the description was sent
  #serverErrors = new Set();
  #arrived = [];
  #unread = 0;
  #wake = () => {};
  #wakeWriter = () => {};

  isOpen = false;

  /** @param say Sends a message to the other page. */
  constructor(room, say) {
    this.room = room;
    this.say = say;
    this.closed = new Promise(resolve => this.tellClosed = resolve);
    this.#timer = setTimeout(() => this.#fail(`it took more than ${room.timeout / 1000} s`), room.timeout);
  }

  /** Answers an offer; without one, makes an offer. Never throws: a failure closes the connection. */
  async start(offer) {
    try {
      const configuration = await this.room.configure();
      if (this.isClosed) return;
      const peer = this.peer = new RTCPeerConnection(configuration);
      peer.onconnectionstatechange = () => peer.connectionState === 'failed' && this.#fail('no route to it was found');
      peer.onicecandidateerror = ({ url, errorText }) => this.#serverErrors.add(`${url}: ${errorText}`);
      peer.onicecandidate = ({ candidate }) => {
        if (candidate?.candidate) this.#unsent?.push(candidate);
        this.#trickle();
      };

      if (offer) {
        peer.ondatachannel = ({ channel }) => this.#use(channel);
        await this.#hearDescription(offer);
      } else {
        this.#use(peer.createDataChannel('scuttlegen'));
      }

      await this.#describe();
    } catch (error) {
      this.#fail(`the browser refuses (${error})`);
    }
  }

  #use(channel) {
    this.channel = channel;
    channel.binaryType = 'arraybuffer';
    channel.bufferedAmountLowThreshold = maxWaiting;
    channel.onbufferedamountlow = () => this.#wakeWriter();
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

  /** Takes an answer or a candidate of the other page. */
  async hear(message) {
    if (!this.peer || this.isClosed) return;
    if (message.type === 'candidate') return await this.peer.addIceCandidate(message.candidate);
    await this.#hearDescription(message);
    this.#trickle();
  }

  #hearDescription({ type, sdp }) {
    return this.#hearing = this.peer.setRemoteDescription({ type, sdp });
  }

  /** Sends the description of this side. Does not wait for all candidates: Chromium gives a silent STUN server 40 seconds. */
  async #describe() {
    const gathered = new Promise(resolve => {
      this.peer.onicegatheringstatechange = () => this.peer.iceGatheringState === 'complete' && resolve();
    });
    await this.peer.setLocalDescription();
    const patience = Math.min(gathering, this.room.timeout / 4);
    await Promise.race([gathered, later(patience), this.closed]);
    if (this.isClosed) return;
    const { type, sdp } = this.peer.localDescription;
    this.say({ type, sdp });
    this.#unsent = [];
  }

  /** The other page can take candidates only after it has sent its own description. */
  #trickle() {
    if (!this.#hearing || this.isClosed) return;
    for (const candidate of this.#unsent?.splice(0) ?? []) this.say({ type: 'candidate', candidate });
  }

  /** Sends bytes, and completes when there is room for more. Uses no timer, because browsers slow those down in hidden tabs. */
  async send(bytes) {
    this.channel.send(bytes);
    while (this.channel.bufferedAmount > maxWaiting && !this.isClosed) await new Promise(resolve => this.#wakeWriter = resolve);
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

  #fail(reason) {
    if (!this.isOpen && !this.isClosed) {
      const errors = [...this.#serverErrors].map(error => ` ${error}`).join('');
      this.room.report(`Connecting with another page failed: ${reason}. Pages of different networks need STUN or TURN servers.${errors}`);
    }

    this.close();
  }

  close() {
    if (this.isClosed) return;
    this.isClosed = true;
    clearTimeout(this.#timer);
    this.peer?.close();
    this.tellClosed();
    this.#wake();
    this.#wakeWriter();
  }
}

/** The WebSocket to the signalling server. It is opened again whenever it is lost. */
class Signalling {
  #socket;
  #isStopped = false;

  constructor(url, timeout, { onOpen, onMessage, onClose }) {
    Object.assign(this, { url, timeout, onOpen, onMessage, onClose });
  }

  /** Dials until it is stopped. In Firefox it follows the rule that FirefoxProbe of Scuttlegen.Streams explains. */
  async run() {
    let delay = minDelay, lastFailure = -Infinity, opensUnanswered = false;
    while (!this.#isStopped) {
      const answers = !navigator.userAgent.includes('Firefox/') || await this.#answers();
      if (this.#isStopped) return;
      if (answers || opensUnanswered || performance.now() - lastFailure > 120_000) {
        const wasOpen = await this.#dial();
        if (wasOpen) [delay, lastFailure, opensUnanswered] = [minDelay, -Infinity, !answers];
        else lastFailure = performance.now();
        this.onClose(wasOpen);
      }

      await later(delay);
      delay = Math.min(2 * delay, maxServerDelay);
    }
  }

  say(member, message) {
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify({ member, text: JSON.stringify(message) }));
  }

  hangUp() {
    this.#socket?.close();
  }

  stop() {
    this.#isStopped = true;
    this.hangUp();
  }

  /** Completes when the WebSocket is closed, and says whether it was open. */
  #dial() {
    const socket = this.#socket = new WebSocket(this.url);
    const timer = setTimeout(() => socket.close(), this.timeout);
    let wasOpen = false;
    socket.onopen = () => {
      clearTimeout(timer);
      wasOpen = true;
      this.onOpen();
    };
    socket.onmessage = ({ data }) => this.onMessage(JSON.parse(data));
    return new Promise(resolve => socket.onclose = () => {
      clearTimeout(timer);
      resolve(wasOpen);
    });
  }

  #answers() {
    const request = { method: 'HEAD', mode: 'no-cors', cache: 'no-store', signal: AbortSignal.timeout(5000) };
    return fetch(this.url.replace(/^ws/, 'http'), request).then(({ status }) => ![502, 503, 504].includes(status), () => false);
  }
}

/** The pages that can reach one another. */
class Room {
  #members = new Map();      // by the numbers that the server gives, each with the newest connection
  #pages = new Map();        // open connections, by the certificates of the pages
  #opened = [];              // open connections that nobody has taken yet
  #wake = () => {};
  #signalling;
  #configuring;
  #certificate;

  constructor(url, timeout, askForIceServers, report) {
    Object.assign(this, { timeout, askForIceServers, report });

    // The query may be secret.
    const { protocol, host, pathname } = new URL(url), server = `The signalling server ${protocol}//${host}${pathname}`;
    this.#signalling = new Signalling(url, timeout, {
      onOpen: () => report(null),
      onMessage: signal => this.#hear(signal)
        .catch(error => console.warn('Scuttlegen: a message of another page could not be used.', error)),
      onClose: wasOpen => {
        // The server will tell anew who is there, under other numbers. Open connections stay open.
        for (const number of this.#members.keys()) this.#forget(number);
        if (!wasOpen) report(`${server} cannot be reached, or refuses this page. It is tried again.`);
      },
    });
    this.#signalling.run().catch(error => report(`${server} cannot be dialled: ${error}`));

    // Otherwise the others would notice only after some 15 seconds that the page is gone. If the user comes back to the page with the
    // back button, it dials again as after any lost connection.
    addEventListener('pagehide', () => this.#hangUp());
  }

  /** Returns the configuration of a new connection. Connections that begin together share one. */
  configure() {
    return this.#configuring ??= this.#createConfiguration().finally(() => this.#configuring = null);
  }

  async #createConfiguration() {
    const iceServers = await new Promise(resolve => {
      this.giveIceServers = resolve;
      this.askForIceServers();
    });

    // All connections of a page use one certificate, by which the others recognise the page.
    if (!this.#certificate || this.#certificate.expires - Date.now() < minCertificateLife)
      this.#certificate = await RTCPeerConnection.generateCertificate({ name: 'ECDSA', namedCurve: 'P-256' });
    return { iceServers, certificates: [this.#certificate] };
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
    this.#signalling.stop();
    this.#hangUp();
    this.#wake();
  }

  #hangUp() {
    this.#signalling.hangUp();
    for (const connection of [...this.#pages.values(), ...this.#members.values()]) connection.close();
  }

  #forget(number) {
    const connection = this.#members.get(number);
    this.#members.delete(number);
    if (connection && !connection.isOpen) connection.close();
  }

  async #hear({ member, text, hasLeft }) {
    if (hasLeft) {
      this.#forget(member);
      if (!this.#members.size) this.report(null);
      return;
    }

    if (!text) return await this.#keepCalling(member);
    const message = JSON.parse(text);
    if (message.type === 'offer') await this.#begin(member).start(message);
    else await this.#members.get(member)?.hear(message);
  }

  async #keepCalling(member) {
    let delay = minDelay;
    do {
      const connection = this.#begin(member);
      connection.start();
      await connection.closed;
      delay = connection.isOpen ? minDelay : Math.min(2 * delay, maxDelay);
      await later(delay);
    } while (this.#members.has(member) && !this.isLeft);
  }

  #begin(member) {
    this.#members.get(member)?.close();
    const connection = new Connection(this, message => this.#signalling.say(member, message));
    this.#members.set(member, connection);
    return connection;
  }
}

/**
 * @param askForIceServers Is called before connections begin. They wait for the next call of giveIceServers.
 * @param report Is told why other pages cannot be reached, and null when nothing fails any more.
 */
export function join(url, timeout, askForIceServers, report) {
  if (!globalThis.RTCPeerConnection) throw new Error('This browser has no WebRTC.');
  return new Room(url, timeout, askForIceServers, report);
}

/** @param iceServers Address, user name and password of each server, one after the other. */
export function giveIceServers(room, iceServers) {
  const servers = [];
  for (let i = 0; i < iceServers.length; i += 3)
    servers.push({ urls: iceServers[i], username: iceServers[i + 1], credential: iceServers[i + 2] });
  room.giveIceServers(servers);
}

export const next = room => room.next();
export const leave = room => room.leave();
export const receive = connection => connection.receive();
export const send = (connection, bytes) => connection.send(bytes);
export const close = connection => connection.close();
