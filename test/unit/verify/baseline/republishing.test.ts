import { expect, test } from 'vitest';
import { createBatch } from '../../../../src/servers/kafka/protocol/record-text.ts';
import { findRepublishingRounds } from '../../../../src/verify/baseline/republishing.ts';
import type { TimelineEvent, UntimedEvent } from '../../../../src/verify/model/timeline.ts';
import { table } from '../compare/states.ts';

type Row = (string | null)[];

const input: UntimedEvent = { kind: 'input', index: 0, isRepeat: false };
const time = (second: number) => `2026-10-03 09:00:0${second}+00`;

function send(id: string): UntimedEvent {
  const batch = createBatch({ key: null, value: JSON.stringify({ id }), headers: [] }, 0);
  return {
    kind: 'broker',
    event: { kind: 'batch-appended', at: 0, clientId: 'shop', topic: 'feed', partition: 0, batch },
  };
}

/** Each step is an input, the id of an event to send, or the next version of one row. */
function countRounds(first: Row, ...steps: (UntimedEvent | string | Row)[]): number {
  let row = first;
  const events = [input, ...steps].map((step): UntimedEvent => {
    if (typeof step === 'string') return send(step);
    if (!Array.isArray(step)) return step;
    const before = row;
    row = step;
    return { kind: 'commit', rows: [{ table: 'progress', kind: 'update', before, after: step }] };
  });
  const timeline = events.map((event, at) => ({ ...event, at }) as TimelineEvent);
  return findRepublishingRounds(timeline, [table('progress: id key, one, other', first, ['second', '', ''])]).length;
}

const cursor = (position: string, second = 0): Row => ['feed', position, time(second)];
const mark = (id: string, second: number | null, attempts = '0'): Row => [id, second ? time(second) : null, attempts];

test.each<[string, number, Row, ...(UntimedEvent | string | Row)[]]>([
  ['a cursor that is stored again', 2, cursor('0'), 'e1', cursor('7', 1), 'e1', cursor('7', 2), 'e1', cursor('7', 3)],
  ['a cursor that is reset', 1, cursor('0'), 'e1', cursor('7'), cursor('0'), 'e1', cursor('7')],
  ['a mark that is set again', 2, mark('e1', null), 'e1', mark('e1', 1), 'e1', mark('e1', 2), 'e1', mark('e1', 3)],
  ['only those after the last input', 0, cursor('0'), 'e1', cursor('7'), 'e1', cursor('7'), input],
  ['a cursor that is stored without a send', 0, cursor('0'), 'e1', cursor('7'), cursor('7'), cursor('7')],
  ['a snapshot that stores nothing', 0, cursor('0'), 'e1', 'e1', 'e1'],
  ['a snapshot that notes its time', 0, mark('job', null), 'e1', mark('job', 1), 'e1', mark('job', 2)],
  [
    'a snapshot that takes a lock',
    0,
    cursor('idle'),
    'e1',
    ...[1, 2].flatMap(() => [cursor('busy'), 'e1', cursor('idle')]),
  ],
  ['a retry that is counted', 0, mark('e1', null), 'e1', mark('e1', 1, '1'), 'e1', mark('e1', 2, '2')],
])('rounds of %s: %d', (_, count, first, ...steps) => {
  expect(countRounds(first, ...steps)).toBe(count);
});
