// An application's own module exports the same four names.

import { defaultKeymap } from '@codemirror/commands';
import { EditorState } from '@codemirror/state';
import { drawSelection, EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';

export { Compartment, EditorState } from '@codemirror/state';
export { EditorView } from '@codemirror/view';

export const extensions = [
    lineNumbers(),
    highlightSpecialChars(),
    drawSelection(),
    EditorState.allowMultipleSelections.of(true),
    EditorView.lineWrapping,
    keymap.of(defaultKeymap),
];
