import type { Address } from './kafka/cluster.ts';

const hostAndPort = /^(?:(?<name>[\w.-]+)|\[(?<ipv6>[\da-f:.]+)\]):(?<digits>\d{1,5})$/i;

/** Parses `host:port` or `[ipv6]:port`; null if the text is neither. */
export function parseHostAndPort(text: string): Address | null {
  const { name, ipv6, digits } = hostAndPort.exec(text)?.groups ?? {};
  const host = name ?? ipv6;
  const port = Number(digits);
  return host === undefined || port < 1 || port > 65_535 ? null : { host, port };
}
