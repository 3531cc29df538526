import { toEscapedJson } from '../../src/common/text/escaped-json.ts';

/**
 * Removes the keys that the stored trace lacks, because a trace may gain keys. Keeps everything else, including the
 * order of keys.
 */
export function withStoredKeys(trace: string, stored: string): string {
  return printed(reduced(JSON.parse(trace), JSON.parse(stored)));
}

/** The trace as `runScenario()` returns it. */
export function withoutPictures(trace: string): string {
  const { picture: _, ...document } = JSON.parse(trace);
  const branches = document.branches.map(({ picture: _, ...branch }: Record<string, unknown>) => branch);
  return printed({ ...document, branches });
}

/** A document as `run --format json` prints it. */
export function printed(document: unknown): string {
  return `${toEscapedJson(document, 2)}\n`;
}

function reduced(value: unknown, stored: unknown): unknown {
  if (Array.isArray(value))
    return value.map((item, index) => reduced(item, Array.isArray(stored) ? stored[index] : null));
  if (!isObject(value) || !isObject(stored)) return value;
  const kept = Object.entries(value).filter(([key]) => Object.hasOwn(stored, key));
  return Object.fromEntries(kept.map(([key, member]) => [key, reduced(member, stored[key])]));
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
