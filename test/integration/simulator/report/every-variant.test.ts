import { afterAll, expect, test } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';
import { LANGUAGES, type Language } from '../../../../src/common/model/text.ts';
import { catalog } from '../../../../src/simulator/catalog/catalog.ts';
import { extractPictures } from '../../../../src/simulator/json-trace/pictures.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import { renderText } from '../../../../src/simulator/report/run-report/render.ts';
import { runVariants } from '../../../../src/simulator/run/run-variants.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const pairs = catalog()
  .filter(({ challenge }) => !challenge)
  .flatMap(({ id, variants }) => variants.map((variant) => ({ id, variant })));

/** Expectations, places in the YAML, failed tests, and advice that quotes the scenario language. */
const authorTexts: Record<Language, RegExp> = {
  en: /\bexpected\b.*\bfound\b|(?:^|, )line \d+:|did not end as|not as expected|inconclusive|no expectations|Add steps|^ *warning |; (?:put|use|write|raise|restart it|thaw it) /im,
  ru: /ожидал\S* .*(?:получ|найден)|(?:^|, )строка \d+:|не так, как|не как ожидал|неопредел|нет ожиданий|Добавьте шаги|^ *предупреждение |; (?:поставьте|используйте|напишите|увеличьте|сначала) /im,
};

/** Returns what the terminal and the page say, in each language. */
async function render({ id, variant }: (typeof pairs)[number]): Promise<Record<Language, string>> {
  const engine = { server, description: null, warning: null, close: async () => {} };
  const [report] = await runVariants(loadFile(readScenario(id), 'en'), engine, [variant]);
  const renderIn = (lang: Language) => {
    const textOptions = { columns: 1000, color: 0, tables: 'changed', branch: 'all' } as const;
    const pageTexts: string[] = [];
    const pictures = extractPictures(traceDocument(report!)).map((picture) => ({ ...picture, terms: [] }));
    JSON.stringify(pictures, (key, value) => (key === lang ? void pageTexts.push(value) : value));
    const text = renderText({ ...report!, options: { ...report!.options, lang } }, textOptions);
    return [...text.split('\n').map((line) => line.trim()), ...pageTexts].join('\n');
  };
  return { en: renderIn('en'), ru: renderIn('ru') };
}

async function findAuthorTexts(selected: typeof pairs): Promise<string[]> {
  const found: string[] = [];
  for (const pair of selected) {
    const texts = await render(pair);
    for (const lang of LANGUAGES)
      for (const line of new Set(texts[lang].split('\n')))
        if (authorTexts[lang].test(line)) found.push(`${pair.id} ${pair.variant}: ${line}`);
  }
  return found;
}

test("a sample of the lessons' variants shows no text for the author", async () => {
  const random = seededRandom(167);
  const reported = ['no-inbox', 'offset-first', 'split-inbox-first'].map((variant) => ({
    id: 'commit-lost-in-network',
    variant,
  }));
  const drawn = Array.from({ length: 8 }, () => pairs[random(pairs.length)]!);
  expect(
    await findAuthorTexts([...reported, { id: 'reserved-twice', variant: 'select-then-insert' }, ...drawn]),
  ).toEqual([]);
});

test('no variant of any lesson shows a text for the author', { tags: 'slow', timeout: 900_000 }, async () => {
  expect(await findAuthorTexts(pairs)).toEqual([]);
});
