// Draws the carets of others over a textarea or an input. Neither can say where a character is. So a hidden copy of the text, with the
// same font and width, is measured instead.

const copiedStyles = [
    'direction', 'fontFamily', 'fontFeatureSettings', 'fontKerning', 'fontSize', 'fontStretch', 'fontStyle', 'fontVariant',
    'fontVariationSettings', 'fontWeight', 'letterSpacing', 'lineHeight', 'overflowWrap', 'paddingBottom', 'paddingLeft', 'paddingRight',
    'paddingTop', 'tabSize', 'textAlign', 'textIndent', 'textRendering', 'textTransform', 'whiteSpace', 'wordBreak', 'wordSpacing',
];

// Gives the place after the last character a rectangle, also on an empty line.
const zeroWidthSpace = '\u200b';

// A name covers text, so it shows only for so long after its caret has appeared or moved.
const nameMilliseconds = 3000;

export class CaretOverlay {
    #box;
    #overlay;
    #copy = document.createElement('div');
    #text = document.createTextNode('');
    #marks = document.createElement('span');
    #carets = [];
    #frame = 0;

    constructor(box, overlay) {
        this.#box = box;
        this.#overlay = overlay;

        // The page's styles and scripts do not see the copy.
        const host = document.createElement('span');
        host.attachShadow({ mode: 'closed' }).append(this.#copy);
        this.#copy.append(this.#text);
        overlay.replaceChildren(host, this.#marks);
        Object.assign(overlay.style, { position: 'absolute', margin: 0, overflow: 'clip', pointerEvents: 'none', userSelect: 'none' });
        Object.assign(this.#copy.style, { position: 'absolute', boxSizing: 'border-box', visibility: 'hidden' });
    }

    show(carets) {
        if (carets.length === 0 && this.#carets.length === 0) return;
        const now = performance.now();
        this.#carets = carets.map(caret => ({
            ...caret,
            movedAt: this.#carets.find(former => former.place === caret.place)?.movedAt ?? now,
        }));
        this.redraw();
    }

    /** Draws with the next frame, once, however often it is called. */
    redraw() {
        this.#frame ||= requestAnimationFrame(() => {
            this.#frame = 0;
            this.#draw();
        });
    }

    #draw() {
        this.#overlay.hidden = this.#carets.length === 0;
        if (this.#overlay.hidden) {
            this.#marks.replaceChildren();
            return;
        }
        this.#cover();
        const origin = this.#overlay.getBoundingClientRect();
        this.#marks.replaceChildren(...this.#carets.flatMap(caret => this.#createMarks(caret, origin)));
    }

    // Puts the overlay over the inside of the box, and lays out the copy as the box does.
    #cover() {
        const box = this.#box, style = getComputedStyle(box), overlay = this.#overlay.style, copy = this.#copy.style;
        Object.assign(overlay, { translate: 'none', width: `${box.clientWidth}px`, height: `${box.clientHeight}px` });
        const from = this.#overlay.getBoundingClientRect(), to = box.getBoundingClientRect();
        overlay.translate = `${to.left + box.clientLeft - from.left}px ${to.top + box.clientTop - from.top}px`;

        for (const name of copiedStyles) copy[name] = style[name];
        Object.assign(copy, { width: `${box.clientWidth}px`, left: `${-box.scrollLeft}px`, top: `${-box.scrollTop}px` });
        if (box instanceof HTMLInputElement) {
            const height = box.clientHeight - parseFloat(style.paddingTop) - parseFloat(style.paddingBottom);
            Object.assign(copy, { whiteSpace: 'pre', lineHeight: `${height}px` });
        }
        if (this.#text.data !== box.value + zeroWidthSpace) this.#text.data = box.value + zeroWidthSpace;
    }

    #createMarks({ anchor, head, name, hue, movedAt }, origin) {
        const marks = anchor === head ? [] : this.#measure(Math.min(anchor, head), Math.max(anchor, head))
            .filter(line => line.bottom > origin.top && line.top < origin.bottom)
            .map(line => place('shared-selection', line, { width: `${line.width}px`, background: `hsl(${hue} 80% 50% / 25%)` }));

        const [line] = this.#measure(head, head + 1).slice(-1);
        if (!line) return marks;
        const left = this.#copy.style.direction === 'rtl' ? line.right : line.left;
        const bar = { width: '2px', background: `hsl(${hue} 80% 42%)` };
        const caret = place('shared-caret', { left, top: line.top, height: line.height }, bar);
        caret.dataset.index = head;
        if (name) {
            const label = caret.appendChild(document.createElement('span'));
            label.className = 'shared-caret-name';
            label.textContent = name;

            // The name stands above the caret if there is room, else beside it.
            const side = left - origin.left > origin.width / 2 ? { right: 0 } : { left: 0 };
            const position = line.top - origin.top >= 14 ? { bottom: '100%', ...side } : { top: 0, left: '100%' };
            Object.assign(label.style, position, {
                position: 'absolute', padding: '0 3px', font: '11px/14px system-ui, sans-serif', whiteSpace: 'nowrap',
                color: 'white', background: `hsl(${hue} 80% 25%)`,
            });
            label.animate({ opacity: 0 }, { delay: movedAt + nameMilliseconds - performance.now(), duration: 200, fill: 'forwards' });
        }
        return [...marks, caret];

        function place(className, { left, top, height }, style) {
            const mark = document.createElement('span');
            mark.className = className;
            Object.assign(mark.style, style, {
                position: 'absolute', left: `${left - origin.left}px`, top: `${top - origin.top}px`, height: `${height}px`,
            });
            return mark;
        }
    }

    // A script may have shortened the text without an event.
    #measure(start, end) {
        const range = new Range(), last = this.#text.length;
        range.setStart(this.#text, Math.min(start, last - 1));
        range.setEnd(this.#text, Math.min(end, last));
        return [...range.getClientRects()];
    }
}
