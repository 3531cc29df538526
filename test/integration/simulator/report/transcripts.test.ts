import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ExternalHandler } from '../../../../src/common/model/external-handler.ts';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import type { PgliteServer } from '../../../../src/servers/postgres/pglite/pglite-server.ts';
import { traceSchema } from '../../../../src/simulator/json-trace/document-schema.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import { renderText } from '../../../../src/simulator/report/run-report/render.ts';
import { runVariants } from '../../../../src/simulator/run/run-variants.ts';
import { withExternalHandlers } from '../../../../src/simulator/scenario/external-handlers.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { bundledText } from '../../../support/bundled.ts';
import { handlerWith, relayWith } from '../../../support/client-scenarios.ts';
import { compactJson } from '../../../support/compact-json.ts';
import { fakeProgram } from '../../../support/fake-program.ts';
import { isWider } from '../../../support/line-width.ts';
import { loadValidScenario, smallWorld } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const validate = new Ajv({ allErrors: true, strict: false }).compile(traceSchema);

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

async function reported(
  text: string,
  lang: (typeof LANGUAGES)[number],
  { programs = new Map<string, ExternalHandler>(), withPicture = false } = {},
) {
  const scenario = withExternalHandlers(loadValidScenario(text), programs);
  const runs = await runAllBranches(scenario, server, { withPicture, forReport: true });
  return { scenario, runs, options: { target: scenario.id, variant: null, lang } };
}

/** Together they show every kind of result that a run can have. */
const own = ['outbox-by-hand', 'members-by-hand', 'processes-and-replicas', 'other-than-announced', 'parked'].map(
  (id) => ({
    id,
    text: readFileSync(new URL(`scenarios/${id}.yaml`, import.meta.url), 'utf8'),
  }),
);

describe.each(own)('$id', ({ id, text }) => {
  test('as JSON', async () => {
    const report = await reported(text, 'en');
    await expect(`${compactJson(traceDocument(report))}\n`).toMatchFileSnapshot(`./transcripts/${id}.json`);
  });
});

describe.each([{ id: 'duplicate-900', text: bundledText('duplicate-900') }, ...own])('$id', ({ id, text }) => {
  test.each(id === 'duplicate-900' ? LANGUAGES : (['en'] as const))('as text in %s', async (lang) => {
    const printed = renderText(await reported(text, lang), {
      columns: 80,
      color: 0,
      tables: id === 'processes-and-replicas' ? 'all' : 'changed',
      branch: 'all',
      offersTerms: id === 'duplicate-900',
      toCommand: (args: string) => `inbox-sim ${args}${lang === 'en' ? '' : ` --lang ${lang}`}`,
    });
    await expect(printed).toMatchFileSnapshot(`./transcripts/${id}.${lang}.txt`);
  });
});

test.each(LANGUAGES)('duplicate-900 has at most 60 lines, and ends with its only hint, in %s', async (lang) => {
  const printed = renderText(await reported(bundledText('duplicate-900'), lang), {
    columns: 80,
    color: 0,
    tables: 'changed',
    offersTerms: true,
    toCommand: (args: string) => `npx inbox-sim ${args}${lang === 'en' ? '' : ` --lang ${lang}`}`,
  });
  const lines = printed.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(60);
  expect(lines.filter((line) => isWider(line, 80))).toEqual([]);
  expect(lines.filter((line) => line.includes('inbox-sim explain'))).toEqual(lines.slice(-1));
  // A step opens a paragraph, unless its question does.
  expect(printed.match(/\n\n(?: {3}(?:Question|Вопрос): .*\n)?\d {2}/g)).toHaveLength(6);
});

/** All property names and their allowed constant values. */
function membersOf(schema: unknown): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties = {}, enum: values = [] } = schema as { properties?: object; enum?: unknown[] };
  return [...Object.keys(properties), ...values.map(String), ...Object.values(schema).flatMap(membersOf)];
}

function shownIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [String(value)];
  return Object.entries(value).flatMap(([key, member]) => [key, ...shownIn(member)]);
}

test('the schema covers everything in the traces, and the traces cover the whole schema', {
  tags: 'slow',
}, async () => {
  const shown = new Set<string>();
  const lesson = bundledText('commit-lost-in-network');
  const reports = [await reported(lesson, 'en', { programs: new Map([['history', fakeProgram()]]) })];
  const rare = smallWorld('  [{freeze: p}, {w: {produce: e1}}]', 'actors: {w: {producer: {acks: "0"}}}');
  const kafka = ['transactions', 'groups', 'logs'].map((id) =>
    readFileSync(new URL(`kafka/${id}.yaml`, import.meta.url), 'utf8'),
  );
  const duringRebalance = (kafka[1] ?? '').replace(/(?<=- C2: join\n)[\s\S]*/, '');
  const texts = [
    lesson,
    rare,
    ...kafka,
    duringRebalance,
    relayWith('retries: 1', '[{ run: relay, fault: { produce: lost-reply } }]'),
    handlerWith('consumer: { max.poll.records: 2 }'),
    bundledText('poison-record'),
    bundledText('two-relays-skip-locked'),
    bundledText('offset-before-commit'),
    bundledText('relay-sends-again'),
    bundledText('idempotency-key'),
    ...own.map(({ text }) => text),
  ];
  for (const text of texts) reports.push(await reported(text, 'en', { withPicture: true }));
  const engine = { server, description: null, warning: null, close: async () => {} };
  const experiments = await runVariants(loadFile(readScenario('commit-lost-in-network'), 'en'), engine, ['no-inbox']);
  for (const document of [...reports, ...experiments].map(traceDocument)) {
    validate(document);
    expect(validate.errors).toBeNull();
    for (const name of shownIn(document)) shown.add(name);
  }
  expect([...new Set(membersOf(traceSchema))].filter((name) => !shown.has(name))).toEqual([]);
});
