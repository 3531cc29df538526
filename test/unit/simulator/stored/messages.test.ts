import { describe, expect, test } from 'vitest';
import { INVARIANTS } from '../../../../src/common/model/names.ts';
import { customEvidence } from '../../../../src/simulator/invariants/custom-invariant.ts';
import { dataEvidence } from '../../../../src/simulator/invariants/data/registry.ts';
import { matchEvidence } from '../../../../src/simulator/invariants/matches-built-in.ts';
import { invariantTexts } from '../../../../src/simulator/invariants/registry.ts';
import { programs } from '../../../../src/simulator/programs/registry.ts';
import { storedLimits } from '../../../../src/simulator/stored/limits.ts';
import { stopText } from '../../../../src/simulator/stored/problems/stop.ts';
import { backgroundText } from '../../../../src/simulator/stored/words/background.ts';
import { storedWords } from '../../../../src/simulator/stored/words/en.ts';
import { serverHas } from '../../../../src/simulator/stored/words/reply.ts';
import { storedSummaries } from '../../../../src/simulator/stored/words/summaries.ts';
import { traceEn } from '../../../../src/simulator/stored/words/trace-en.ts';
import { traceRu } from '../../../../src/simulator/stored/words/trace-ru.ts';
import { WorldState } from '../../../../src/simulator/trace/world-state.ts';

test('every variant of a program has a sentence in snapshots', () => {
  const missing = programs.flatMap(({ name: program, variants }) =>
    variants
      .filter(({ name }) => storedSummaries[program]?.[name] === undefined)
      .map(({ name }) => `src/simulator/stored/words/summaries.ts has no sentence about ${program} ${name}; add one`),
  );
  expect(missing).toEqual([]);
});

/** Messages and numbers from release v0.1.0 that no scenario in `test/compat` covers. */
describe('stored output for longer runs and other limits', () => {
  test('is truncated at the same position', () => {
    expect(storedLimits).toEqual({
      rows: 1000,
      records: 1000,
      units: 1000,
      partitions: 1024,
      positions: 1024,
      evidence: 10,
      differences: 40,
      alike: 3,
      comparedPairs: 1_000_000,
      unmet: 10,
      unmetChars: 60,
      statementColumns: 80,
      valueChars: Infinity,
      passageChars: Infinity,
    });
  });

  const { step } = storedWords;
  test.each([
    [storedWords.rowsAbove(3), '... 3 more above'],
    [storedWords.furtherPartitions(3), '... 3 more partitions'],
    [storedWords.furtherUnits(3, 'applied 2, unknown 1'), '... 3 more records: applied 2, unknown 1'],
    [storedWords.furtherOperations(3), '... 3 more operations'],
    [step.skipped['no-value']('a.id'), 'not taken: a.id has no value here'],
    [step.skipped['no-column']('id'), 'not judged: the answer has no column id'],
    [
      step.skipped['no-column']('id', { what: 'rows', count: 1, columns: [] }),
      'not judged: the answer has no column id; it has none',
    ],
    [
      backgroundText(
        { kind: 'member-removed', group: 'g', memberId: 'A-1', process: 'A', why: 'sync-timeout' },
        new WorldState(),
      ),
      'A is out of group g: it did not fetch its assignment in time',
    ],
    [serverHas('rollback'), 'rolled back'],
    [serverHas('fetch'), 'answered'],
    [serverHas('poll'), 'answered'],
    [serverHas('read-changes'), 'answered'],
    [serverHas('mark'), 'done'],
    [serverHas('confirm'), 'the position'],
  ])('says %j', (text, stored) => {
    expect(text).toBe(stored);
  });

  test.each([
    [
      'statement-time',
      5000,
      'a statement took longer than 5s (--statement-timeout allows more)',
      'запрос выполнялся дольше 5s (--statement-timeout поднимает предел)',
    ],
    [
      'scenario-time',
      30_000,
      'PostgreSQL has worked longer than 30s for this scenario (--scenario-timeout allows more)',
      'PostgreSQL работал над этим сценарием дольше 30s (--scenario-timeout поднимает предел)',
    ],
    [
      'memory',
      1536 * 1024 * 1024,
      'the program took more than 1536 MiB of memory (--memory-limit allows more)',
      'программа заняла больше 1536 MiB памяти (--memory-limit поднимает предел)',
    ],
    [
      'broken',
      null,
      'PostgreSQL has stopped answering: a statement has ended its session or broken the engine',
      'PostgreSQL перестал отвечать: запрос завершил свою сессию или вывел СУБД из строя',
    ],
    ['server-gone', null, 'the connection to the server was lost', 'соединение с сервером потеряно'],
  ] as const)('gives the reason for a run stopped by %s', (why, limit, english, russian) => {
    expect([stopText({ why, limit }, traceEn), stopText({ why, limit }, traceRu)]).toEqual([english, russian]);
  });
});

test('every evidence code belongs to one invariant, and has a stored sentence', () => {
  const codes = [
    ...INVARIANTS.map((name) => invariantTexts(name).evidence),
    dataEvidence,
    matchEvidence,
    customEvidence,
  ].flatMap(Object.keys);
  expect(codes.sort()).toEqual(Object.keys(traceEn.evidence).sort());
});
