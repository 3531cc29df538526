import { connect, type Server, type Socket } from 'node:net';
import type { Address } from '../../../servers/wire/kafka/cluster.js';

/**
 * Passes each connection of `listener` on to `target`. A fault must look the same from the other side, so a close stays
 * a close and a reset stays a reset. Returns a function that closes the listener and all connections.
 */
export function bridge(listener: Server, target: Address): () => void {
  const sockets = new Set<Socket>();
  const pass = (from: Socket, to: Socket) => {
    sockets.add(from);
    from.allowHalfOpen = true;
    from.setNoDelay(true).pipe(to);
    // libuv cannot reset a socket that is connecting or shutting down.
    from.on('error', () => (to.connecting || to.writableEnded ? to.destroy() : to.resetAndDestroy()));
    from.on('close', () => sockets.delete(from));
  };
  listener.on('connection', (inner) => {
    const outer = connect(target.port, target.host);
    pass(inner, outer);
    pass(outer, inner);
  });
  // The system has no socket left for one connection, whose client will try again.
  listener.on('error', () => {});
  return () => {
    listener.close();
    for (const socket of sockets) socket.destroy();
  };
}
