import type { Address } from '../servers/wire/kafka/cluster.js';

/** Parses `host:port` or `[ipv6]:port`; null if the text is neither. */
export function parseHostAndPort(text: string): Address | null {
  const [, name, ipv6, digits] = /^(?:([\w.-]+)|\[([\da-f:.]+)\]):(\d{1,5})$/i.exec(text) ?? [];
  const host = name ?? ipv6;
  const port = Number(digits);
  return host === undefined || port < 1 || port > 65_535 ? null : { host, port };
}
