import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { UsageError } from '../../../../src/common/model/errors.ts';
import { ClusterUnavailable } from '../../../../src/servers/wire/kafka/forward/cluster-unavailable.ts';
import { KafkaWriteFailed } from '../../../../src/servers/wire/kafka/internal-client.ts';
import { verifyCommand } from '../../../../src/verify/api/subject.ts';
import { explainVerifyError } from '../../../../src/verify/api/verify-errors.ts';
import { confirmDataRisks } from '../../../../src/verify/commands/confirm-data-risks.ts';
import { VerifyProgress } from '../../../../src/verify/commands/verify-progress.ts';
import { UnknownSchedule } from '../../../../src/verify/model/result.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { made, ofFile } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const view = new ReportView(ofFile, 'en');
const records = '{"id":"e1","product":"tea","amount":2}\n';

const own = Object.getOwnPropertyDescriptors(process);
afterEach(() => {
  Object.defineProperties(process, { stdin: own.stdin, stdout: own.stdout, stderr: own.stderr });
  vi.useRealTimers();
  vi.unstubAllEnvs();
});

function replaceStream(name: 'stdin' | 'stdout' | 'stderr', isTTY: boolean) {
  const stream = Object.assign(new PassThrough({ encoding: 'utf8' }), { isTTY, columns: 80 });
  Object.defineProperty(process, name, { value: stream, configurable: true });
  return stream;
}

test.each([
  ['./a --send orders=e.jsonl --shard 5/4', 'Expected a shard index and count, such as 1/4'],
  ['./a --send orders=e.jsonl --shard 0/4', 'Expected a shard index and count, such as 1/4'],
  ['./a --send orders=e.jsonl --budget 30', 'Expected a duration'],
  ['./a --send orders=e.jsonl --workers 0', 'Expected a whole number from 1 to 64'],
  ['./a --send orders=e.jsonl --kafka nowhere', 'Expected HOST:PORT'],
  ['./a --send orders=e.jsonl --recovery-timeout soon', '--recovery-timeout needs a duration'],
  ['./a --send orders=e.jsonl --recovery-timeout soon', '--recovery-timeout needs a duration'],
  ['./a --send orders=e.jsonl --replay 1a --shard 1/2', 'cannot be used with'],
  ['./a --send orders=e.jsonl --out a.txt --reporter tap', 'cannot be used with'],
  ['./a --send orders=e.jsonl --format html --reporter tap', 'cannot share the standard output'],
  ['./a --send orders=e.jsonl --format html --out a --reporter tap:./a', 'the same file'],
  ['./a --send orders=e.jsonl --quick --failed', 'cannot be used with'],
  ['./a --send orders=e.jsonl --list --format html', 'cannot be used with'],
  ['./a --send orders=e.jsonl --out e.jsonl --force', 'e.jsonl'],
  ['./a', 'the service needs input; add --send TOPIC=FILE'],
  ['node a.js --send orders=e.jsonl', "in quotes: inbox-sim verify 'node a.js' --send orders=e.jsonl"],
])('rejects verify %s before starting anything', { tags: 'posix' }, (args, message) =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'e.jsonl'), records);
    const { code, out, err } = await cli(['verify', '--yes', ...args.split(' ')], { cwd });
    expect({ code, out, err }).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
  }),
);

test('a suggested command includes neither the password nor --yes', { tags: 'posix' }, () => {
  const flags = {
    budget: 1,
    format: 'text',
    yes: true,
    recoveryTimeout: '5s',
    postgres: 'postgres://me:secret@db/x',
    kafka: { host: 'k', port: 1 },
  } as const;
  expect(verifyCommand({ target: './a b', send: ['t=e.jsonl'], setup: ['sql'] }, flags, '3c')).toContain(
    "inbox-sim verify './a b' --setup sql --send t=e.jsonl --kafka k:1 --recovery-timeout 5s --replay 3c --postgres postgres://me@db/x",
  );
});

