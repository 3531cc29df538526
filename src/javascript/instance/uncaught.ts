import type { ModuleFailed, ProgramModule, UncaughtError } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import { toModuleFailure } from '../../simulator/engine/participants/uncaught-failure.ts';
import type { Recorder } from '../../simulator/engine/recorder.ts';
import { isUserLocation, locateError } from '../call-stack.ts';
import { isBaseline, isFault } from './disturbances.ts';
import type { ProgramProcess } from './operation-source.ts';

interface FailingProgram {
  readonly process: ProgramProcess;
  readonly module: ProgramModule;
  readonly errorOrigins: WeakMap<object, string | null>;
  readonly lastLocation: string | null;
  fail(failure: ModuleFailed): void;
  exit(): void;
}

/** For a function, more crashes than this are a crash loop, in which a schedule would never end. */
const maxCrashesPerFault = 3;

const fixes = {
  client: {
    en: "Add an 'error' listener to each client, as in pool.on('connect', (client) => client.on('error', log)). A pool's listener covers only idle clients.",
    ru: "Добавьте обработчик 'error' каждому клиенту, например pool.on('connect', (client) => client.on('error', log)). Обработчик пула действует только для свободных клиентов.",
  },
  emitter: {
    en: "Add an 'error' listener to the pool or the library object that emits this error.",
    ru: "Добавьте обработчик 'error' пулу или объекту библиотеки, который сообщает об этой ошибке.",
  },
  rejection: {
    en: 'Await the promise, or add .catch() to it. An async callback of a timer or a listener needs its own try/catch.',
    ru: 'Дождитесь промиса через await или добавьте к нему .catch(). Асинхронному колбэку таймера или события нужен свой try/catch.',
  },
  library: {
    en: "Await the library's promise. If the library itself drops it, add a listener with process.on('unhandledRejection').",
    ru: "Дождитесь промиса библиотеки через await. Если его теряет сама библиотека, добавьте обработчик process.on('unhandledRejection').",
  },
  exception: {
    en: 'Catch the error inside the callback that throws it.',
    ru: 'Перехватите ошибку внутри колбэка, который её выбрасывает.',
  },
} satisfies Record<string, LocalText>;

/**
 * Handles an uncaught exception or an unhandled rejection for which the program has no listener. After a fault, it is a
 * crash, and the run goes on. Otherwise every restart would repeat it, so it ends the run.
 */
export function handleUncaught(instance: FailingProgram, error: unknown, isRejection: boolean): void {
  const { process, module } = instance;
  const { recorder } = process.world;
  const uncaught = describeError(instance, error, isRejection);
  const isRefused = process.world.postgresState !== 'up';
  const isCrash = module.isEntry ? !isBaseline(instance) : isRefused || mayRestart(recorder);
  if (!isCrash) {
    instance.fail(toModuleFailure([uncaught]));
    return;
  }
  // A whole service may rely on its restart, so only the invariants decide its verdict.
  if (!module.isEntry) recorder.uncaughtErrors.push(uncaught);
  const list = module.isEntry ? 'crashWarnings' : 'uncaughtErrors';
  module[list] ??= new Map();
  if (!module[list].has(uncaught.id)) module[list].set(uncaught.id, uncaught);
  if (!isRefused) crashCounts.set(recorder, (crashCounts.get(recorder) ?? 0) + 1);
  crashedInstances.add(instance);
  instance.exit();
}

const crashCounts = new WeakMap<Recorder, number>();
const crashedInstances = new WeakSet<FailingProgram>();

/** Tells an uncaught error from a call of `process.exit`. */
export function hasCrashed(instance: FailingProgram): boolean {
  return crashedInstances.has(instance);
}

function mayRestart(recorder: Recorder): boolean {
  const { events } = recorder;
  const crashes = crashCounts.get(recorder) ?? 0;
  const drainStart = events.findIndex(({ kind }) => kind === 'drain-began');
  // The drain limits its own restarts.
  if (drainStart >= 0) return events.slice(0, drainStart).some(isFault);
  // Each of these crashes is in the trace too.
  const faults = events.filter(isFault).length - crashes;
  return crashes < faults * maxCrashesPerFault;
}

function describeError(instance: FailingProgram, error: unknown, isRejection: boolean): UncaughtError {
  const { name } = instance.module;
  const locations = [locateError(error), instance.errorOrigins.get(Object(error)) ?? null];
  const location = locations.find(isUserLocation) ?? locations.find(Boolean) ?? instance.lastLocation;
  const kind = classify(error, isRejection, location);
  // One missing listener fails at every statement.
  const place = kind === 'client' || kind === 'emitter' ? null : location;
  return {
    id: JSON.stringify([name, kind, place]),
    process: instance.process.name,
    location,
    message: error instanceof Error ? `${error.name}: ${error.message}` : String(error),
    fix: fixes[kind],
    cause: error,
  };
}

function classify(error: unknown, isRejection: boolean, location: string | null): keyof typeof fixes {
  // Node marks an error that it throws because an `error` event has no listener.
  const symbols = Object.getOwnPropertySymbols(Object(error));
  if (symbols.some(({ description }) => description === 'kEnhanceStackBeforeInspector')) {
    // A pool adds the idle client to the error. A library passes on the error of a query, which has a caller.
    const isFromClient = !isRejection && !('client' in Object(error)) && locateError(error) === null;
    return isFromClient ? 'client' : 'emitter';
  }
  if (!isRejection) return 'exception';
  return location === null || isUserLocation(location) ? 'rejection' : 'library';
}
