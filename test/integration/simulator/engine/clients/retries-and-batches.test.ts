// Processes do what the recordings `acks-0-lost`, `retries-*` and `batch-*` show for the Java client.

import { Ajv } from 'ajv';
import { afterAll, expect, test } from 'vitest';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { traceSchema } from '../../../../../src/simulator/json-trace/document-schema.ts';
import { traceDocument } from '../../../../../src/simulator/report/json-trace.ts';
import { classifyLegs } from '../../../../../src/simulator/report/timeline/legs.ts';
import { handlerWith, relayWith } from '../../../../support/client-scenarios.ts';
import { expectPicturesToFit } from '../../../../support/picture.ts';
import { loadValidScenario, operationLines, play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const faulted = (fault: string) => `[{ run: relay, fault: { produce: ${fault} } }]`;
const sends = ({ trace }: Run) => operationLines(trace).filter((line) => line.startsWith('produce'));

test.each([
  ['retries: 1', 'lost-request', 1, 'produce waiting/nothing', 'produce ok/done late'],
  ['retries: 1', 'lost-reply', 1, 'produce waiting/done', 'produce ok/done late'],
  ['retries: 1, enable.idempotence: false', 'lost-reply', 2, 'produce waiting/done', 'produce ok/done late'],
  ['retries: 1', '{ kind: lost-reply, retries: fail }', 1, 'produce no-reply/done REQUEST_TIMED_OUT'],
  ['retries: 0', 'lost-request', 0, 'produce no-reply/nothing REQUEST_TIMED_OUT'],
  ['', 'lost-request', 1, 'produce waiting/nothing', 'produce ok/done late'],
  ['acks: 0', 'lost-request', 0, 'produce ok/nothing'],
  ['acks: 0', 'lost-reply', 1, 'produce ok/done'],
  ['acks: 0', '{ delay: later }', 1, 'produce ok/pending', 'produce ok/done late'],
])('{ %s } and %s store %i records', async (producer, fault, records, ...lines) => {
  const run = await play(server, relayWith(producer, faulted(fault)));
  expect({ lines: sends(run), records: run.world.partition('orders', 0).end }).toEqual({ lines, records });
});

test('a retry takes no time, and is no occurrence', async () => {
  const faults = '{ produce: [lost-reply, { kind: lost-reply, occurrence: 2 }] }';
  const { trace } = await play(server, relayWith('retries: 5', `[{ run: relay, fault: ${faults} }]`));
  expect(trace.filter(({ kind }) => kind === 'fault-unfired' || kind === 'clock-advanced')).toMatchObject([
    { occurrence: 2 },
  ]);
});

const member = 'subscribe: true, consumer: { max.poll.records: 3, max.poll.interval.ms: 14s }';
const autoCommit = 'consumer: { max.poll.records: 2, enable.auto.commit: true, auto.commit.interval.ms: 3s }';
const run = '{ run: mailer }';
const wait = '{ advance: 5s }';

test.each([
  ['each run handles one record', autoCommit, '', [run], 1, null],
  ['no auto-commit before the next poll', autoCommit, '', [run, wait], 1, null],
  ['the next poll commits the whole batch', autoCommit, '', [run, run, wait], 2, 2],
  ['closing commits the whole batch', autoCommit, '', [run, '{ restart: mailer }'], 1, 2],
  ['a crash commits nothing', autoCommit, '', [run, wait, '{ crash: mailer }'], 1, null],
  ['a slow batch exceeds the poll interval', member, 'commit offset', [wait, run, wait, run, wait, wait, run], 3, 2],
  [
    'after an error, the batch starts again at that record',
    member,
    'commit offset',
    [wait, run, '{ run: mailer, fault: { sql: lost-request } }', run],
    2,
    2,
  ],
])('%s', async (_, keys, lastLine, steps, rows, committed) => {
  const { world } = await play(server, handlerWith(keys, lastLine, `[${steps.join(', ')}]`));
  expect({ rows: world.table('shop', 'emails').size, committed: world.committed('g', 'orders', 0) }).toEqual({
    rows,
    committed,
  });
});

test.each([
  [relayWith('retries: 1', faulted('lost-reply')), 'produce', ['arrives lost', 'arrives arrives']],
  [relayWith('retries: 1', faulted('lost-request')), 'produce', ['lost null', 'arrives arrives']],
  [relayWith('acks: 0', faulted('lost-request')), 'produce', ['lost null']],
  [relayWith('acks: 0', faulted('{ delay: later }')), 'produce', ['delayed null', 'arrives null']],
  [handlerWith(autoCommit, '', `[${run}, ${run}]`), 'fetch', ['arrives arrives', 'null null']],
])('the diagram draws each request and reply: %#', async (text, operation, legs) => {
  const runs = [await play(server, text, { withPicture: true })];
  const scenario = { ...loadValidScenario(text), branches: runs.map(({ branch }) => branch) };
  const document = traceDocument({ scenario, runs, options: { target: 'x', variant: null, lang: 'en' } });
  expectPicturesToFit(document);
  const validate = new Ajv({ strict: false }).compile(traceSchema);
  expect(validate(document) || validate.errors).toBe(true);
  const messages = (document.picture?.moments ?? []).flatMap(({ message }) =>
    message?.operation === operation ? message : [],
  );
  const drawn = messages.map((message, index) => classifyLegs(message, message.late ? messages[index - 1] : undefined));
  expect(drawn.map(({ request, reply }) => `${request} ${reply}`)).toEqual(legs);
});
