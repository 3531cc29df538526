import net from 'node:net';
import tls from 'node:tls';
import { refuse } from '../sandbox/guards.js';
import type { Patch } from '../sandbox/patches.js';
import { patchForEntry } from './entry-sandbox.js';
import { EntrySocket } from './entry-socket.js';

export const clientPatches: readonly Patch[] = [
  ...['connect', 'createConnection'].map((name) =>
    patchForEntry(net, name, (entry, parameters) => new EntrySocket(entry).connect(...parameters)),
  ),
  patchForEntry(tls, 'connect', (entry, parameters) => {
    const callback = typeof parameters.at(-1) === 'function' ? parameters.pop() : undefined;
    const socket = parameters.at(-1)?.socket ?? new EntrySocket(entry).connect(...parameters);
    return socket instanceof EntrySocket ? socket.startTls(callback) : refuse('tls.connect');
  }),
];
