// The browser's half of the exchange with .NET; TextExchange.cs is the other, and Messages.cs has the messages. It knows no DOM and no
// clock. Only changes that were not sent yet are transformed here. The CRDT merges all others.

import { apply, compose, findChange, growth, moveSelection, split, transform } from './changes.js';

// Blazor Server ends a connection that sends more than 32 KiB at once.
const maxRequestBytes = 16 * 1024;

export class Exchange {
    #view;

    // The text that the view had when it was last read or written.
    #text;

    // The number of the last patch that was applied, and what the user has changed since the last request.
    #base = 0;
    #unsent = [];

    // The requests without an answer. Usually there is one at most. Only the answer to the last is applied.
    #waiting = [];
    #requests = 0;

    // An answer that waits for the end of a composition.
    #held = null;

    // Whether .NET should hear from this box even if the text is unchanged.
    #hasNews = true;
    #isComposing = false;
    #selection = null;
    #carets = [];

    /**
     * @param {string} text The text with which .NET begins.
     * @param view The editor. `read()` returns { text, selection, hasFocus }. `write(changes, selection)` changes its text.
     *     `showCarets(carets)` and `setReadOnly(isReadOnly)` do what they say. `send(request)` passes a request to .NET.
     */
    constructor(text, view) {
        this.#text = text;
        this.#view = view;
    }

    get isWaiting() { return this.#waiting.length > 0 && this.#held === null; }

    /** Call it when the user may have changed the text or the selection. */
    update() {
        this.#read();
        if (!this.#isComposing && this.#waiting.length === 0 && (this.#hasNews || this.#unsent.length > 0)) this.#send({});
    }

    /** Sends all changes now, without waiting for an answer. They then reach .NET before whatever the user does next. */
    flush() {
        this.update();
        if (!this.#isComposing && this.#unsent.length > 0) this.#send({});
    }

    /** Sends all changes, and then 'undo' or 'redo'. */
    run(command) {
        if (this.#isComposing) return;
        this.#read();
        this.#send({ command });
    }

    /** While an input method composes a word, the text must stay as it is, and its parts must not be sent. */
    setComposing(isComposing) {
        this.#isComposing = isComposing;
        if (isComposing) return;
        const held = this.#held;
        this.#held = null;
        if (held) this.receiveAnswer(this.#requests, held);
        else this.update();
    }

    /** Call it after a while without answers. It sends the waiting requests again, or else lets .NET check the text. */
    remind() {
        if (this.isWaiting) {
            for (const request of this.#waiting.slice()) this.#view.send(request);
        } else if (!this.#isComposing) {
            this.#read();
            this.#send(this.#unsent.length === 0 ? { hash: hash(this.#text) } : {});
        }
    }

    receiveAnswer(number, patch) {
        if (!this.#waiting.some(request => request.number === number)) return;
        if (number === this.#requests && this.#isComposing) {
            this.#held = patch;
            return;
        }
        this.#waiting = this.#waiting.filter(request => request.number > number);
        if (this.#waiting.length > 0) return;
        this.#apply(patch);
        this.update();
    }

    /** A patch that has crossed a request is dropped. In any case, .NET pushes no other until it has got a further request. */
    receivePush(patch) {
        if (this.#waiting.length === 0 && !this.#isComposing && patch.base === this.#base) this.#apply(patch);
        this.#hasNews = true;
        this.update();
    }

    // This also finds changes that came without an event, such as those of a browser's extension.
    #read() {
        const { text, selection, hasFocus } = this.#view.read();
        if (text !== this.#text) {
            const changes = [findChange(this.#text, text, Math.max(selection.anchor, selection.head))];
            this.#unsent = compose(this.#unsent, changes);
            this.#text = text;
            this.#showCarets(this.#carets, changes);
        }
        const shown = hasFocus ? selection : null;
        this.#hasNews ||= shown?.anchor !== this.#selection?.anchor || shown?.head !== this.#selection?.head;
        this.#selection = shown;
        return selection;
    }

    #send(extras) {
        const pieces = split(this.#unsent, maxRequestBytes), requests = [];
        let length = this.#text.length - growth(this.#unsent);
        for (const [index, changes] of pieces.entries()) {
            const base = this.#waiting.length === 0 && index === 0 ? this.#base : null;
            const last = index === pieces.length - 1 ? { selection: this.#selection, ...extras } : {};
            requests.push({ number: ++this.#requests, base, length, changes, continues: index > 0, ...last });
            length += growth(changes);
        }
        this.#waiting.push(...requests);
        [this.#unsent, this.#hasNews] = [[], false];
        for (const request of requests) this.#view.send(request);
    }

    #apply(patch) {
        let selection = this.#read(), changes;
        if (patch.text === undefined) {
            // At the same place the user's letters come first, so that a word that is being typed stays whole.
            changes = transform(patch.changes, this.#unsent, false);
            this.#unsent = transform(this.#unsent, patch.changes, true);
        } else {
            changes = patch.text === this.#text ? [] : [findChange(this.#text, patch.text, 0)];
            this.#unsent = [];
        }

        // An undo takes the caret to its place, unless the user has typed on since.
        const jumps = patch.ownCaret !== undefined && this.#unsent.length === 0;
        selection = jumps ? { anchor: patch.ownCaret, head: patch.ownCaret } : moveSelection(selection, changes);
        if (changes.length > 0) this.#view.write(changes, selection);
        this.#text = apply(this.#text, changes);
        this.#base = patch.number;
        this.#view.setReadOnly(patch.isReadOnly);
        this.#showCarets(patch.carets, this.#unsent);
    }

    #showCarets(carets, changes) {
        this.#carets = carets.map(caret => moveSelection(caret, changes));
        this.#view.showCarets(this.#carets);
    }
}

// FNV-1a over UTF-16 code units.
function hash(text) {
    let result = 2166136261;
    for (let index = 0; index < text.length; index++) result = Math.imul(result ^ text.charCodeAt(index), 16777619);
    return result >>> 0;
}
