// Partitions and records as people read them. Kafka's own name for a partition, `tickets.v1-1`, looks like a version.

import type { Language } from './text.js';

export interface PartitionPlace {
  readonly topic: string;
  readonly partition: number;
}

/** `alone` is a label or an item of a list. `inside` follows a Russian "в", "из", "для" or a noun. */
export type PlaceForm = 'alone' | 'inside';

/** For example `orders partition 1`; in Russian `orders (партиция 1)` or `партиции 1 топика orders`. */
export function partitionText({ topic, partition }: PartitionPlace, language: Language, form: PlaceForm): string {
  if (language === 'en') return `${topic} partition ${partition}`;
  return form === 'alone' ? `${topic} (партиция ${partition})` : `партиции ${partition} топика ${topic}`;
}

/** For example `record 0 of orders partition 1`. The Russian text fits every case. */
export function recordText(record: PartitionPlace & { readonly offset: number }, language: Language): string {
  const partition = partitionText(record, language, 'inside');
  return language === 'en' ? `record ${record.offset} of ${partition}` : `offset ${record.offset} в ${partition}`;
}

/** Spells a name from a trace or a verdict: `orders-1` or `orders-1@0`. Returns any other text as it is. */
export function placeText(name: string, language: Language, form: PlaceForm): string {
  const [, topic, partition, offset] = /^([\w.-]+)-(\d+)(?:@(\d+))?$/.exec(name) ?? [];
  if (topic === undefined) return name;
  const place = { topic, partition: Number(partition) };
  return offset === undefined
    ? partitionText(place, language, form)
    : recordText({ ...place, offset: Number(offset) }, language);
}
