// The browser's half of the exchange with .NET; TextExchange.cs is the other, and Messages.cs has the messages. It knows no DOM and no
// clock. Only changes that were not sent yet are transformed here. The CRDT merges all others.

import { findChange, growth, moveSelection } from './changes.js';
import { composeEdits, isEmpty, noEdit, splitEdit, transformEdits } from './edits.js';

// Blazor Server ends a connection that sends more than 32 KiB at once.
const maxRequestBytes = 16 * 1024;

export class Exchange {
    #view;
    #host;

    // The number of the last patch that was applied, and what the user has changed since the last request.
    #base = 0;
    #unsent = noEdit;

    // The requests without an answer. Usually there is one at most. Only the answer to the last is applied.
    #waiting = [];
    #requests = 0;

    // An answer that waits for the end of a composition.
    #held = null;

    // Whether .NET should hear from this editor even if the text is unchanged.
    #hasNews = true;
    #isComposing = false;
    #selection = null;
    #carets = [];

    /**
     * @param view The editor, which shows the text with which .NET begins. `take()` returns what the user has changed since it was last
     *     called, as an edit. After that, `text`, `length`, `selection` and `hasFocus` are up to date. `write(edit, selection)` changes
     *     the text.
     * @param host `send(request)` passes a request to .NET. `showCarets(carets)` and `setReadOnly(isReadOnly)` do what they say.
     */
    constructor(view, host) {
        this.#view = view;
        this.#host = host;
    }

    get isWaiting() { return this.#waiting.length > 0 && this.#held === null; }

    /** Call it when the user may have changed the text or the selection. */
    update() {
        this.#read();
        if (!this.#isComposing && this.#waiting.length === 0 && (this.#hasNews || !isEmpty(this.#unsent))) this.#send({});
    }

    /** Sends all changes now, without waiting for an answer. They then reach .NET before whatever the user does next. */
    flush() {
        this.update();
        if (!this.#isComposing && !isEmpty(this.#unsent)) this.#send({});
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
            for (const request of this.#waiting.slice()) this.#host.send(request);
        } else if (!this.#isComposing) {
            this.#read();
            this.#send(isEmpty(this.#unsent) ? { hash: hash(this.#view.text) } : {});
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

    #read() {
        const edit = this.#view.take(), { selection, hasFocus } = this.#view;
        if (!isEmpty(edit)) {
            this.#unsent = composeEdits(this.#unsent, edit);
            this.#showCarets(this.#carets, edit.changes);
        }
        const shown = hasFocus ? selection : null;
        this.#hasNews ||= shown?.anchor !== this.#selection?.anchor || shown?.head !== this.#selection?.head;
        this.#selection = shown;
        return selection;
    }

    #send(extras) {
        const pieces = splitEdit(this.#unsent, maxRequestBytes), requests = [];
        let length = this.#view.length - growth(this.#unsent.changes);
        for (const [index, piece] of pieces.entries()) {
            const base = this.#waiting.length === 0 && index === 0 ? this.#base : null;
            const last = index === pieces.length - 1 ? { selection: this.#selection, ...extras } : {};
            requests.push({ number: ++this.#requests, base, length, ...piece, continues: index > 0, ...last });
            length += growth(piece.changes);
        }
        this.#waiting.push(...requests);
        [this.#unsent, this.#hasNews] = [noEdit, false];
        for (const request of requests) this.#host.send(request);
    }

    #apply(patch) {
        let selection = this.#read(), edit;
        if (patch.text === undefined) {
            [this.#unsent, edit] = transformEdits(this.#unsent, patch);
            selection = moveSelection(selection, edit.changes);
        } else {
            edit = { changes: [{ index: 0, deletedLength: this.#view.length, text: patch.text }], formats: patch.formats };
            selection = moveSelection(selection, [findChange(this.#view.text, patch.text, 0)]);
            this.#unsent = noEdit;
        }

        // An undo takes the caret to its place, unless the user has typed on since.
        if (patch.ownCaret !== undefined && isEmpty(this.#unsent)) selection = { anchor: patch.ownCaret, head: patch.ownCaret };
        if (!isEmpty(edit)) this.#view.write(edit, selection);
        this.#base = patch.number;
        this.#host.setReadOnly(patch.isReadOnly);
        this.#showCarets(patch.carets, this.#unsent.changes);
    }

    #showCarets(carets, changes) {
        this.#carets = carets.map(caret => moveSelection(caret, changes));
        this.#host.showCarets(this.#carets);
    }
}

// FNV-1a over UTF-16 code units.
function hash(text) {
    let result = 2166136261;
    for (let index = 0; index < text.length; index++) result = Math.imul(result ^ text.charCodeAt(index), 16777619);
    return result >>> 0;
}
