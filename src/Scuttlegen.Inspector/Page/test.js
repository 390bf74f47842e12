// Writes a test that replays some updates.

import { ask } from './ask.js';
import { element, find, place as number } from './dom.js';

// Offers a test that ends with the update at a place.
export function showTest(place) {
    const dialog = find('test');
    const from = element('input', { type: 'number', min: 1, max: place + 1, value: place + 1 });
    const code = element('textarea', { readonly: true, rows: 14, 'aria-label': 'Test', spellcheck: 'false' });
    let latest = 0;
    const write = async () => {
        const request = ++latest;
        const first = Math.min(Math.max(1, from.valueAsNumber || 1), place + 1) - 1;
        const answer = await ask('test', { first, count: place + 1 - first }).catch(error => ({ code: error.message }));

        // An earlier request may be answered later.
        if (request === latest) code.value = answer.code;
    };
    from.addEventListener('change', write);
    const copy = element(
        'button',
        {
            onclick: async () => {
                await navigator.clipboard.writeText(code.value);
                copy.textContent = 'Copied';
            },
        },
        'Copy',
    );
    dialog.replaceChildren(
        element('h2', {}, 'A test that replays updates'),
        element('p', {}, element('label', {}, 'From update ', from), ` to update ${number(place)}`),
        code,
        copy,
        element('button', { onclick: () => dialog.close() }, 'Close'),
    );
    dialog.showModal();
    return write();
}
