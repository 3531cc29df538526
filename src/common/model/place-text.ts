// Human-readable names for partitions and records. Kafka's partition name, such as `tickets.v1-1`, looks like a
// version.

import type { Language } from './text.ts';

export interface PartitionRef {
  readonly topic: string;
  readonly partition: number;
}

/** The grammatical form: `alone` for a label or list item, and `inside` after a Russian "в", "из", "для" or a noun. */
export type PhraseForm = 'alone' | 'inside';

/**
 * Formats a partition, for example `orders partition 1`; in Russian `orders (партиция 1)` or `партиции 1 топика
 * orders`.
 */
export function partitionText({ topic, partition }: PartitionRef, language: Language, form: PhraseForm): string {
  const text = {
    en: `${topic} partition ${partition}`,
    ru: form === 'alone' ? `${topic} (партиция ${partition})` : `партиции ${partition} топика ${topic}`,
  };
  return text[language];
}

/** Formats a record, for example `record 0 of orders partition 1`. The Russian text works in every grammatical case. */
export function recordText(record: PartitionRef & { readonly offset: number }, language: Language): string {
  const partition = partitionText(record, language, 'inside');
  return { en: `record ${record.offset} of ${partition}`, ru: `offset ${record.offset} в ${partition}` }[language];
}

/**
 * Expands a name from a trace or verdict, such as `orders-1` or `orders-1@0`, into readable text. Returns any other
 * text unchanged.
 */
export function formatLocation(name: string, language: Language, form: PhraseForm): string {
  const [, topic, partition, offset] = /^([\w.-]+)-(\d+)(?:@(\d+))?$/.exec(name) ?? [];
  if (topic === undefined) return name;
  const place = { topic, partition: Number(partition) };
  return offset === undefined
    ? partitionText(place, language, form)
    : recordText({ ...place, offset: Number(offset) }, language);
}
