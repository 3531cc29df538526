import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { FaultKind } from '../../../../src/common/model/fault.ts';
import { type BreakChallenge, runWithoutMoves, scoreMoves } from '../../../../src/course/challenge/moves.ts';
import { withEdit } from '../../../../src/explore/stepping/edited-run.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { root } from '../../../support/pages.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

const pathOf = (id: string) => join(root, `scenarios/challenges/${id}.yaml`);
const move = '- { step: 4, operation: commit-offset, fault: crash-before }';

type RejectedChange = [id: string, from: string, to: string, code: number, message: string];

const slowRows: RejectedChange[] = [
  [
    'twice-without-a-crash',
    '    moves:\n',
    '    moves:\n      - { step: 3, operation: commit-offset, fault: error }\n',
    1,
    'in fewer moves',
  ],
  [
    'work-and-bookmark',
    '      commit offset\n      COMMIT',
    '      COMMIT\n      commit offset',
    1,
    'won without any changes',
  ],
];

withSlowRows(test, { only: slowRows }).each<RejectedChange>([
  ['make-boris-pay-twice', move, move.replace('4', '3'), 1, "The author's solution does not win."],
  [
    'make-boris-pay-twice',
    move,
    `${move.replace('before', 'after').replace('4', '3').replace('commit-offset', 'fetch')}\n      ${move}`,
    1,
    "The author's solution does not win.",
  ],
  ...slowRows,
  ['make-boris-pay-twice', 'count(*) > 1', 'count(*) > 0', 1, 'The challenge is won without any changes.'],
  ['work-and-bookmark', '        if row', '        if no row', 1, "The author's solution does not win."],
  ['work-and-bookmark', '        end\n', '', 2, 'in line 3 of the code: "if row" needs a matching "end"'],
  [
    'work-and-bookmark',
    '    schema:\n      billing:',
    '    schema:\n      biling:',
    2,
    '"biling" has no code or schema',
  ],
  ['make-boris-pay-twice', '  break: boris-pays-once\n', '', 2, 'needs "schema" or "code"'],
  ['make-boris-pay-twice', 'break: boris-pays-once', 'break: boris-pays', 2, 'boris-pays-once'],
  ['make-boris-pay-twice', 'step: 4', 'step: 1', 2, 'step 1 takes no fault in a challenge'],
  [
    'make-boris-pay-twice',
    '\nsteps:',
    '\nactors: { A: { database: billing } }\nsteps:\n  - A: SELECT 1',
    2,
    'an actor would continue after an error',
  ],
])(
  'the test command rejects %s with %j as %j',
  (id, from, to, code, message) =>
    inFolder(async (cwd) => {
      const text = readFileSync(pathOf(id), 'utf8');
      expect(text).toContain(from);
      writeFileSync(join(cwd, 'a.yaml'), text.replace(from, to));
      const ended = await cli(['test', 'a.yaml', '--no-snapshots'], { cwd });
      expect([ended.code, (ended.out + ended.err).replace(/\s+/g, ' ')]).toEqual([
        code,
        expect.stringContaining(message),
      ]);
    }),
  60_000,
);

test.each<[FaultKind, number, boolean]>([
  ['lost-reply', 4, true],
  ['lost-request', 4, false],
  ['lost-reply', 3, false],
  ['crash-after', 4, false],
])('a win requires reaching the goal using only the allowed faults: %s at step %i', async (fault, step, isWon) => {
  const server = openServer();
  onTestFinished(() => server.close());
  const loaded = loadFile(readScenario(pathOf('twice-without-a-crash')), 'en');
  const start = await runWithoutMoves(loaded, server);
  const edited = await withEdit(
    start,
    { kind: 'fault', at: { step, actor: 'billing', operation: 'commit', nth: 1 }, fault },
    server,
  );
  expect(scoreMoves(edited, loaded.scenario.challenge as BreakChallenge)).toEqual({ isWon, moves: 1 });
});
