import { expect, test } from 'vitest';
import type { Host } from '../../../../src/common/base/host.ts';
import { limits } from '../../../../src/common/base/limits.ts';
import { type EngineLimits, Watchdog } from '../../../../src/servers/postgres/watchdog.ts';

/** A host whose clocks move only when a test moves them. */
class FakeHost implements Host {
  #now = 0;
  #cpu = 0;
  #next: { readonly at: number; readonly act: () => void } | null = null;

  milliseconds = () => this.#now;
  cpuMilliseconds = () => this.#cpu;
  residentBytes = () => 0;
  nextTurn = async () => {};

  setTimer(milliseconds: number, act: () => void): () => void {
    this.#next = { at: this.#now + milliseconds, act };
    return () => {
      this.#next = null;
    };
  }

  /** Lets time pass in which the process uses `share` of one CPU. */
  pass(milliseconds: number, share: number): void {
    const end = this.#now + milliseconds;
    while (this.#next && this.#next.at <= end) {
      const { at, act } = this.#next;
      this.#next = null;
      this.#advance(at - this.#now, share);
      act();
    }
    this.#advance(end - this.#now, share);
  }

  #advance(milliseconds: number, share: number): void {
    this.#now += milliseconds;
    this.#cpu += milliseconds * share;
  }
}

/** A watchdog on such a host, which records its stops. */
function watched(changed: Partial<EngineLimits>): { host: FakeHost; watchdog: Watchdog; stopped: string[] } {
  const host = new FakeHost();
  const stopped: string[] = [];
  const watchdog = new Watchdog(host, { ...limits.engine, ...changed }, ({ limit }) => {
    stopped.push(`${limit} at ${host.milliseconds()}`);
    watchdog.pause();
  });
  return { host, watchdog, stopped };
}

test.each([
  ['a whole CPU', 1, 'statement-time at 1050'],
  ['a quarter of a CPU, because the machine is busy', 0.25, 'statement-time at 4050'],
  ['several CPUs, because the process has other threads', 4, 'statement-time at 1050'],
  ['no CPU, because it sleeps', 0, 'statement-time at 10050'],
])('a statement that never ends and uses %s', (_, share, expected) => {
  const { host, watchdog, stopped } = watched({ statementMilliseconds: 1000 });
  watchdog.beginStatement();
  host.pass(20_000, share);
  expect(stopped).toEqual([expected]);
});

test('a statement that gets little CPU time may take longer than its limit', () => {
  const { host, watchdog, stopped } = watched({ statementMilliseconds: 1000 });
  watchdog.beginStatement();
  host.pass(9000, 0.1);
  watchdog.pause();
  host.pass(9000, 1);
  expect(stopped).toEqual([]);
});

test.each([
  ['works', 1, ['scenario-time at 43925']],
  ['waits for the CPU half of the time', 0.5, []],
])("a scenario's time is the total of its statements: PostgreSQL %s", (_, share, expected) => {
  const { host, watchdog, stopped } = watched({ scenarioMilliseconds: 3000 });
  // The time before the scenario and the pauses between its statements do not count.
  watchdog.beginStatement();
  host.pass(900, 1);
  watchdog.beginScenario();
  watchdog.pause();
  for (let statement = 0; statement < 4; statement++) {
    host.pass(10_000, 1);
    watchdog.beginStatement();
    host.pass(900, share);
    watchdog.pause();
  }
  expect(stopped).toEqual(expected);
});

test('short statements do not add up to the limit of a scenario, however many there are and however busy the machine is', () => {
  const { host, watchdog, stopped } = watched({ scenarioMilliseconds: 3000 });
  watchdog.beginStatement();
  for (let statement = 0; statement < 10_000; statement++) {
    host.pass(5, 1);
    watchdog.beginStatement();
  }
  expect(stopped).toEqual([]);
});
