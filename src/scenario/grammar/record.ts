import { limits } from '../../base/limits.js';
import { entries, list, mapping, optional, shorthand } from '../yaml/collections.js';
import { instant, text, whole } from '../yaml/rules.js';
import { payload, value } from './values.js';

/** What a record is made of, where a step or an event writes it out. */
export const recordFields = {
  topic: optional(text),
  partition: optional(value),
  key: optional(value),
  headers: optional(list(entries(text, value))),
  value: optional(payload),
  timestamp: optional(instant),
};

export const sentRecord = shorthand(
  'event',
  mapping({ event: optional(text), count: optional(whole(1, limits.eventsPerProduce)), ...recordFields }),
);
