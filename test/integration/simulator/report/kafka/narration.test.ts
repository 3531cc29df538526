import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../../../src/common/model/text.ts';
import { generateQuestions } from '../../../../../src/course/quiz/question.ts';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { buildPicture } from '../../../../../src/simulator/report/picture/picture.ts';
import { renderText } from '../../../../../src/simulator/report/run-report/render.ts';
import { runCached } from '../../../../support/cached-run.ts';
import { loadValidScenario } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

async function reportOf(id: string) {
  const scenario = loadValidScenario(readFileSync(new URL(`${id}.yaml`, import.meta.url), 'utf8'));
  const runs = await runCached(scenario, null, server, { withPicture: true });
  return { scenario, runs, options: { target: `${id}.yaml`, variant: null, lang: 'en' } } as const;
}

describe.each(['transactions', 'groups', 'logs'])('%s', (id) => {
  test.each(LANGUAGES)('as text in %s', async (lang) => {
    const report = await reportOf(id);
    expect(report.runs.filter(({ verdict }) => verdict !== 'as-expected')).toEqual([]);
    const text = renderText(
      { ...report, options: { ...report.options, lang } },
      { columns: 80, color: 0, tables: 'changed', branch: 'all' },
    );
    await expect(text).toMatchFileSnapshot(`${id}.${lang}.txt`);
  });

  test('as the sentences of a picture', async () => {
    const report = await reportOf(id);
    const sentences = report.runs
      .flatMap((run) => (run.sessions ? buildPicture(report, run, run.sessions).moments : []))
      .flatMap(({ text, notes = [], message }) =>
        LANGUAGES.map((lang) =>
          [text, ...notes, ...(message ? [message.clientKnows, message.serverHas] : [])]
            .map((sentence) => sentence[lang])
            .join(' | '),
        ),
      );
    await expect(`${[...new Set(sentences)].join('\n')}\n`).toMatchFileSnapshot(`${id}.picture.txt`);
  });
});

test('a quiz asks what a consumer sees of a transaction, and how a fault affects it', async () => {
  const questions = generateQuestions((await reportOf('transactions')).runs);
  expect(
    questions.map((all) => all.map(({ step, kind, actor, right }) => `${step} ${kind} ${actor} ${right}`)),
  ).toEqual([
    ['7 fetched R 0', '8 fetched U 1'],
    ['11 fetched R 1', '12 fetched U 2'],
    ['7 client C1 nothing'],
    ['7 server C1 nothing'],
    [],
    [],
    ['10 client C1 nothing'],
  ]);
});
