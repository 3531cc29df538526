import type { ByTopic } from '../grammar/by-topic.ts';
import type { SymbolTable } from './symbol-table.ts';

/** The value for each topic of a group. Only a group with one topic may leave its name out; `example` shows a value. */
export function splitByTopic<T extends readonly unknown[]>(
  parsed: ByTopic<T>,
  topics: readonly string[],
  { reader }: SymbolTable,
  example: string,
): { readonly topic: string; readonly value: T }[] {
  const [first = ''] = topics;
  if ('plain' in parsed) {
    if (topics.length <= 1 || parsed.plain.length === 0) return [{ topic: first, value: parsed.plain }];
    reader.wrongValue(parsed.span, { is: 'by-topic', example: `{${first}: ${example}}` });
    return [];
  }
  return parsed.byTopic.flatMap(({ name, value }) => {
    if (topics.includes(name.value)) return { topic: name.value, value };
    reader.unknownName('topic-of-group', name, topics);
    return [];
  });
}
