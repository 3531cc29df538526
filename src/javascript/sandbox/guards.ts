// Refuses file writes, child processes, workers and network access before they start. This guards against accidents:
// native code, or code that wants to get around it, still can.

import { AsyncLocalStorage } from 'node:async_hooks';
import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import dns from 'node:dns';
import fs from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import { PassThrough } from 'node:stream';
import workerThreads from 'node:worker_threads';
import { isForwardingLog } from './log-patches.ts';
import { Patch, wrapFunction } from './patches.ts';
import { ProgramEnded, running } from './sandbox.ts';

/** Follows a program into a real callback, which runs outside any turn. */
export const programContext = new AsyncLocalStorage<true>();

/** The name under which every use of a worker thread is reported. */
export const workerResource = 'Worker';

/** Outside a turn, nothing else would catch the error, and it would end the user's test process. */
const ignoreEndedPrograms = wrapFunction(process, 'emit', ([, error], real) => error instanceof ProgramEnded || real());
let ignoresEndedPrograms = false;

function isProgram(): boolean {
  return running.sandbox !== null || (programContext.getStore() === true && !isForwardingLog());
}

export function refuse(resource: string): never {
  running.sandbox?.reportRealResource(resource);
  if (!running.sandbox && !ignoresEndedPrograms) {
    ignoresEndedPrograms = true;
    ignoreEndedPrograms.apply();
  }
  throw new ProgramEnded(`A module cannot use ${resource}.`);
}

type IsHarmless = (name: string, parameters: readonly unknown[], receiver: unknown) => boolean;

function guard(label: string, target: object, names: readonly string[], isHarmless?: IsHarmless): Patch[] {
  return names.map((name) =>
    wrapFunction(target, name, (parameters, real, receiver) =>
      isProgram() && !isHarmless?.(name, parameters, receiver) ? refuse(label.replace('*', name)) : real(),
    ),
  );
}

/** Guards every function of the target, including those that a later Node adds. */
function guardAll(label: string, target: object, isHarmless?: IsHarmless): Patch[] {
  const functions = Object.entries(Object.getOwnPropertyDescriptors(target)).filter(
    ([name, { value }]) => typeof value === 'function' && /^[a-z]/.test(name) && name !== 'constructor',
  );
  const names = functions.map(([name]) => name);
  return guard(label, target, names, isHarmless);
}

/**
 * Node's functions look up their native counterparts at each call, so a guard there also stops a reference that was
 * saved before the simulation. `process.binding` is deprecated, which is why the public functions are guarded too.
 */
function findBinding(name: string): Record<string, { readonly prototype: object } | undefined> {
  try {
    return Reflect.get(process, 'binding')(name);
  } catch {
    return {};
  }
}

/** The last three serve `require`. */
const fileRead = /^(?:read|[fl]?stat|access|exists|realpath|opendir|glob|close|internalModule|legacyMain|getFormat)/;
const writeFlags = fs.constants.O_WRONLY | fs.constants.O_RDWR | fs.constants.O_CREAT | fs.constants.O_TRUNC;

/** A stray program may still log, and its async context may reach a write of the simulator. */
const isStandardDescriptor = (descriptor: unknown) => descriptor === 1 || descriptor === 2;

function changesNoFile(name: string, [file, flags]: readonly unknown[]): boolean {
  if (name.startsWith('write')) return isStandardDescriptor(file);
  if (!/^(?:open|openSync|readFileUtf8)$/.test(name)) return fileRead.test(name);
  return typeof flags === 'number' ? (flags & writeFlags) === 0 : !/[wa+]/.test(String(flags ?? ''));
}

/** A stream does its I/O through the other functions. */
const isHarmlessFileCall: IsHarmless = (name, parameters) =>
  name === 'createWriteStream' || (name.endsWith('Sync') && changesNoFile(name, parameters));

const fileBinding = findBinding('fs');

function isAsyncRequest(parameter: unknown): boolean {
  return typeof parameter === 'symbol' || Object(parameter).oncomplete !== undefined;
}

const fileGuards = [
  ...guardAll('fs.*', fs, isHarmlessFileCall),
  ...guardAll('fs.promises.*', fs.promises),
  ...guardAll('fs.*', fileBinding, (name, values) => !values.some(isAsyncRequest) && changesNoFile(name, values)),
  // A stream that was created at the top level would keep the data, and write it later.
  ...guard('fs.WriteStream', fs.WriteStream.prototype, ['write']),
];

const processGuards = [
  ...guardAll('child_process.*', childProcess),
  ...guard('child_process.*', childProcess.ChildProcess.prototype, ['spawn', 'kill']),
  ...guardAll('child_process.*Sync', findBinding('spawn_sync')),
  ...guard('process.*', process, ['kill']),
];

const workerGuards = [
  new Patch(workerThreads, 'Worker', (Worker) => {
    return new Proxy(Worker, {
      construct: (...call) => (isProgram() ? refuse(workerResource) : Reflect.construct(...call)),
    });
  }),
  ...guard(workerResource, workerThreads.Worker.prototype, ['postMessage']),
  // These pass work to a running worker through shared memory.
  ...guard(workerResource, Atomics, ['store', 'notify']),
];

/** Node does not export the class. This session has no connection. */
function findHttp2Prototype(): object {
  const session = http2.connect('http://inbox-sim.invalid', { createConnection: () => new PassThrough() });
  session.on('error', () => {}).destroy();
  return Object.getPrototypeOf(session);
}

const dnsBinding = findBinding('cares_wrap');
const sendsNoQuery: IsHarmless = (name) => !/^(?:lookup|resolve|reverse|query|getHost|get\w+info$)/.test(name);
const isStandardSocket: IsHarmless = (_name, _parameters, socket) => isStandardDescriptor(Object(socket).fd);

const networkGuards = [
  ...guard('net.*', net.Socket.prototype, ['connect', 'write', 'end'], isStandardSocket),
  ...guard('server.*', net.Server.prototype, ['listen']),
  ...guard('dgram.*', dgram.Socket.prototype, ['bind', 'connect', 'send']),
  ...guard('http.request', http.Agent.prototype, ['addRequest']),
  ...guard('http2.*', findHttp2Prototype(), ['request']),
  ...[dns, dns.promises, dnsBinding, dnsBinding.ChannelWrap?.prototype ?? {}].flatMap((target) =>
    guardAll('dns.*', target, sendsNoQuery),
  ),
];

export const guards: readonly Patch[] = [...fileGuards, ...processGuards, ...workerGuards, ...networkGuards];
