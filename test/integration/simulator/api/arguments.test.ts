import '../../../support/built.ts';
import { exploreScenario, runScenario, ScenarioError, validateScenario, verifyService } from 'inbox-sim';
import { expect, test } from 'vitest';
import { SEARCH_FAULTS } from '../../../../src/common/model/fault.ts';

const errorOf = (call: Promise<unknown>) => call.then(() => 'no error', String);
const sources = 'TypeError: scenario must be a path, a lesson id, a file: URL or { yaml }, but it is';
const servers = 'postgres must be "local" or a string such as "postgres://user:password@host/database"';

test.each([
  [undefined, `${sources} undefined`],
  [{ text: '' }, `${sources} { text }`],
  [new URL('data:,id'), `${sources} a URL object`],
  [{ yaml: 1 }, 'TypeError: scenario.yaml must be a string, but it is 1'],
  [{ yaml: Buffer.from('id') }, 'TypeError: scenario.yaml must be a string, but it is an instance of Uint8Array'],
  [{ yaml: '', variant: 'inbox' }, 'TypeError: scenario must be { yaml }, but it is { yaml, variant }'],
])('the scenario %j is rejected', async (source, message) => {
  for (const call of [runScenario, exploreScenario, validateScenario])
    expect(await errorOf(call(source as never))).toBe(message);
});

test('YAML text in place of a path gets a hint', async () => {
  await expect(runScenario('id: own\nsteps: []')).rejects.toThrow(
    new ScenarioError('a string must be a path or a lesson id; pass the text of a scenario as { yaml }'),
  );
});

test.each([
  ['no-inbox', 'TypeError: options must be an object, but it is a string'],
  [
    { brunch: 2 },
    'TypeError: there is no option "brunch" (did you mean branch?); the options are variant, quick, thorough, depth, branch, faults, maxFaults, crashes, processes, budget, workers, statementTimeout, memoryLimit, postgres, signal, programs, entries',
  ],
  [{ faults: ['crash'] }, `RangeError: faults[0] must be one of ${SEARCH_FAULTS.join(', ')}, but it is "crash"`],
  [{ processes: 0 }, 'RangeError: processes must be a whole number from 1 to 8, but it is 0'],
  [{ budget: 100 }, 'TypeError: budget must be { schedules } or { milliseconds }, but it is 100'],
  [
    { crashes: 2, maxFaults: 1 },
    'RangeError: crashes must be at most maxFaults (1), because a crash counts as a fault',
  ],
  [{ postgres: 'user=me password=secret' }, `RangeError: ${servers}`],
  [
    { signal: new AbortController() },
    'TypeError: signal must be an AbortSignal, but it is an instance of AbortController',
  ],
])('exploreScenario rejects %j', async (options, message) => {
  expect(await errorOf(exploreScenario('duplicate-900', options as never))).toBe(message);
});

test.each([
  [{ allowDataRisks: 'no' }, 'TypeError: allowDataRisks must be true or false, but it is a string'],
  [{ kafka: 'no port' }, 'RangeError: kafka must be a string of the form "host:port"'],
  [{ replay: '1a' }, 'TypeError: replay must be an array such as ["1a", "race"], but it is a string'],
  [{ replay: [] }, 'RangeError: replay must name at least one schedule; omit it to run all of them'],
  [{ replay: ['1a'], quick: true }, 'TypeError: replay cannot be used with quick'],
  [{ shard: { index: 5, count: 4 } }, 'RangeError: shard.index must be a whole number from 1 to 4, but it is 5'],
  [
    { recoveryTimeout: '5s' },
    'TypeError: recoveryTimeout must be a whole number of milliseconds from 1 to 3600000, but it is a string',
  ],
])('verifyService rejects %j', async (options, message) => {
  expect(await errorOf(verifyService('service.yaml', options as never))).toBe(message);
});

test('a signal in place of the options is rejected, not ignored', async () => {
  for (const call of [exploreScenario, validateScenario, verifyService])
    expect(await errorOf(call('missing.yaml', AbortSignal.abort() as never))).toBe(
      'TypeError: options must be an object, but it is an instance of AbortSignal',
    );
});

test('verifyService never takes its argument for a command', { tags: 'posix' }, async () => {
  expect([await errorOf(verifyService('./stock')), await errorOf(verifyService('my service.yaml'))]).toEqual([
    'RangeError: serviceFile must be the path or file: URL of a .yaml or .yml file',
    'ServiceError: my service.yaml cannot be read: there is no such file or folder',
  ]);
});

test('a signal that is already aborted rejects with its reason', async () => {
  const signal = AbortSignal.abort('stop');
  for (const call of [runScenario, exploreScenario, validateScenario])
    await expect(call('duplicate-900', { signal })).rejects.toBe('stop');
  await expect(verifyService('service.yaml', { signal })).rejects.toBe('stop');
});
