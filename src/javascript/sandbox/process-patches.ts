// Keeps a program away from the process that it shares with the simulator and a test runner.

import { EventEmitter } from 'node:events';
import net from 'node:net';
import { findRunningEntry } from '../network/entry-sandbox.ts';
import { EntrySocket } from '../network/entry-socket.ts';
import { refuse } from './guards.ts';
import { type AnyFunction, Patch, patchFunction, type Simulation } from './patches.ts';
import { ProgramEnded, running, type Sandbox } from './sandbox.ts';

function catchErrors(sandbox: Sandbox, callback: AnyFunction): AnyFunction {
  return (...values) => {
    try {
      callback(...values);
    } catch (error) {
      sandbox.reportUncaught(error);
    }
  };
}

const deferCallback: Simulation = (sandbox, [callback, ...values], real) =>
  real(catchErrors(sandbox, callback), ...values);

/** node-postgres creates its socket without options. */
function createSocketStandIn(RealSocket: AnyFunction): unknown {
  const standIn: AnyFunction = new Proxy(RealSocket, {
    construct(target, parameters, newTarget) {
      const entry = findRunningEntry();
      const { fd, handle } = parameters[0] ?? {};
      if (entry && newTarget === standIn && fd === undefined && !handle) return new EntrySocket(entry);
      const { sandbox } = running;
      const isPlain = parameters.length === 0 && newTarget === standIn;
      return sandbox && isPlain ? sandbox.createSocket() : Reflect.construct(target, parameters, newTarget);
    },
  });
  return standIn;
}

const emitProcessEvent: Simulation = (sandbox, [event, ...values], real) => {
  if (event === 'unhandledRejection') {
    sandbox.reportUncaught(values[0], true);
    return true;
  }
  return sandbox.processEvents.emit(event, ...values) || real(event, ...values);
};

const exit: Simulation = (sandbox) => {
  sandbox.exit();
  throw new ProgramEnded();
};

const listenerMethods = Object.keys(EventEmitter.prototype).filter((name) => !name.startsWith('_') && name !== 'emit');

/** A real listener would outlive the program, and a signal handler would take over Ctrl-C. */
export const listenerPatches: readonly Patch[] = listenerMethods.map((name) =>
  patchFunction(process, name, ({ processEvents }, parameters) => {
    const result = Reflect.apply(Reflect.get(processEvents, name), processEvents, parameters);
    return result === processEvents ? process : result;
  }),
);

export const processPatches: readonly Patch[] = [
  patchFunction(globalThis, 'fetch', () => refuse('fetch')),
  new Patch(net, 'Socket', createSocketStandIn),
  patchFunction(globalThis, 'queueMicrotask', deferCallback),
  patchFunction(process, 'nextTick', deferCallback),
  patchFunction(process, 'emit', emitProcessEvent),
  patchFunction(process, 'exit', exit),
];
