import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { explainWordings } from '../../../../src/explain/terms.ts';
import { conditionNames } from '../../../../src/simulator/report/narration/sql.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { scenarioAround } from '../../../support/example.ts';

describe('explain', () => {
  test('a code, with examples', async () => {
    const { code, out, err } = await cli(['explain', 'unused-label']);
    expect([code, err]).toEqual([0, '']);
    expect(out).toContain('unused-label · warning about a scenario\n');
    expect(out).toContain('\nWrong:\n    steps:\n');
  });

  test('a term of several words, in either language', async () => {
    const english = await cli(['explain', 'committed', 'offset']);
    const russian = await cli(['explain', 'Закоммиченный offset', '--lang', 'ru']);
    expect(english.out).toMatch(/^committed offset · term\n/);
    expect(russian.out).toMatch(/^закоммиченный offset \(committed-offset\) · термин\n/);
  });

  test('a term with the lessons that mention it', async () => {
    const { out } = await cli(['explain', 'poison']);
    expect(out).toMatch(/^poison record · term\n/);
    expect(out).toContain('\npoison · kind of verify schedule\n');
    expect(out).toContain('\nWatch it: inbox-sim run poison-record\n');
    expect(out).toContain('\n\nIt also comes up in these lessons:\n  dead-letter-topic · ');
  });

  test('a term is shown before a key of the same name, and a colon selects the key', async () => {
    const [term, key] = await Promise.all([cli(['explain', 'group']), cli(['explain', 'group:'])]);
    expect(term.out).toMatch(/^consumer group · term\n/);
    expect(term.out).toContain('explain group:\n');
    expect(term.out).not.toContain('Where to write it');
    expect(key.out).toMatch(/^group · scenario key\n/);
  });

  test('words that appear only in lessons', async () => {
    expect(await cli(['explain', 'ноутбуком', '--lang', 'ru'])).toEqual({
      code: 0,
      signal: null,
      err: '',
      out: 'Термина «ноутбуком» нет, но это встречается в уроках:\n  optimistic-ui · Телефон показывает заказ до ответа сервера\n',
    });
  });

  test.each([
    ['40001', 'serialization_failure (40001) · PostgreSQL error code'],
    ['error 40p01', 'deadlock_detected (40P01) · PostgreSQL error code'],
    ['unique_violation', 'unique_violation (23505) · PostgreSQL error code'],
    ['22012', '22012 · PostgreSQL error code\n\nA code of class 22, data exception'],
    ['serializable', 'SERIALIZABLE · term'],
    ['REPEATABLE READ', 'REPEATABLE READ · term'],
    ['read uncommitted', 'READ COMMITTED · term'],
    ['read_committed', 'read_committed · term'],
    ['savepoint', 'savepoint · term'],
  ])('the PostgreSQL term %s', async (typed, start) => {
    expect((await cli(['explain', ...typed.split(' ')])).out.slice(0, start.length)).toBe(start);
  });

  test('every SQLSTATE that a report names has its own explanation', () => {
    expect(Object.keys(explainWordings.en.sqlStates.codes).sort()).toEqual(Object.keys(conditionNames).sort());
  });

  test('a Russian term is answered in Russian, unless a language was chosen', async () => {
    const ends = [
      await cli(['explain', 'дубль']),
      await cli(['explain', 'дубль', '--lang', 'en']),
      await cli(['explain', 'дубль'], { env: { INBOX_SIM_LANG: 'en' } }),
    ];
    expect(ends.map(({ out }) => /· (.*)/.exec(out)?.[1])).toEqual(['термин', 'term', 'term']);
  });

  test('without an argument, lists every term', async () => {
    const { code, out } = await cli(['explain']);
    expect(code).toBe(0);
    expect(out).toContain('  one-row-per-event, marker-with-row, no-lost-event, no-phantom-event,\n');
  });

  test('a typo exits with 2 and suggests the nearest names', async () => {
    const { code, out, err } = await cli(['explain', 'uknown-key']);
    expect([code, out]).toEqual([2, '']);
    expect(err).toBe('inbox-sim: unknown term "uknown-key"; did you mean unknown-key?\n');
  });
});

test('warnings go to stderr in the chosen language, and do not stop the command', async () => {
  await inFolder(async (folder) => {
    const path = join(folder, 'x.yaml');
    writeFileSync(path, scenarioAround('steps:\n  - crash: history\n  - run: history'));
    const { code, out, err } = await cli(['show', path, '--lang', 'ru']);
    expect(code).toBe(0);
    expect(out).toContain('An example');
    expect(
      err,
    ).toBe(`${path}:11:5 предупреждение dead-actor: history не работает со строки 10, и этот шаг не будет выполнен; поставьте перед ним "restart: history"
 11 |   - run: history
    |     ^^^

Подробнее, с примерами: inbox-sim explain dead-actor

`);
  });
});

test('errors are in the language of INBOX_SIM_LANG', async () => {
  await inFolder(async (folder) => {
    writeFileSync(join(folder, 'x.yaml'), scenarioAround('steps:\n  - ruun: history'));
    const env = { PATH: process.env.PATH, INBOX_SIM_LANG: 'ru' };
    const { code, err } = await cli(['show', './x.yaml'], { cwd: folder, env });
    expect(code).toBe(2);
    expect(err).toContain(
      'inbox-sim: ./x.yaml не прошёл проверку (ошибок: 1):\n\n./x.yaml:10:5 ошибка unknown-key: «ruun»',
    );
  });
});
