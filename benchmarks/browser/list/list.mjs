// Types into the search box of a list, and prints one table row for each size. Runs in the folder that list.sh has prepared.
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { brotliCompressSync } from 'node:zlib';
import { startBrowser, startHost, trace } from './tools.mjs';

const framework = 'list/wwwroot/_framework';
for (const name of readdirSync(framework).filter(name => /^icudt.*\.dat$/.test(name)))
  console.log(`${name} has ${(brotliCompressSync(readFileSync(`${framework}/${name}`)).length / 1e6).toFixed(2)} MB with Brotli.`);

const run = mkdtempSync('run-'), host = await startHost('list', `${run}/data`);
const keys = [...'schraube grun mul', ...Array(17).fill('Backspace'), ...'e r 1'];
console.log('| rows | first sort, ms | key: median, ms | longest | changed row, µs |');
for (const rows of [2000, 20000, 2000, 20000, 2000, 20000]) {
  const browser = await startBrowser(mkdtempSync(`${run}/profile-`), -1), page = await browser.newPage();
  await page.addInitScript(() => Object.defineProperties(navigator, { language: { value: 'de-DE' }, languages: { value: ['de-DE'] } }));
  await page.goto(`http://127.0.0.1:${host.value}/?${rows}`);
  await page.locator('.row').first().waitFor();
  await page.focus('input');
  const blocks = [], counts = [];
  for (const key of keys) {
    blocks.push((await trace(page, async () => {
      await page.keyboard.press(key);
      await page.evaluate(() => new Promise(drawn => requestAnimationFrame(() => setTimeout(drawn))));
    })).block);
    counts.push(await page.textContent('#count'));
  }

  // Without ICU, "grun" would not find "grün".
  if (counts[16] === '0' || counts[33] !== `${rows}`) throw new Error(`The search has found ${counts}.`);
  for (let round = 0; round < 2; round++) await page.click('button');
  blocks.sort((one, other) => one - other);
  const [opening, change] = [await page.textContent('#opening'), await page.textContent('#change')];
  console.log(`| ${rows} | ${opening} | ${blocks[blocks.length >> 1].toFixed(0)} | ${blocks.at(-1).toFixed(0)} | ${change} |`);
  await browser.close();
}

await host.stop();
