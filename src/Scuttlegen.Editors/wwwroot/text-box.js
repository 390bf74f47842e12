// Connects a textarea or an input to an exchange with .NET.

import { CaretOverlay } from './carets.js';
import { apply } from './changes.js';
import { Exchange } from './exchange.js';

const reminderMilliseconds = 5000;

// After this many reminders without an answer, the user may no longer type. The box keeps the unsent text, so that it can be copied.
const patience = 2;

// A page may close the box, or use its text, when it sees one of these. What was typed before must not arrive later.
const closingKeys = ['Enter', 'Escape', 'Tab'];
const closingEvents = ['click', 'submit', 'popstate', 'pagehide'];

export function attach(element, overlay, dotNet, text) {
    // Blazor may have removed the element while this script was loading.
    return element?.isConnected ? new TextBox(element, overlay, dotNet, text) : { push() { }, detach() { } };
}

class TextBox {
    #box;
    #dotNet;
    #exchange;
    #overlay;
    #listeners = new AbortController();
    #resizes;
    #timer;
    #reminders = 0;
    #isReadOnly;
    #lastRead;

    // Where the box was scrolled to before the patches of this frame.
    #scroll = null;

    constructor(box, overlay, dotNet, text) {
        [this.#box, this.#dotNet, this.#isReadOnly] = [box, dotNet, box.readOnly];
        this.#overlay = new CaretOverlay(box, overlay);
        this.#resizes = new ResizeObserver(() => this.#overlay.redraw());
        this.#resizes.observe(box);
        const exchange = this.#exchange = new Exchange(text, this);
        const on = (target, type, listener, capture = false) =>
            target.addEventListener(type, listener, { capture, signal: this.#listeners.signal });
        on(box, 'input', () => exchange.update());
        on(box, 'focus', () => exchange.update());
        on(document, 'selectionchange', () => this.#hasFocus && exchange.update());
        on(box, 'blur', () => exchange.flush());
        for (const type of closingEvents) on(window, type, () => exchange.flush(), true);
        on(box, 'compositionstart', () => exchange.setComposing(true));
        on(box, 'compositionend', () => exchange.setComposing(false));
        on(box, 'keydown', event => this.#pressKey(event));
        on(box, 'beforeinput', event => this.#run(event, { historyUndo: 'undo', historyRedo: 'redo' }[event.inputType]));
        for (const type of ['input', 'keydown', 'wheel', 'pointerdown', 'touchmove']) on(box, type, () => this.#scroll = null, true);
        on(box, 'scroll', () => this.#overlay.redraw());
        this.#remindLater();
        exchange.update();
    }

    // Called by .NET.

    push(patch) {
        this.#exchange.receivePush(patch);
    }

    detach() {
        this.#listeners.abort();
        this.#resizes.disconnect();
        clearTimeout(this.#timer);
    }

    // Called by the exchange.

    read() {
        const box = this.#box, { selectionStart: start, selectionEnd: end } = box;
        const selection = box.selectionDirection === 'backward' ? { anchor: end, head: start } : { anchor: start, head: end };

        // A lone surrogate has no UTF-8 form. It stays in the box, because Firefox may still type its other half.
        const value = box.value;
        if (value !== this.#lastRead?.value) this.#lastRead = { value, text: value.replace(/\p{Surrogate}/gu, '\ufffd') };
        return { text: this.#lastRead.text, selection, hasFocus: this.#hasFocus };
    }

    write(changes, { anchor, head }) {
        const box = this.#box;
        this.#keepScroll();
        if (changes.length === 1) box.setRangeText(changes[0].text, changes[0].index, changes[0].index + changes[0].deletedLength);
        else box.value = apply(box.value, changes);
        box.setSelectionRange(Math.min(anchor, head), Math.max(anchor, head), head < anchor ? 'backward' : 'forward');
        Object.assign(box, this.#scroll);
    }

    showCarets(carets) {
        this.#overlay.show(carets);
    }

    setReadOnly(isReadOnly) {
        this.#isReadOnly = isReadOnly;
        this.#showConnection();
    }

    async send(request) {
        let answer;
        try {
            answer = await this.#dotNet.invokeMethodAsync('AnswerAsync', request);
        } catch (error) {
            console.debug('A text box did not reach .NET, and will try again.', error);
        }
        if (!answer || this.#listeners.signal.aborted) return;
        this.#reminders = 0;
        this.#showConnection();
        this.#remindLater();
        this.#exchange.receiveAnswer(request.number, answer);
    }

    get #hasFocus() {
        return this.#box.getRootNode().activeElement === this.#box;
    }

    // Firefox scrolls to the caret some time after each change of the text, so the position is restored once more after that.
    #keepScroll() {
        const { scrollTop, scrollLeft } = this.#box, scroll = this.#scroll ??= { scrollTop, scrollLeft };
        requestAnimationFrame(() => requestAnimationFrame(() => {
            if (this.#scroll !== scroll) return;
            Object.assign(this.#box, scroll);
            this.#scroll = null;
        }));
    }

    #pressKey(event) {
        const isShortcut = event.ctrlKey || event.metaKey;
        if (isShortcut || event.altKey || closingKeys.includes(event.key)) this.#exchange.flush();
        if (!isShortcut || event.altKey) return;

        // On a keyboard without Latin letters, the place of the key counts.
        const letter = /^[a-z]$/i.test(event.key) ? event.key.toLowerCase() : { KeyZ: 'z', KeyY: 'y' }[event.code];
        this.#run(event, letter === 'z' ? (event.shiftKey ? 'redo' : 'undo') : letter === 'y' && event.ctrlKey ? 'redo' : null);
    }

    // The browser's own history would also take back the words of others. A handler of the page must not undo a second step.
    #run(event, command) {
        if (!command) return;
        event.preventDefault();
        event.stopPropagation();
        if (!this.#box.readOnly) this.#exchange.run(command);
    }

    #remindLater() {
        clearTimeout(this.#timer);
        this.#timer = setTimeout(() => {
            // If .NET has gone, nobody calls detach.
            if (!this.#box.isConnected) return this.detach();
            if (this.#exchange.isWaiting) this.#reminders++;
            this.#showConnection();
            this.#remindLater();
            this.#exchange.remind();
        }, reminderMilliseconds);
    }

    #showConnection() {
        const isLost = this.#reminders >= patience;
        this.#box.readOnly = this.#isReadOnly || isLost;
        this.#box.toggleAttribute('data-disconnected', isLost);
    }
}
