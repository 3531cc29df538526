import { limits } from '../../base/limits.js';
import { entries, list, mapping, optional, shorthand } from '../yaml/collections.js';
import { instant, integer, text } from '../yaml/rules.js';
import { payload, value } from './values.js';

/** The fields of a record, in a step or in an event. */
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
  mapping({ event: optional(text), count: optional(integer(1, limits.eventsPerProduce)), ...recordFields }),
);