test('errors of the servers and of --replay are usage errors', () => {
  const errors = [
    new ClusterUnavailable('tls', 'k:1', 'closed'),
    new KafkaWriteFailed('orders', 'TOPIC_AUTHORIZATION_FAILED'),
    new UnknownSchedule('9z', [
      made(sketches['no-inbox']).result.schedule,
      { id: 'twice', kind: 'twice', workload: { way: 'twice' }, faults: [] },
    ]),
  ];
  expect(
    errors.map((error) => explainVerifyError(error, new ReportView({ ...ofFile, hasRealKafka: true }, 'en'))),
  ).toEqual(
    [
      'cannot use the Kafka cluster at k:1: it requires TLS; use a PLAINTEXT listener (closed)',
      'cannot produce the input to the topic orders: TOPIC_AUTHORIZATION_FAILED\nverify only uses topics that it creates, so this topic must not already exist in the cluster.',
      'this service has no schedule "9z"; available schedules:\n  kill\n    1a     the service is killed right after COMMIT (UPDATE stock)\n  twice\n    twice  each input is delivered twice',
    ].map((message) => new UsageError(message)),
  );
});

describe('a data risk', () => {
  const dangers = [
    { kind: 'env-file', path: join(process.cwd(), '.env') },
    { kind: 'listener', server: 'kafka', port: 9092 },
  ] as const;

  test('is reported and rejected when there is no terminal', async () => {
    const stderr = replaceStream('stderr', false);
    replaceStream('stdin', false);
    await expect(confirmDataRisks(dangers, view)).rejects.toThrow(/nothing was started; .* add --yes/);
    const text: string = stderr.read();
    expect(text.includes('With --isolate')).toBe(process.platform === 'linux');
    expect(text.split('\n').slice(0, 3)).toEqual([
      'The service could reach your real data:',
      '  .env may contain the addresses of real servers',
      '  a program is listening on port 9092, the default Kafka port',
    ]);
  });

  test.each([
    ['yes\n', true],
    ['Да\n', true],
    ['\n', false],
    ['no\n', false],
    ['', false],
  ])('gets the answer %j', async (typed, starts) => {
    vi.stubEnv('TERM', 'dumb');
    for (const name of ['stdout', 'stderr'] as const) replaceStream(name, true);
    replaceStream('stdin', true).end(typed);
    const end = await confirmDataRisks(dangers, view).catch((error: unknown) => error);
    expect(end).toEqual(starts ? undefined : new UsageError('nothing was started'));
  });
});

test.each([
  [true, 250, '[0 s] Schedules: 3 of 9 done; 1 to confirm; 2 recovering'],
  [false, 30_000, '[30 s] Schedules: 3 of 9 done; 1 to confirm; 2 recovering\n'],
])('progress explains the long wait once (on a terminal: %s)', (isTTY, milliseconds, line) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  vi.stubEnv('TERM', 'xterm');
  const stderr = replaceStream('stderr', isTTY);
  const progress = new VerifyProgress(view);
  for (const longestWait of [65_000, 64_000])
    progress.update({
      phase: 'schedules',
      done: 3,
      total: 9,
      differing: 1,
      waiting: 2,
      longestWait,
      longestWaiting: made(sketches['no-inbox']).result.schedule,
      unfinished: [...'abcdef'],
    });
  vi.advanceTimersByTime(milliseconds);
  const text: string = stderr.read();
  progress.end();
  expect([text.match(/--recovery-timeout\s10s/g)?.length, text.slice(-line.length)]).toEqual([1, line]);
});

test('progress names the last schedule, and does not suggest a recovery timeout that is already set', () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  const stderr = replaceStream('stderr', false);
  const service = { ...view.service, recoveryTimeout: 10_000 };
  const progress = new VerifyProgress(new ReportView({ ...view.subject, service }, 'en'));
  const counts = { done: 8, total: 9, differing: 1, waiting: 1, longestWait: 20_000 };
  const longestWaiting = made(sketches['poison-blocks']).result.schedule;
  progress.update({ phase: 'schedules', ...counts, unfinished: ['poison-1'], longestWaiting });
  vi.advanceTimersByTime(30_000);
  const text: string = stderr.read();
  progress.end();
  expect(text).toBe(`
Schedule poison-1 (in a backlog of inputs 1, 2, a malformed record precedes
input 2) differs from the baseline. Waiting up to 10 s for the service to
recover, in case a lease or retry backoff is pending.
[30 s] Schedules: 8 of 9 done; poison-1 recovering
`);
});

test('the status of the baseline does not come back after its summary', () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  const stderr = replaceStream('stderr', false);
  const progress = new VerifyProgress(view);
  progress.update({ phase: 'clean-run', input: 2, inputs: 2 });
  vi.advanceTimersByTime(30_000);
  progress.clear();
  vi.advanceTimersByTime(30_000);
  const text: string = stderr.read();
  progress.end();
  expect(text).toBe('[30 s] Baseline: waiting for late side effects\n');
});
