import { connect, type Server, type Socket } from 'node:net';
import type { Address } from '../../../servers/wire/kafka/cluster.js';

/**
 * Passes each connection of `listener` on to `target`. A fault must look the same from the other side, so a close stays
 * a close and a reset stays a reset. Returns a function that closes the listener and all connections.
 */
export function bridge(listener: Server, target: Address | (() => Promise<Socket | null>)): () => void {
  const sockets = new Set<Socket>();
  const pass = (from: Socket, to: Socket) => {
    sockets.add(from);
    from.allowHalfOpen = true;
    from.setNoDelay(true).pipe(to);
    // libuv cannot reset a socket that is connecting or shutting down.
    from.on('error', () => (to.connecting || to.writableEnded ? to.destroy() : to.resetAndDestroy()));
    from.on('close', () => sockets.delete(from));
  };
  const join = (inner: Socket, outer: Socket | null) => {
    if (!outer || inner.destroyed) return void [inner, outer].map((each) => each?.destroy());
    pass(inner, outer);
    pass(outer, inner);
  };
  listener.on('connection', (inner) => {
    if (typeof target !== 'function') return join(inner, connect(target.port, target.host));
    sockets.add(inner.on('error', () => {}));
    void target()
      .catch(() => null)
      .then((outer) => join(inner, outer));
  });
  // The system has no socket left for one connection, whose client will try again.
  listener.on('error', () => {});
  return () => {
    listener.close();
    for (const socket of sockets) socket.destroy();
  };
}
