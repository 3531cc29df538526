import { describe, expect, test } from 'vitest';
import { compareSnapshot, type SnapshotFile } from '../../../../src/simulator/suite/snapshot.ts';

/** A snapshot file that holds `text`. Writing to it fails with `reason`. */
function place(found: ReturnType<SnapshotFile['read']>, reason: string | null = null) {
  const written: string[] = [];
  const write = async (text: string) => {
    if (reason === null) written.push(text);
    return reason;
  };
  return { name: 's.txt', read: () => found, write, written };
}

const marks = 'one\n<<<<<<< HEAD\ntwo\n=======\nthree\n>>>>>>> other\n';

describe('a snapshot', () => {
  const stored = { text: 'old\n' };
  test.each([
    ['missing, in CI', null, 'compare', true, { kind: 'missing' }, []],
    ['missing, elsewhere', null, 'add', true, { kind: 'written' }, ['new\n']],
    ['missing, with -u', null, 'update', true, { kind: 'written' }, ['new\n']],
    ['missing, for a run that is not as expected', null, 'add', false, { kind: 'none' }, []],
    ['missing, for such a run with -u', null, 'update', false, { kind: 'none' }, []],
    ['equal', { text: 'new\n' }, 'compare', true, { kind: 'matched' }, []],
    ['equal, for a run that is not as expected', { text: 'new\n' }, 'add', false, { kind: 'matched' }, []],
    ['different, in CI', stored, 'compare', true, { kind: 'differs', stored: 'old\n' }, []],
    ['different, outside CI', stored, 'add', true, { kind: 'differs', stored: 'old\n' }, []],
    ['different, with -u', stored, 'update', true, { kind: 'updated' }, ['new\n']],
    ['different, with -u, not as expected', stored, 'update', false, { kind: 'differs', stored: 'old\n' }, []],
    ['with merge conflict markers', { text: marks }, 'add', true, { kind: 'conflict', line: 2 }, []],
    ['with merge conflict markers and -u', { text: marks }, 'update', true, { kind: 'updated' }, ['new\n']],
    [
      'with a line that only begins like a marker',
      { text: '<<<<<<<\n' },
      'add',
      true,
      { kind: 'differs', stored: '<<<<<<<\n' },
      [],
    ],
    ['unreadable', { reason: 'no' }, 'update', true, { kind: 'unreadable', reason: 'no' }, []],
  ] as const)('%s', async (_, found, policy, isAsExpected, fate, written) => {
    const at = place(found);
    expect(await compareSnapshot('new\n', at, policy, isAsExpected)).toEqual(fate);
    expect(at.written).toEqual(written);
  });

  test.each([null, stored])('in a place that cannot be written', async (found) => {
    expect(await compareSnapshot('new\n', place(found, 'no room'), 'update', true)).toEqual({
      kind: 'unwritable',
      reason: 'no room',
    });
  });
});
