import { fileURLToPath } from 'node:url';
import { Ajv } from 'ajv';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../src/common/model/text.ts';
import type { Run } from '../../../src/simulator/engine/run.ts';
import { overallVerdict } from '../../../src/simulator/engine/run.ts';
import { traceSchema } from '../../../src/simulator/json-trace/document-schema.ts';
import { traceDocument } from '../../../src/simulator/report/json-trace.ts';
import { renderText } from '../../../src/simulator/report/run-report/render.ts';
import { renderSnapshot } from '../../../src/simulator/stored/snapshot/snapshot.ts';
import { bundledChallengeIds } from '../../support/bundled.ts';
import { runCached } from '../../support/cached-run.ts';
import { isWider } from '../../support/line-width.ts';
import { expectPicturesToFit } from '../../support/picture.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';
import { casesIn } from '../../support/suite.ts';

const validate = new Ajv({ allErrors: true, strict: false }).compile(traceSchema);

const server = openServer();
afterAll(() => server.close());

const cases = casesIn(new URL('../../../scenarios/', import.meta.url));

describe.each(cases)('$name', (suiteCase) => {
  const { name, scenario, variant } = suiteCase;
  const text = { color: 0, tables: 'changed', branch: 'all' } as const;
  let runs: readonly Run[];
  beforeAll(async () => {
    runs = await runCached(scenario, variant, server, { withPicture: true });
  });

  test('ends as expected and matches its snapshot', async () => {
    expect(overallVerdict(runs)).toBe('as-expected');
    const snapshot = new URL(`../../../scenarios/__snapshots__/${name}.txt`, import.meta.url);
    await expect(renderSnapshot(suiteCase, runs)).toMatchFileSnapshot(fileURLToPath(snapshot));
    // The `end` of a scenario describes its default variant.
    if (variant === null) expect(runs.map(expectedParts)).toEqual(runs.map(partsThatAreLeft));
  });

  test('gets no warning', () => {
    expect(runs.flatMap(({ warnings }) => warnings)).toEqual([]);
  });

  test('has a schema-valid trace whose pictures reproduce the final state', () => {
    const document = traceDocument({ scenario, runs, options: { target: name, variant, lang: 'en' } });
    expectPicturesToFit(document);
    validate(document);
    expect(validate.errors).toBeNull();
  });

  test("shows the author's narration only for the variant that it describes", () => {
    const report = { scenario, runs, options: { target: name, variant, lang: 'en' } } as const;
    const steps = scenario.branches.flatMap((branch) => branch.steps);
    const narration = [scenario.intro, scenario.teaches, ...steps.flatMap(({ say, ask }) => [say, ask])];
    const sentences = narration.flatMap((sentence) => (sentence ? sentence.en.replace(/\s+/g, ' ') : []));
    const terminal = renderText(report, { ...text, columns: 80 }).replace(/\s+/g, ' ');
    const { picture, branches } = traceDocument(report);
    const page = JSON.stringify([picture, ...branches.map((branch) => branch.picture)]);
    const shown = sentences.filter(
      (sentence) => terminal.includes(sentence) || page.includes(JSON.stringify(sentence)),
    );
    expect(shown).toEqual(variant === null ? sentences : []);
  });

  const widths = [
    [20, 40],
    [80, 80],
    [120, 120],
  ] as const;
  const defaultWidths = variant === null ? [80] : [];
  const quickWidths = name === 'duplicate-900' ? [20, 80, 120] : defaultWidths;

  withSlowRows(test, { except: quickWidths }).each(widths)(
    'on a terminal of %i columns, no line is wider than %i',
    (columns, widest) => {
      for (const lang of LANGUAGES) {
        const report = { scenario, runs, options: { target: name, variant, lang } };
        const lines = renderText(report, {
          ...text,
          columns,
          tables: columns === 120 && variant === null ? 'all' : 'changed',
        }).split('\n');
        // A command stays in one line, so that it can be copied.
        expect(lines.filter((line) => isWider(line, widest) && !line.startsWith('   inbox-sim '))).toEqual([]);
      }
    },
  );

  if (variant === null) {
    test.each(LANGUAGES)('is short by default, answers its questions and suggests what to try, in %s', (lang) => {
      const printed = renderText(
        { scenario, runs, options: { target: name, variant, lang } },
        { color: 0, tables: 'changed', columns: 80, omitsListings: true },
      );
      expect(printed.trimEnd().split('\n').length).toBeLessThanOrEqual(150);
      const shown = scenario.branches.filter(({ isAlwaysShown }, index) => index === 0 || isAlwaysShown);
      expect(printed.match(/^ {3}(Answer|Ответ): /gm)?.length).toBe(
        new Set(shown.flatMap(({ steps }) => steps.flatMap(({ ask, line }) => (ask ? line : [])))).size,
      );
      const suggested = [...printed.matchAll(/^ {3}inbox-sim (?:run|compare) (\S+)/gm)].map(([, id]) => id);
      expect(suggested).not.toEqual([]);
      const known = [...cases.map((suiteCase) => suiteCase.name), ...bundledChallengeIds()];
      expect(suggested.filter((id) => !known.includes(id ?? ''))).toEqual([]);
    });
  }

  test('prints the same text with color enabled', { tags: name === 'duplicate-900' ? [] : 'slow' }, () => {
    const report = { scenario, runs, options: { target: name, variant, lang: 'en' } } as const;
    const coloured = renderText(report, { ...text, columns: 80, color: 1 });
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences are what is taken away.
    expect(coloured.replace(/\u001b\[\d+m/g, '')).toBe(renderText(report, { ...text, columns: 80 }));
  });
});

/** The stores that `end` lists, in the order of {@link partsThatAreLeft}. */
function expectedParts({ branch: { end } }: Run) {
  return {
    tables: end.tables.map(({ database, table }) => `${database}.${table}`).sort(),
    log: end.log.map(({ topic, partition }) => `${topic}-${partition}`).sort(),
    offsets: end.offsets
      .flatMap(({ group, topic, partition, value }) => (value === null ? [] : [`${group} ${topic}-${partition}`]))
      .sort(),
    ledger: end.ledger !== null,
    violates: end.violates !== null,
  };
}

/** The stores that exist after the run; `end` must list them all. */
function partsThatAreLeft({ world, branch: { end } }: Run): ReturnType<typeof expectedParts> {
  return {
    tables: [...world.databases]
      .flatMap(([name, tables]) => [...tables.keys()].map((table) => `${name}.${table}`))
      .sort(),
    log: [...world.partitions.values()]
      .flat()
      .map(({ topic, partition }) => `${topic}-${partition}`)
      .sort(),
    offsets: [...world.groups.values()]
      .flatMap(({ name, topic }) =>
        (world.partitions.get(topic) ?? []).flatMap(({ partition }) =>
          world.committed(name, topic, partition) === null ? [] : [`${name} ${topic}-${partition}`],
        ),
      )
      .sort(),
    ledger: world.ledger.length > 0 || end.ledger !== null,
    violates: true,
  };
}
