import { connect, type Socket } from 'node:net';

const connectMilliseconds = 1000;

/** A server that listens on `localhost` may be bound to either address. */
const loopbacks = ['127.0.0.1', '::1'];

/** Connects to a loopback port. Returns null if nothing accepts the connection. A paused socket reads nothing. */
export async function connectToLoopback(port: number, { isPaused = false } = {}): Promise<Socket | null> {
  for (const host of loopbacks) {
    const socket = connect({ host, port, timeout: connectMilliseconds });
    if (isPaused) socket.pause();
    const isOpen = await new Promise<boolean>((resolve) => {
      socket.on('connect', () => resolve(true));
      for (const failure of ['error', 'timeout']) socket.on(failure, () => resolve(false));
    });
    if (isOpen) return socket.setTimeout(0);
    socket.destroy();
  }
  return null;
}
