import { InvalidArgumentError } from 'commander';
import { limitRanges } from '../app/limits.js';
import { words } from '../app/words.js';
import { formatDuration, parseDuration } from '../base/time.js';

/** A duration of the machine's own time, in milliseconds. @throws InvalidArgumentError */
export function timeoutFlag(text: string): number {
  const milliseconds = parseDuration(text);
  const [least, most] = limitRanges.statementTimeout;
  if (milliseconds !== null && milliseconds >= least && milliseconds <= most) return milliseconds;
  throw new InvalidArgumentError(words().usage.duration(formatDuration(most)));
}

/** @throws InvalidArgumentError */
export function mebibytesFlag(text: string): number {
  return wholeFlag(text, limitRanges.memoryLimit);
}

/** @throws InvalidArgumentError */
export function rowsFlag(text: string): number {
  return wholeFlag(text, limitRanges.maxRows);
}

/** A whole number between two, both included. @throws InvalidArgumentError */
export function wholeFlag(text: string, [least, most]: readonly [number, number]): number {
  const value = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= least && value <= most) return value;
  throw new InvalidArgumentError(words().usage.wholeNumber(least, most));
}
