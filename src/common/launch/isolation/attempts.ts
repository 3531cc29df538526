// Runs in the holder, and observes what the commands in its namespace fail to reach. The kernel only counts failed
// connections, so an address is known only if a command looks up its name.

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';

export interface Attempts {
  readonly hosts: readonly string[];
  /** The packets for which there was no route. */
  readonly unrouted: number;
  /** A lower bound on the refused IPv4 connections. */
  readonly refused: number;
}

export const nameServer = '127.0.0.53';

const maxHosts = 20;
/** The layout of a DNS message, from RFC 1035. */
const dns = { port: 53, headerBytes: 12, typeAndClassBytes: 4, reverseLookup: 12, noSuchName: 0x8183 };

const hosts = new Set<string>();

/** Answers that no name exists. */
export async function startNameServer(): Promise<void> {
  const socket = createSocket('udp4');
  socket.on('message', (query, { port, address }) => {
    const question = parseQuestion(query);
    if (!question) return;
    const { name, type, end } = question;
    // Many runtimes look up their own name, or the name of a peer, without calling anyone.
    const isCall = type !== dns.reverseLookup && name !== hostname().toLowerCase();
    if (isCall && hosts.size < maxHosts) hosts.add(name);
    const answer = query.subarray(0, end);
    answer.writeUInt16BE(dns.noSuchName, 2);
    // The counts of the sections after the question.
    socket.send(answer.fill(0, 6, dns.headerBytes), port, address, () => {});
  });
  await once(socket.bind(dns.port, nameServer), 'listening');
  socket.on('error', () => {});
}

/** Returns null if the query is truncated. */
function parseQuestion(query: Buffer): { name: string; type: number; end: number } | null {
  const labels: string[] = [];
  let offset = dns.headerBytes;
  for (let length = query[offset++]; length; length = query[offset++]) {
    labels.push(query.toString('latin1', offset, offset + length));
    offset += length;
  }
  const end = offset + dns.typeAndClassBytes;
  return end > query.length ? null : { name: labels.join('.').toLowerCase(), type: query.readUInt16BE(offset), end };
}

/** `ownRejections` are the holder's own IPv4 connections that were refused. */
export function readAttempts(ownRejections: number): Attempts {
  const counters = readCounters();
  const count = (name: string) => counters.get(name) ?? 0;
  // A client of `localhost` may try ::1 before it succeeds with IPv4. The kernel counts both kinds of rejection
  // together, but one over IPv6 takes two of these packets.
  const maxIpv6Rejections = Math.ceil(count('Ip6InReceives') / 2);
  return {
    hosts: [...hosts],
    unrouted: count('IpOutNoRoutes') + count('Ip6OutNoRoutes'),
    refused: count('TcpAttemptFails') - ownRejections - maxIpv6Rejections,
  };
}

/** `snmp` has a line of names and a line of values for each protocol. `snmp6` has a name and a value on each line. */
function readCounters(): Map<string, number> {
  const counters = new Map<string, number>();
  const rows = readRows('/proc/net/snmp');
  for (let index = 0; index + 1 < rows.length; index += 2) {
    const [protocol = '', ...names] = rows[index] ?? [];
    for (const [column, name] of names.entries())
      counters.set(protocol.replace(':', '') + name, Number(rows[index + 1]?.[column + 1]));
  }
  for (const [name = '', value] of readRows('/proc/net/snmp6')) counters.set(name, Number(value));
  return counters;
}

function readRows(path: string): string[][] {
  try {
    const lines = readFileSync(path, 'utf8').trim().split('\n');
    return lines.map((line) => line.split(/\s+/));
  } catch {
    // The kernel may lack IPv6.
    return [];
  }
}
