// Keeps a program away from the network, and from the process that it shares with the simulator and a test runner.

import childProcess from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import { format } from 'node:util';
import { type AnyFunction, Patch, patchFunction, type Simulation } from './patches.js';
import { ProgramEnded, running, type Sandbox } from './sandbox.js';

function refuse(resource: string): Simulation {
  return (sandbox) => {
    sandbox.reportRealResource(resource);
    throw new ProgramEnded();
  };
}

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
      const { sandbox } = running;
      const isPlain = parameters.length === 0 && newTarget === standIn;
      return sandbox && isPlain ? sandbox.createSocket() : Reflect.construct(target, parameters, newTarget);
    },
  });
  return standIn;
}

const emitProcessEvent: Simulation = (sandbox, [event, ...values], real) => {
  if (event !== 'unhandledRejection') return real(event, ...values);
  sandbox.reportUncaught(values[0], true);
  return true;
};

/** A real listener would outlive the program, and a signal handler would take over Ctrl-C. */
const addProcessListener: Simulation = (sandbox, [event, listener]) => {
  sandbox.addProcessListener(event, listener);
  return process;
};

const exit: Simulation = (sandbox) => {
  sandbox.exit();
  throw new ProgramEnded();
};

const log: Simulation = (sandbox, values) => {
  if (sandbox.isQuiet) return;
  // Writing to a stream is the simulator's own I/O.
  running.sandbox = null;
  try {
    process.stderr.write(`${format(...values)}\n`);
  } finally {
    running.sandbox = sandbox;
  }
};

const lastStandardDescriptor = 2;

/** A logger may write to the standard streams. */
function refuseWrite(name: string): Simulation {
  return (sandbox, parameters, real) => {
    const [target] = parameters;
    const isStandardStream = typeof target === 'number' && target <= lastStandardDescriptor;
    return isStandardStream ? real(...parameters) : refuse(name)(sandbox, parameters, real);
  };
}

const fileWrites =
  'write writev writeFile appendFile truncate copyFile cp rename unlink rm rmdir mkdir mkdtemp link symlink';

/** Synchronous I/O creates no asynchronous resource. Reading stays allowed, because `require` needs it. */
export const synchronousIoPatches: readonly Patch[] = [
  ...fileWrites.split(' ').map((verb) => patchFunction(fs, `${verb}Sync`, refuseWrite(`fs.${verb}Sync`))),
  ...['execSync', 'execFileSync', 'spawnSync'].map((name) => patchFunction(childProcess, name, refuse(name))),
];

export const processPatches: readonly Patch[] = [
  patchFunction(globalThis, 'fetch', refuse('fetch')),
  patchFunction(net.Socket.prototype, 'connect', refuse('net.connect')),
  patchFunction(net.Server.prototype, 'listen', refuse('server.listen')),
  new Patch(net, 'Socket', createSocketStandIn),
  patchFunction(globalThis, 'queueMicrotask', deferCallback),
  patchFunction(process, 'nextTick', deferCallback),
  patchFunction(process, 'emit', emitProcessEvent),
  patchFunction(process, 'exit', exit),
  ...['on', 'once', 'addListener', 'prependListener'].map((name) => patchFunction(process, name, addProcessListener)),
  ...['log', 'info', 'debug', 'warn', 'error'].map((name) => patchFunction(console, name, log)),
];
