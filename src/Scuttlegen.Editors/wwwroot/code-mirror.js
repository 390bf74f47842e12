// The editor of a SharedCodeMirror.

import { measureText } from './carets.js';
import { wellFormed } from './changes.js';
import { adopt, Connection, noConnection } from './connection.js';
import { composeEdits, noEdit } from './edits.js';

export async function attach(element, overlay, dotNet, { text, isReadOnly }, module) {
    const library = await import(module ? new URL(module, document.baseURI).href : './lib/code-mirror.js');
    const missing = ['Compartment', 'EditorState', 'EditorView', 'extensions'].filter(name => !library[name]);
    if (missing.length > 0) throw new Error(`The module ${module} of a SharedCodeMirror must also export ${missing.join(', ')}.`);
    if (!element?.isConnected) return noConnection;
    return new Connection(element, overlay, dotNet, new CodeEditor(library, element, text), isReadOnly);
}

class CodeEditor {
    #library;
    #view;
    #lock;
    #changed = () => { };
    #typed = noEdit;
    #isWriting = false;

    constructor(library, element, text) {
        const { Compartment, EditorView, extensions } = this.#library = library;
        this.#lock = new Compartment();
        element.replaceChildren();
        this.#view = new EditorView({
            parent: element,
            doc: text,
            extensions: [
                this.#lock.of([]),
                EditorView.baseTheme({ '&': { height: '100%' } }),
                EditorView.contentAttributes.of({ tabindex: '0' }),
                EditorView.updateListener.of(update => this.#note(update)),
                extensions,
            ],
        });
        this.input = this.#view.contentDOM;
        this.viewport = this.#view.scrollDOM;
        adopt(element, this.input);
    }

    get layout() { return this; }

    get text() { return wellFormed(this.#view.state.doc.toString()); }

    get length() { return this.#view.state.doc.length; }

    get hasFocus() { return this.#view.root.activeElement === this.input; }

    get selection() {
        const { anchor, head } = this.#view.state.selection.main;
        return { anchor, head };
    }

    watch(changed, signal) {
        this.#changed = changed;
        signal.addEventListener('abort', () => this.#view.destroy());
    }

    take() {
        const typed = this.#typed;
        this.#typed = noEdit;
        return typed;
    }

    write({ changes }, { anchor, head }) {
        const state = this.#view.state;
        const set = state.changes(changes.map(({ index, deletedLength, text }) => ({ from: index, to: index + deletedLength, insert: text })));

        // CodeMirror moves the user's further carets itself. The application's filters must not refuse what others have written.
        const moved = state.selection.map(set);
        const selection = moved.main.anchor === anchor && moved.main.head === head ? moved : { anchor, head };
        this.#isWriting = true;
        try {
            this.#view.dispatch({ changes: set, selection, filter: false });
        } finally {
            this.#isWriting = false;
        }
    }

    setReadOnly(isReadOnly) {
        if (this.#lock.get(this.#view.state).length > 0 === isReadOnly) return;
        this.#view.dispatch({ effects: this.#lock.reconfigure(isReadOnly ? [this.#library.EditorState.readOnly.of(true)] : []) });
    }

    measureCaret(index) {
        return this.#view.coordsAtPos(Math.min(index, this.length));
    }

    // CodeMirror lays out only the lines that are visible, or nearly so.
    measureRange(start, end) {
        return this.#view.visibleRanges.filter(({ from, to }) => from < end && to > start).flatMap(({ from, to }) => {
            const first = this.#view.domAtPos(Math.max(from, start)), last = this.#view.domAtPos(Math.min(to, end));
            return measureText(this.input, first.node, first.offset, last.node, last.offset);
        });
    }

    #note(update) {
        if (this.#isWriting) return;
        const changes = [];
        update.changes.iterChanges((from, to, _newFrom, _newTo, inserted) =>
            changes.push({ index: from, deletedLength: to - from, text: wellFormed(inserted.toString()) }));
        this.#typed = composeEdits(this.#typed, { changes, formats: [] });
        if (update.docChanged || update.selectionSet || update.focusChanged) this.#changed();
    }
}
