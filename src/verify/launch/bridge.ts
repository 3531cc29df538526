import { connect, type Server, type Socket } from 'node:net';
import type { Address } from '../../servers/wire/kafka/cluster.ts';
import { handOver } from '../../servers/wire/own-listeners.ts';

/**
 * Forwards each connection from `listener` to `target`. Closes and resets are propagated as such, so that a fault looks
 * the same on both sides. Returns a function that closes the listener and all connections. A server of this process
 * gets the connection itself.
 */
export function bridge(listener: Server, target: Address | (() => Promise<Socket | null>)): () => void {
  const sockets = new Set<Socket>();
  const forward = (from: Socket, to: Socket) => {
    sockets.add(from);
    from.allowHalfOpen = true;
    from.setNoDelay(true).pipe(to);
    // libuv cannot reset a socket that is connecting or shutting down.
    from.on('error', () => (to.connecting || to.writableEnded ? to.destroy() : to.resetAndDestroy()));
    from.on('close', () => sockets.delete(from));
  };
  const connectBothWays = (inner: Socket, outer: Socket | null) => {
    if (!outer || inner.destroyed) {
      inner.destroy();
      outer?.destroy();
      return;
    }
    forward(inner, outer);
    forward(outer, inner);
  };
  listener.on('connection', (inner) => {
    sockets.add(inner.on('error', () => {}).on('close', () => sockets.delete(inner)));
    if (typeof target !== 'function') {
      if (!handOver(inner, target.port)) connectBothWays(inner, connect(target.port, target.host));
      return;
    }
    void target()
      .catch(() => null)
      .then((outer) => connectBothWays(inner, outer));
  });
  // Accepting fails if the OS runs out of sockets. The client will retry.
  listener.on('error', () => {});
  return () => {
    listener.close();
    for (const socket of sockets) socket.destroy();
  };
}
