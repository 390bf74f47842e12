// Bundles Quill and CodeMirror into the folder that the argument names, with the licences of all that they contain.

import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';

const outdir = resolve(process.argv[2]);
const { metafile } = await build({
    entryPoints: ['quill.js', 'quill.css', 'code-mirror.js'],
    outdir,
    bundle: true,
    format: 'esm',
    minify: true,
    legalComments: 'none',
    metafile: true,
});

const packages = new Set(Object.keys(metafile.inputs).flatMap(path => path.match(/^node_modules\/((?:@[^/]+\/)?[^/]+)/)?.[1] ?? []));
const licences = [...packages].sort().map(name => `# ${name}\n\n${readFileSync(join('node_modules', name, 'LICENSE'), 'utf8').trim()}\n`);
writeFileSync(join(outdir, 'licenses.txt'), licences.join('\n'));
