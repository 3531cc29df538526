import type { Headers } from '../../common/model/record.ts';

/** The value of the last header called `name` (rule L9, `Headers.lastHeader`); undefined when there is none. */
export function lastHeader(headers: Headers, name: string): string | null | undefined {
  const [, value] = headers.findLast(([header]) => header === name) ?? [];
  return value;
}
