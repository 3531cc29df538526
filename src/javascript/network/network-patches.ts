// Lets a service connect and listen without a real socket.

import dns from 'node:dns';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import tls from 'node:tls';
import { refuse } from '../sandbox/guards.ts';
import type { AnyFunction, Patch } from '../sandbox/patches.ts';
import { type EntrySandbox, patchForEntry } from './entry-sandbox.ts';
import { EntrySocket, readAddress } from './entry-socket.ts';
import { scramPatch } from './sasl.ts';

const loopback = '127.0.0.1';
const firstDynamicPort = 49_152;
/** With these, Node starts a real timer that checks the server's connections. */
const builtInListeners = new http.Server().listeners('listening') as AnyFunction[];

const referencedServers = new WeakMap<EntrySandbox, Set<net.Server>>();

function setReferenced(entry: EntrySandbox, server: net.Server, isReferenced: boolean): void {
  const servers = referencedServers.get(entry) ?? new Set();
  referencedServers.set(entry, servers);
  if (isReferenced) servers.add(server);
  else servers.delete(server);
  entry.isListening = servers.size > 0;
}

/** Node's own `address`, `close` and `listening` work with the handle that this sets. */
function listen(entry: EntrySandbox, server: net.Server, parameters: readonly unknown[]): net.Server {
  const { host = '::', port, path } = readAddress(parameters);
  const address = net.isIP(host) ? host : loopback;
  const getsockname = (result: object) =>
    void Object.assign(result, { address, family: `IPv${net.isIP(address)}`, port: Number(port) || firstDynamicPort });
  const ref = () => setReferenced(entry, server, true);
  const unref = () => setReferenced(entry, server, false);
  if (!Reflect.get(server, '_unref')) ref();
  const handle = { close: unref, ref, unref, ...(path ? {} : { getsockname }) };
  for (const listener of builtInListeners) server.off('listening', listener);
  const callback = parameters.at(-1);
  if (typeof callback === 'function') server.once('listening', callback as AnyFunction);
  process.nextTick(() => server.listening && server.emit('listening'));
  return Object.assign(server, { _handle: handle, _pipeName: path });
}

export const networkPatches: readonly Patch[] = [
  ...['connect', 'createConnection'].map((name) =>
    patchForEntry(net, name, (entry, parameters) => new EntrySocket(entry).connect(...parameters)),
  ),
  patchForEntry(tls, 'connect', (entry, parameters) => {
    const callback = typeof parameters.at(-1) === 'function' ? parameters.pop() : undefined;
    const socket = parameters.at(-1)?.socket ?? new EntrySocket(entry).connect(...parameters);
    return socket instanceof EntrySocket ? socket.startTls(callback) : refuse('tls.connect');
  }),
  patchForEntry(http2, 'connect', () => refuse('http2.connect')),
  patchForEntry(net.Server.prototype, 'listen', (entry, parameters, server) => listen(entry, server, parameters)),
  // A web framework looks up the addresses to listen on.
  patchForEntry(dns, 'lookup', (_entry, parameters, _receiver, real) => {
    if (parameters[0] !== 'localhost') return real();
    const results = parameters[1]?.all ? [[{ address: loopback, family: 4 }]] : [loopback, 4];
    return process.nextTick(parameters.at(-1), null, ...results);
  }),
  scramPatch,
];
