import { InvalidArgumentError } from 'commander';
import { formatDuration, parseDuration } from '../common/base/time.ts';
import { limitRanges } from '../servers/postgres/limit-options.ts';
import { parseHostAndPort } from '../servers/wire/address.ts';
import type { Address } from '../servers/wire/kafka/cluster.ts';
import { cliMessages } from './messages/cli-messages.ts';

/** Parses a wall-clock duration into milliseconds. @throws InvalidArgumentError */
export function parseTimeout(text: string): number {
  const milliseconds = parseDuration(text);
  const [min, max] = limitRanges.statementTimeout;
  if (milliseconds !== null && milliseconds >= min && milliseconds <= max) return milliseconds;
  throw new InvalidArgumentError(cliMessages().usage.duration(formatDuration(max)));
}

/** @throws InvalidArgumentError */
export function parseMemoryLimit(text: string): number {
  return parseInteger(text, limitRanges.memoryLimit);
}

/** @throws InvalidArgumentError */
export function parseMaxRows(text: string): number {
  return parseInteger(text, limitRanges.maxRows);
}

/** The range is inclusive. @throws InvalidArgumentError */
export function parseInteger(text: string, [min, max]: readonly [number, number]): number {
  const value = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new InvalidArgumentError(cliMessages().usage.wholeNumber(min, max));
}

/** Parses `host:port`. An IPv6 address must be in brackets. */
export function parseAddress(text: string): Address {
  const address = parseHostAndPort(text);
  if (!address) throw new InvalidArgumentError(cliMessages().usage.address);
  return address;
}
