import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { CannotVerify } from '../model/setup-error.ts';

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

export interface ReservedPort {
  readonly port: number;
  release(): void;
}

const loopback = ['127.0.0.1', '::1'];
const wildcards = ['0.0.0.0', '::'];

/** After this time, a probe goes ahead without the lock, which an unrelated program may hold. */
const probeLockMilliseconds = 5000;
const minRangeSize = 500;

/**
 * Tries to listen on the port, and returns the error code, or null on success. Nothing is sent to a program that is
 * using the port.
 */
function bindError(port: number, host: string): Promise<string | null> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code ?? 'unknown'));
    server.listen({ port, host, ipv6Only: host.includes(':'), exclusive: true }, () =>
      server.close(() => resolve(null)),
    );
  });
}

async function isInUse(port: number, hosts: readonly string[]): Promise<boolean> {
  for (const host of hosts) if ((await bindError(port, host)) === 'EADDRINUSE') return true;
  return false;
}

/**
 * Whether a connection to `localhost` at this port would reach a program. The probe itself listens briefly, so
 * concurrent probes take turns, also across processes.
 */
export async function hasListener(port: number): Promise<boolean> {
  const deadline = performance.now() + probeLockMilliseconds;
  let reservation = await tryLockPort(port);
  while (!reservation && performance.now() < deadline) {
    await sleep(5);
    reservation = await tryLockPort(port);
  }
  // Only on Linux does binding a loopback address fail while another program listens on the wildcard address.
  const hosts = process.platform === 'linux' ? loopback : [...loopback, ...wildcards];
  return isInUse(port, hosts).finally(() => reservation?.release());
}

/** @throws CannotVerify if a program listens on the port, at any address. */
export async function requireFreePort(port: number): Promise<void> {
  if (await isInUse(port, [...loopback, ...wildcards])) throw new CannotVerify({ kind: 'port-taken', port });
}

/** Returns a port range that the OS does not assign to outgoing connections or to listeners on port 0. */
export function nonEphemeralRange(systemRange = readSystemRange()): PortRange {
  const preferredRange = { first: 12_000, last: 19_999 };
  const size = ({ first, last }: PortRange) => last - first + 1;
  const candidates = [
    { first: preferredRange.first, last: Math.min(preferredRange.last, systemRange.first - 1) },
    { first: Math.max(preferredRange.first, systemRange.last + 1), last: 65_535 },
    { first: 1024, last: systemRange.first - 1 },
  ];
  return candidates.find((range) => size(range) >= minRangeSize) ?? preferredRange;
}

function readSystemRange(): PortRange {
  try {
    const [first, last] = readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8').split(/\s+/).map(Number);
    if (first && last) return { first, last };
  } catch {
    // This is not Linux.
  }
  return { first: 49_152, last: 65_535 };
}

/**
 * Allocates ports from a range, round-robin. A TCP port is free while its process is down, so a UDP socket with the
 * same number acts as a lock, which other inbox-sim processes also respect.
 */
export class PortPool {
  readonly #range: PortRange;
  #nextPort: number;

  constructor(range: PortRange) {
    this.#range = range;
    this.#nextPort = randomInt(range.first, range.last + 1);
  }

  /** @throws CannotVerify if the whole range is taken. */
  async reserve(): Promise<ReservedPort> {
    const { first, last } = this.#range;
    for (let tried = first; tried <= last; tried++) {
      const port = this.#nextPort;
      this.#nextPort = port === last ? first : port + 1;
      const reservation = await tryLockPort(port);
      if (reservation && !(await isInUse(port, [...loopback, ...wildcards]))) return reservation;
      reservation?.release();
    }
    throw new CannotVerify({ kind: 'port-taken', port: last });
  }
}

function tryLockPort(port: number): Promise<ReservedPort | null> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4').unref();
    socket.once('error', () => socket.close(() => resolve(null)));
    socket.bind({ port, address: '127.0.0.1', exclusive: true }, () =>
      resolve({ port, release: () => socket.close() }),
    );
  });
}
