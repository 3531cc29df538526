import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { promisify } from 'node:util';
import { scenarioStart } from '../../common/base/time.ts';
import { identifyTimerOrigin } from '../call-stack.ts';
import { type AnyFunction, Patch, patchFunction, patchGetter, type Simulation } from './patches.ts';
import { nextImmediate, repeat, sleep } from './promise-timers.ts';
import { running, type Sandbox } from './sandbox.ts';
import { VirtualTimer } from './timers.ts';

/** The callback gets its timer as `this`. */
function bindCallback(callback: unknown, values: readonly unknown[]): () => void {
  if (typeof callback !== 'function') {
    const error = new TypeError('The "callback" argument must be of type function');
    throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
  }
  return function (this: unknown) {
    callback.apply(this, values);
  };
}

function setTimer(repeats: boolean): Simulation {
  return (sandbox, [callback, delay, ...values]) =>
    sandbox.timers.add(bindCallback(callback, values), delay, repeats, identifyTimerOrigin(delay));
}

const clearTimer: Simulation = (sandbox, [handle], real) => {
  const queue = handle instanceof VirtualTimer ? handle.queue : sandbox.timers;
  if (!queue.clear(handle) && typeof handle === 'object') real(handle);
};

function patchTimerFunctions(target: object): Patch[] {
  return [
    patchFunction(target, 'setTimeout', setTimer(false), {
      [promisify.custom]: (...parameters: []) => timerPromises.setTimeout(...parameters),
    }),
    patchFunction(target, 'setInterval', setTimer(true)),
    patchFunction(
      target,
      'setImmediate',
      (sandbox, [callback, ...values]) => sandbox.timers.addImmediate(bindCallback(callback, values)),
      { [promisify.custom]: (...parameters: []) => timerPromises.setImmediate(...parameters) },
    ),
    ...['clearTimeout', 'clearInterval', 'clearImmediate'].map((name) => patchFunction(target, name, clearTimer)),
  ];
}

function createAbortTimeout(sandbox: Sandbox, delay: unknown): AbortSignal {
  const controller = new AbortController();
  const abort = () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  sandbox.timers.add(abort, delay, false, identifyTimerOrigin(delay)).unref();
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

const dateStandIns = new WeakMap<object, unknown>();

/** `Date` and the constructor of a date must be the same. */
function getDateStandIn(original: object): unknown {
  if (!dateStandIns.has(original)) dateStandIns.set(original, createDateStandIn(original));
  return dateStandIns.get(original);
}

const formatNow = (format: AnyFunction) => (date?: unknown) =>
  format(date === undefined ? running.sandbox?.readClock() : date);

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
  new Patch(globalThis, 'Date', getDateStandIn),
  new Patch(Date.prototype, 'constructor', getDateStandIn),
  patchFunction(Object.getPrototypeOf(performance), 'now', readElapsed),
  patchFunction(process, 'hrtime', readHighResolutionTime, { bigint: readNanoseconds }),
  patchFunction(process, 'uptime', (sandbox) => readElapsed(sandbox) / 1000),
  patchFunction(AbortSignal, 'timeout', (sandbox, [delay]) => createAbortTimeout(sandbox, delay)),
];

export const builtInTimePatches: readonly Patch[] = [
  patchGetter(Object.getPrototypeOf(performance), 'timeOrigin', (real) => (running.sandbox ? scenarioStart : real)),
  patchGetter(Intl.DateTimeFormat.prototype, 'format', (real) => formatNow(real as AnyFunction)),
  patchFunction(Intl.DateTimeFormat.prototype, 'formatToParts', (_sandbox, [date], real) => formatNow(real)(date)),
  ...patchTimerFunctions(timers),
  patchFunction(timerPromises, 'setTimeout', (sandbox, [delay, value, options]) =>
    sleep(sandbox, delay, value, options),
  ),
  patchFunction(timerPromises, 'setInterval', (sandbox, [delay, value, options]) =>
    repeat(sandbox, delay, value, options),
  ),
  patchFunction(timerPromises, 'setImmediate', (sandbox, [value, options]) => nextImmediate(sandbox, value, options)),
  patchFunction(timerPromises.scheduler, 'wait', (sandbox, [delay, options]) =>
    sleep(sandbox, delay, undefined, options),
  ),
  patchFunction(timerPromises.scheduler, 'yield', (sandbox) => nextImmediate(sandbox)),
];
