// A textarea or an input cannot say where a character is. So a hidden copy of its text, with the same font and width, is measured instead.

const copiedStyles = [
    'direction', 'fontFamily', 'fontFeatureSettings', 'fontKerning', 'fontSize', 'fontStretch', 'fontStyle', 'fontVariant',
    'fontVariationSettings', 'fontWeight', 'letterSpacing', 'lineHeight', 'overflowWrap', 'paddingBottom', 'paddingLeft', 'paddingRight',
    'paddingTop', 'tabSize', 'textAlign', 'textIndent', 'textRendering', 'textTransform', 'whiteSpace', 'wordBreak', 'wordSpacing',
];

// Gives the place after the last character a rectangle, also on an empty line.
const zeroWidthSpace = '\u200b';

/** The layout of a textarea or an input, for a CaretOverlay. */
export class TextCopy {
    #copy = document.createElement('div');
    #text = document.createTextNode('');

    constructor(box, overlay) {
        this.viewport = box;

        // The page's styles and scripts do not see the copy.
        overlay.appendChild(document.createElement('span')).attachShadow({ mode: 'closed' }).append(this.#copy);
        this.#copy.append(this.#text);
        Object.assign(this.#copy.style, { position: 'absolute', boxSizing: 'border-box', visibility: 'hidden' });
    }

    /** Lays out the copy as the box does. */
    prepare() {
        const box = this.viewport, style = getComputedStyle(box), copy = this.#copy.style;
        for (const name of copiedStyles) copy[name] = style[name];
        Object.assign(copy, { width: `${box.clientWidth}px`, left: `${-box.scrollLeft}px`, top: `${-box.scrollTop}px` });
        if (box instanceof HTMLInputElement) {
            const height = box.clientHeight - parseFloat(style.paddingTop) - parseFloat(style.paddingBottom);
            Object.assign(copy, { whiteSpace: 'pre', lineHeight: `${height}px` });
        }
        if (this.#text.data !== box.value + zeroWidthSpace) this.#text.data = box.value + zeroWidthSpace;
    }

    // A script may have shortened the text without an event.
    measureRange(start, end) {
        const range = new Range(), last = this.#text.length;
        range.setStart(this.#text, Math.min(start, last - 1));
        range.setEnd(this.#text, Math.min(end, last));
        return [...range.getClientRects()];
    }

    measureCaret(index) {
        const line = this.measureRange(index, index + 1).at(-1);
        return line && { left: this.#copy.style.direction === 'rtl' ? line.right : line.left, top: line.top, bottom: line.bottom };
    }
}
