// Draws the carets and selections of others over an editor.

// A name covers text, so it shows only for so long after its caret has appeared or moved.
const nameMilliseconds = 3000;

export class CaretOverlay {
    #overlay;
    #layout;
    #marks = document.createElement('span');
    #carets = [];
    #frame = 0;

    /**
     * @param overlay An element beside the editor.
     * @param layout `viewport` is the element that scrolls. `prepare()`, if it exists, is called before measuring. `measureCaret(index)`
     *     returns { left, top, bottom }, or nothing if the place is not laid out. `measureRange(start, end)` returns rectangles.
     */
    constructor(overlay, layout) {
        this.#overlay = overlay;
        this.#layout = layout;
        overlay.append(this.#marks);
        Object.assign(overlay.style, { position: 'absolute', margin: 0, overflow: 'clip', pointerEvents: 'none', userSelect: 'none' });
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

    // Puts the overlay over the inside of the editor.
    #cover() {
        const box = this.#layout.viewport, overlay = this.#overlay.style;
        Object.assign(overlay, { translate: 'none', width: `${box.clientWidth}px`, height: `${box.clientHeight}px` });
        const from = this.#overlay.getBoundingClientRect(), to = box.getBoundingClientRect();
        overlay.translate = `${to.left + box.clientLeft - from.left}px ${to.top + box.clientTop - from.top}px`;
        this.#layout.prepare?.();
    }

    #createMarks({ anchor, head, name, hue, movedAt }, origin) {
        const marks = anchor === head ? [] : this.#layout.measureRange(Math.min(anchor, head), Math.max(anchor, head))
            .filter(line => line.bottom > origin.top && line.top < origin.bottom)
            .map(line => place('shared-selection', line, { width: `${line.width}px`, background: `hsl(${hue} 80% 50% / 25%)` }));

        const line = this.#layout.measureCaret(head);
        if (!line) return marks;
        const caret = place('shared-caret', line, { width: '2px', background: `hsl(${hue} 80% 42%)` });
        caret.dataset.index = head;
        if (name) {
            const label = caret.appendChild(document.createElement('span'));
            label.className = 'shared-caret-name';
            label.textContent = name;

            // The name stands above the caret if there is room, else beside it.
            const side = line.left - origin.left > origin.width / 2 ? { right: 0 } : { left: 0 };
            const position = line.top - origin.top >= 14 ? { bottom: '100%', ...side } : { top: 0, left: '100%' };
            Object.assign(label.style, position, {
                position: 'absolute', padding: '0 3px', font: '11px/14px system-ui, sans-serif', whiteSpace: 'nowrap',
                color: 'white', background: `hsl(${hue} 80% 25%)`,
            });
            label.animate({ opacity: 0 }, { delay: movedAt + nameMilliseconds - performance.now(), duration: 200, fill: 'forwards' });
        }
        return [...marks, caret];

        function place(className, { left, top, bottom }, style) {
            const mark = document.createElement('span');
            mark.className = className;
            Object.assign(mark.style, style, {
                position: 'absolute', left: `${left - origin.left}px`, top: `${top - origin.top}px`, height: `${bottom - top}px`,
            });
            return mark;
        }
    }
}

/** The rectangles of the text between two places in an element. Those of a Range would also cover whole paragraphs. */
export function measureText(root, startNode, startOffset, endNode, endOffset) {
    const whole = new Range(), part = new Range(), rectangles = [];
    whole.setStart(startNode, startOffset);
    whole.setEnd(endNode, endOffset);
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    texts.currentNode = startNode;
    for (let node = startNode; node && whole.comparePoint(node, 0) <= 0; node = texts.nextNode()) {
        if (!(node instanceof Text) || !whole.intersectsNode(node)) continue;
        part.setStart(node, node === startNode ? startOffset : 0);
        part.setEnd(node, node === endNode ? endOffset : node.length);
        rectangles.push(...part.getClientRects());
    }
    return rectangles;
}
