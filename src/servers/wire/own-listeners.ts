// The listeners of this process. A connection that was accepted elsewhere can be handed to one directly, which saves
// forwarding every message through a second socket.

import { once } from 'node:events';
import type { AddressInfo, Server, Socket } from 'node:net';

const listenersByPort = new Map<number, Server>();

/** Listens on a loopback port. Port 0 takes a free one. */
export async function listenOnLoopback(server: Server, requestedPort: number): Promise<void> {
  await once(server.listen(requestedPort, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  listenersByPort.set(port, server);
  server.once('close', () => listenersByPort.get(port) === server && listenersByPort.delete(port));
}

/** Lets the listener on this port serve the socket. Returns false if there is none. */
export function handOver(socket: Socket, port: number): boolean {
  const server = listenersByPort.get(port);
  if (!server?.listening) return false;
  socket.allowHalfOpen = 'allowHalfOpen' in server && server.allowHalfOpen === true;
  return server.emit('connection', socket.setNoDelay(true));
}
