import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { renderHtml } from '../../../src/simulator/report/html/page.ts';
import { axeFindings, phone, useBrowser } from '../../support/browser/browser.ts';
import { tempFolder, traceOf, writePage } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();

it.each([
  'lesson-commit-lost-in-network.en',
  'lesson-dual-write-four-outcomes.en',
  'failing-groups.en',
  'failing-expectations-of-steps.ru',
])('shows the trace %s of release v0.1.0', async (name) => {
  const trace = JSON.parse(readFileSync(`test/compat/v0.1.0/traces/${name}.json`, 'utf8'));
  const file = join(tempFolder(), 'old.html');
  writeFileSync(file, renderHtml({ traces: [trace], lang: 'en' }));
  const page = await open(pathToFileURL(file).href, { viewport: phone });
  expect(await new Player(page).playThrough(trace)).toContain('An earlier release wrote this trace');
  expect(await axeFindings(page)).toEqual([]);
});

it('shows a picture of release v0.2.0, which has no terms and no values', async () => {
  const trace = JSON.parse(readFileSync('test/compat/v0.2.0/traces/pay-once.no-claim.en.json', 'utf8'));
  const file = join(tempFolder(), 'old.html');
  writeFileSync(file, renderHtml({ traces: [trace], lang: 'en' }));
  const page = await open(pathToFileURL(file).href);
  expect(await new Player(page).playThrough(trace)).not.toMatch(/Glossary|underlined word|tombstone/);
  expect(await axeFindings(page)).toEqual([]);
});

it('shows markup in the texts of a scenario as text', async () => {
  const texts: string[] = [];
  const marked = (name: string, rest = '"></script><!--<script>&amp;$&') => {
    texts.push(`<x-y>${name}${rest}`);
    return texts.at(-1);
  };
  const ask = {
    question: marked('question'),
    answers: [marked('yes'), marked('no')],
    right: 1,
    because: marked('why'),
  };
  const scenario = {
    id: 'markup',
    title: marked('title'),
    teaches: marked('teaches'),
    databases: { shop: { schema: `CREATE TABLE notes ("${marked('column', '')}" text)` } },
    topics: { orders: { partitions: 1 } },
    events: { e1: { topic: 'orders', key: '<x-y>key', value: { event_id: 'e1', note: '<x-y>value' } } },
    actors: { writer: { database: 'shop' } },
    steps: [
      { publisher: { produce: 'e1' }, say: marked('remark') },
      { writer: `INSERT INTO notes VALUES ('${marked('cell', '')}')`, ask },
      { writer: "SELECT '<x-y>error'::int", expect: { error: '22P02' } },
      { writer: { effect: marked('effect', '') } },
    ],
    branches: {
      one: { title: marked('branch'), steps: [{ say: marked('first') }] },
      two: { steps: [{ say: marked('second', 'w'.repeat(200)) }] },
    },
  };
  const file = join(tempFolder(), 'markup.yaml');
  writeFileSync(file, JSON.stringify(scenario, null, 2));
  const page = await open(await writePage([file]), { viewport: phone });
  // Reports every such element, even one that is in the page for a single moment.
  await page.evaluate(
    'customElements.define("x-y", class extends HTMLElement { connectedCallback() { console.error(this.outerHTML); } })',
  );
  const shown = await new Player(page).playThrough(await traceOf([file]));
  expect(texts.filter((text) => !shown.includes(text))).toEqual([]);
});
