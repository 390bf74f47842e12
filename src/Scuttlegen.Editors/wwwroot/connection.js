// Connects an editor of any kind to an exchange with .NET: its events, its keys, and the timer that repeats requests.

import { CaretOverlay } from './carets.js';
import { Exchange } from './exchange.js';

const reminderMilliseconds = 5000;

// After this many reminders without an answer, the user may no longer type. The editor keeps the unsent text, so that it can be copied.
const patience = 2;

// A page may close the editor, or use its text, when it sees one of these. What was typed before must not arrive later.
const closingKeys = ['Enter', 'Escape', 'Tab'];
const closingEvents = ['click', 'submit', 'popstate', 'pagehide'];

/** Stands in if Blazor has removed the element while the scripts were loading. */
export const noConnection = { push() { }, format: () => false, releaseFiles() { }, detach() { } };

export class Connection {
    #element;
    #view;
    #dotNet;
    #exchange;
    #overlay;
    #listeners = new AbortController();
    #resizes;
    #timer;
    #composition;
    #firstHalf = '';
    #reminders = 0;
    #isReadOnly;

    /**
     * @param {Element} element The element that Blazor has rendered.
     * @param view What an Exchange needs, and also: `input`, the element in which the user types; `layout`, for a CaretOverlay;
     *     `watch(changed, signal)`, which calls `changed` after each change until the signal ends the editor; and `setReadOnly(value)`.
     */
    constructor(element, overlay, dotNet, view, isReadOnly) {
        [this.#element, this.#dotNet, this.#view] = [element, dotNet, view];
        const { input, layout } = view, signal = this.#listeners.signal;
        const exchange = this.#exchange = new Exchange(view, this);
        this.#overlay = new CaretOverlay(overlay, layout);
        this.#resizes = new ResizeObserver(() => this.#overlay.redraw());
        this.#resizes.observe(layout.viewport);

        // The editor reports in the middle of its own work, when it can be neither read nor written.
        view.watch(() => queueMicrotask(() => signal.aborted || exchange.update()), signal);
        const on = (target, type, listener) => target.addEventListener(type, listener, { capture: true, signal });
        const onInput = (type, listener) => on(element, type, event => input.contains(event.target) && listener(event));
        onInput('blur', () => exchange.flush());
        onInput('compositionstart', () => this.#setComposing(true));
        onInput('compositionend', () => this.#setComposing(false));
        onInput('keydown', event => this.#pressKey(event));
        onInput('beforeinput', event => this.#run(event, { historyUndo: 'undo', historyRedo: 'redo' }[event.inputType]));
        onInput('beforeinput', event => this.#joinHalves(event));
        for (const type of closingEvents) on(window, type, () => exchange.flush());
        on(layout.viewport, 'scroll', () => this.#overlay.redraw());
        this.setReadOnly(isReadOnly);
        this.#remindLater();
        exchange.update();
    }

    // Called by .NET.

    push(patch) {
        this.#exchange.receivePush(patch);
    }

    format(key, value) {
        if (!this.#mayType || !this.#view.format(key, value)) return false;
        this.#exchange.flush();
        return true;
    }

    releaseFiles() {
        this.#view.pastes.releaseFiles();
    }

    detach() {
        this.#listeners.abort();
        this.#resizes.disconnect();
        clearTimeout(this.#timer);
        clearTimeout(this.#composition);
    }

    // Called by the exchange.

    showCarets(carets) {
        this.#overlay.show(carets);
    }

    setReadOnly(isReadOnly) {
        this.#isReadOnly = isReadOnly;
        this.#showState();
    }

    async send(request) {
        let answer;
        try {
            answer = await this.#dotNet.invokeMethodAsync('AnswerAsync', request);
        } catch (error) {
            console.debug('An editor did not reach .NET, and will try again.', error);
        }
        if (!answer || this.#listeners.signal.aborted) return;
        this.#reminders = 0;
        this.#showState();
        this.#remindLater();
        this.#exchange.receiveAnswer(request.number, answer);
    }

    get #isLost() { return this.#reminders >= patience; }

    get #mayType() { return !this.#isReadOnly && !this.#isLost; }

    // Some browsers change the text once more just after the end of a composition.
    #setComposing(isComposing) {
        clearTimeout(this.#composition);
        if (isComposing) this.#exchange.setComposing(true);
        else this.#composition = setTimeout(() => this.#exchange.setComposing(false));
    }

    // Firefox types an emoji as two keys, one for each half of its surrogate pair. A text cannot hold one half.
    #joinHalves(event) {
        const first = this.#firstHalf, typed = event.inputType === 'insertText' ? event.data : '';
        this.#firstHalf = /^[\ud800-\udbff]$/.test(typed) ? typed : '';
        const isSecond = first !== '' && /^[\udc00-\udfff]$/.test(typed);
        if (this.#firstHalf === '' && !isSecond) return;
        event.preventDefault();
        event.stopPropagation();
        if (isSecond) document.execCommand('insertText', false, first + typed);
    }

    #pressKey(event) {
        const isShortcut = event.ctrlKey || event.metaKey;
        if (isShortcut || event.altKey || closingKeys.includes(event.key)) this.#exchange.flush();
        if (!isShortcut || event.altKey) return;

        // On a keyboard without Latin letters, the place of the key counts.
        const letter = /^[a-z]$/i.test(event.key) ? event.key.toLowerCase() : { KeyZ: 'z', KeyY: 'y' }[event.code];
        this.#run(event, letter === 'z' ? (event.shiftKey ? 'redo' : 'undo') : letter === 'y' && event.ctrlKey ? 'redo' : null);
    }

    // The history of the browser or the editor would also take back the words of others. A handler of the page must not undo a second step.
    #run(event, command) {
        if (!command) return;
        event.preventDefault();
        event.stopPropagation();
        if (this.#mayType) this.#exchange.run(command);
    }

    #remindLater() {
        clearTimeout(this.#timer);
        this.#timer = setTimeout(() => {
            // If .NET has gone, nobody calls detach.
            if (!this.#element.isConnected) return this.detach();
            if (this.#exchange.isWaiting) this.#reminders++;
            this.#showState();
            this.#remindLater();
            this.#exchange.remind();
        }, reminderMilliseconds);
    }

    #showState() {
        this.#view.setReadOnly(!this.#mayType);
        this.#element.toggleAttribute('data-disconnected', this.#isLost);
    }
}

/** Lets the input of an editor stand for the element around it: it takes over its name and its focus. */
export function adopt(element, input) {
    for (const name of ['aria-label', 'aria-labelledby', 'aria-describedby']) {
        if (element.hasAttribute(name)) input.setAttribute(name, element.getAttribute(name));
        element.removeAttribute(name);
    }
    element.addEventListener('focus', () => input.focus({ preventScroll: true }));
}
