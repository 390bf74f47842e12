// What a SharedQuill does with pasted content that its text cannot hold. Files go to the application. The user is told what is lost.

import { Delta } from './lib/quill.js';

const losses = {
    pictures: 'Pictures were left out.',
    files: 'Files were left out.',
    media: 'Videos, drawings and other embedded content were left out.',
    tables: 'Tables were pasted as lines of text.',
    formulas: 'Formulas were pasted without their layout.',
    numbers: 'Lists were numbered again.',
};

// Spreadsheets may let a cell span thousands of others.
const widestSpan = 50;

export class Pastes {
    #element;
    #notice = Object.assign(document.createElement('div'), { className: 'shared-quill-notice', role: 'status' });

    // The files of each paste. The application is reading the first, which new files in the input would make unreadable.
    #queue = [];

    constructor(quill, element) {
        this.#element = element;
        element.append(this.#notice);
        for (const type of ['paste', 'drop', 'beforeinput']) element.addEventListener(type, () => this.#notice.replaceChildren(), true);

        const { clipboard, uploader } = quill, normalize = clipboard.normalizeHTML.bind(clipboard);
        clipboard.normalizeHTML = pasted => {
            normalize(pasted);
            this.#simplify(pasted.body);
        };
        clipboard.addMatcher('td', joinCell);
        clipboard.addMatcher('del, [style*=line-through]', (_, text) => format(text, { strike: true }));
        clipboard.addMatcher('[style*=vertical-align]', ({ style: { verticalAlign: script } }, text) =>
            script === 'super' || script === 'sub' ? format(text, { script }) : text);
        uploader.upload = (_, files) => quill.isEnabled() && this.#handOver([...files]);
    }

    /** The application has read the files of one paste. */
    releaseFiles() {
        this.#queue.shift();
        this.#offerNext();
    }

    // Blazor's InputFile, which is there if the application takes files.
    get #input() {
        const next = this.#element.nextElementSibling;
        return next?.matches('input[type=file]') ? next : null;
    }

    #simplify(body) {
        const files = [];
        for (const image of body.querySelectorAll('img')) {
            const file = fileOf(image, files.length + 1);
            if (/^\p{Extended_Pictographic}\P{L}*$/u.test(image.alt)) image.replaceWith(image.alt);
            else if (file) files.push(file);
            else this.#report('pictures');
        }
        this.#handOver(files);

        for (const box of body.querySelectorAll('input[type=checkbox]')) box.replaceWith(box.checked ? '☑' : '☐');
        for (const media of body.querySelectorAll('video, audio, iframe, object, embed, canvas, svg')) {
            if (media.ariaHidden !== 'true') this.#report('media');
            media.replaceChildren();
        }
        if (body.querySelector('math')) this.#report('formulas');
        if ([...body.querySelectorAll('ol')].some(hasOwnNumbers)) this.#report('numbers');
        for (const table of body.querySelectorAll('table')) {
            fillSpans([...table.rows]);
            if ([...table.rows].some(row => row.cells.length > 1)) this.#report('tables');
        }
    }

    #handOver(files) {
        if (files.length > 0 && this.#queue.push(files) === 1) this.#offerNext();
    }

    #offerNext() {
        const input = this.#input;
        if (!input) {
            for (const file of this.#queue.splice(0).flat()) this.#report(file.type.startsWith('image/') ? 'pictures' : 'files');
        } else if (this.#queue.length > 0) {
            const transfer = new DataTransfer();
            for (const file of this.#queue[0]) transfer.items.add(file);
            input.files = transfer.files;
            input.dispatchEvent(new Event('change'));
        }
    }

    #report(loss) {
        if (this.#notice.querySelector(`[data-loss=${loss}]`)) return;
        const line = this.#notice.appendChild(document.createElement('div'));
        line.dataset.loss = loss;
        line.textContent = losses[loss];
    }
}

/** The picture, if the HTML holds its bytes. Addresses are never fetched. */
function fileOf(image, number) {
    const [head, type, extension] = image.src.match(/^data:(image\/(\w+)[\w+.-]*);base64,/) ?? [];
    if (!head) return null;
    try {
        const bytes = Uint8Array.from(atob(image.src.slice(head.length)), unit => unit.charCodeAt(0));
        return new File([bytes], `picture-${number}.${extension}`, { type });
    } catch (error) {
        if (error.name === 'InvalidCharacterError') return null;
        throw error;
    }
}

/** Whether a list counts otherwise than 1, 2, 3. */
function hasOwnNumbers(list) {
    return list.start !== 1 || list.reversed || !['', '1'].includes(list.type)
        || [...list.querySelectorAll(':scope > li')].some((item, index) => item.hasAttribute('value') && item.value !== index + 1);
}

function format(text, attributes) {
    return text.compose(new Delta().retain(text.length(), attributes));
}

/** Adds an empty cell wherever another one spans, so that each value stays in its column. */
function fillSpans(rows) {
    const covered = rows.map(() => new Set());
    rows.forEach((row, top) => {
        const cells = [...row.cells];
        row.replaceChildren();
        for (const cell of cells) {
            while (covered[top].has(row.cells.length)) row.insertCell();
            for (const columns of covered.slice(top, top + cell.rowSpan)) {
                for (let offset = 0; offset < Math.min(cell.colSpan, widestSpan); offset++) columns.add(row.cells.length + offset);
            }
            row.insertCell().append(...cell.childNodes);
            row.lastChild.style.cssText = cell.style.cssText;
        }
    });
}

/** Puts the cells of a row into one line. A row of one cell is only a frame, as in many e-mails, and keeps its lines. */
function joinCell(cell, content) {
    if (cell.parentElement.cells.length === 1) return content;
    let joined = new Delta();
    content.eachLine(line => {
        if (line.length() > 0) joined = (joined.length() > 0 ? joined.insert(' ') : joined).concat(line);
    });
    return cell.nextElementSibling ? joined.insert(' | ') : joined;
}
