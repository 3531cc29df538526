import { sep } from 'node:path';

/** Lets one expected text match the paths of every system. Changes nothing outside Windows. */
export function toForwardSlashes(text: string): string {
  return text.replaceAll(sep, '/');
}
