import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { promisify } from 'node:util';
import { scenarioStart } from '../../../common/base/time.js';
import { identifyTimerOrigin } from '../call-stack.js';
import { Patch, patchFunction, type Simulation } from './patches.js';
import { running, type Sandbox } from './sandbox.js';
import { VirtualTimer } from './timers.js';

interface WaitOptions {
  readonly signal?: AbortSignal | undefined;
}

function setTimer(repeats: boolean): Simulation {
  return (sandbox, [callback, delay, ...values]) => {
    if (typeof callback !== 'function') throw new TypeError('The "callback" argument must be of type function');
    return sandbox.timers.add(() => callback(...values), delay, repeats, identifyTimerOrigin(delay));
  };
}

const clearTimer: Simulation = (sandbox, [handle], real) => {
  const queue = handle instanceof VirtualTimer ? handle.queue : sandbox.timers;
  if (!queue.clear(handle) && typeof handle === 'object') real(handle);
};

function sleep(sandbox: Sandbox, delay: unknown, value?: unknown, { signal }: WaitOptions = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const abort = () => {
      timer.close();
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    const finish = () => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    };
    const timer = sandbox.timers.add(finish, delay, false, identifyTimerOrigin(delay));
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

async function* repeat(sandbox: Sandbox, delay: unknown, value: unknown, options?: WaitOptions): AsyncGenerator {
  for (;;) yield await sleep(sandbox, delay, value, options);
}

function nextImmediate(sandbox: Sandbox, value?: unknown): Promise<unknown> {
  return new Promise((resolve) => sandbox.timers.addImmediate(() => resolve(value)));
}

function patchTimerFunctions(target: object): Patch[] {
  return [
    patchFunction(target, 'setTimeout', setTimer(false), {
      [promisify.custom]: (delay?: number, value?: unknown) => timerPromises.setTimeout(delay, value),
    }),
    patchFunction(target, 'setInterval', setTimer(true)),
    patchFunction(
      target,
      'setImmediate',
      (sandbox, [callback, ...values]) => sandbox.timers.addImmediate(() => callback(...values)),
      { [promisify.custom]: (value?: unknown) => timerPromises.setImmediate(value) },
    ),
    ...['clearTimeout', 'clearInterval', 'clearImmediate'].map((name) => patchFunction(target, name, clearTimer)),
  ];
}

function createAbortTimeout(sandbox: Sandbox, delay: unknown): AbortSignal {
  const controller = new AbortController();
  const abort = () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  sandbox.timers.add(abort, delay, false, identifyTimerOrigin(delay));
  return controller.signal;
}

function createDateStandIn(original: object): unknown {
  const RealDate = original as DateConstructor;
  return new Proxy(RealDate, {
    apply: () => (running.sandbox ? new RealDate(running.sandbox.readClock()).toString() : RealDate()),
    construct(target, parameters, newTarget) {
      const { sandbox } = running;
      return Reflect.construct(
        target,
        sandbox && parameters.length === 0 ? [sandbox.readClock()] : parameters,
        newTarget,
      );
    },
    get: (target, key) =>
      key === 'now' ? () => running.sandbox?.readClock() ?? target.now() : Reflect.get(target, key),
  });
}

const readElapsed = (sandbox: Sandbox) => sandbox.readClock() - scenarioStart;
const nanosecondsPerMillisecond = 1_000_000;
const realNanoseconds = process.hrtime.bigint;

function readNanoseconds(): bigint {
  const { sandbox } = running;
  return sandbox ? BigInt(readElapsed(sandbox)) * BigInt(nanosecondsPerMillisecond) : realNanoseconds();
}

const readHighResolutionTime: Simulation = (sandbox, [[seconds, nanoseconds] = [0, 0]]) => {
  const milliseconds = readElapsed(sandbox) - seconds * 1000 - nanoseconds / nanosecondsPerMillisecond;
  return [Math.floor(milliseconds / 1000), (milliseconds % 1000) * nanosecondsPerMillisecond];
};

/** Changing the time zone takes as long as a whole turn. The two dates cover summer time. */
const isUtc = ['2026-01-01', '2026-07-01'].every((date) => new Date(date).getTimezoneOffset() === 0);

export const globalTimePatches: readonly Patch[] = [
  ...(isUtc ? [] : [new Patch(process.env, 'TZ', () => 'UTC')]),
  ...patchTimerFunctions(globalThis),
  patchFunction(Date, 'now', (sandbox) => sandbox.readClock()),
  new Patch(globalThis, 'Date', createDateStandIn),
  patchFunction(Object.getPrototypeOf(performance), 'now', readElapsed),
  patchFunction(process, 'hrtime', readHighResolutionTime, { bigint: readNanoseconds }),
  patchFunction(process, 'uptime', (sandbox) => readElapsed(sandbox) / 1000),
  patchFunction(AbortSignal, 'timeout', (sandbox, [delay]) => createAbortTimeout(sandbox, delay)),
];

export const builtInTimePatches: readonly Patch[] = [
  ...patchTimerFunctions(timers),
  patchFunction(timerPromises, 'setTimeout', (sandbox, [delay, value, options]) =>
    sleep(sandbox, delay, value, options),
  ),
  patchFunction(timerPromises, 'setInterval', (sandbox, [delay, value, options]) =>
    repeat(sandbox, delay, value, options),
  ),
  patchFunction(timerPromises, 'setImmediate', (sandbox, [value]) => nextImmediate(sandbox, value)),
  patchFunction(timerPromises.scheduler, 'wait', (sandbox, [delay, options]) =>
    sleep(sandbox, delay, undefined, options),
  ),
  patchFunction(timerPromises.scheduler, 'yield', (sandbox) => nextImmediate(sandbox)),
];
