import { limits } from '../../../common/base/limits.ts';
import { entries, list, mapping, optional, shorthand } from '../../../common/yaml/collections.ts';
import { described, instant, integer, text } from '../../../common/yaml/rules.ts';
import { payload, value } from './values.ts';

/** The fields of a record, in a step or in an event. */
export const recordFields = {
  topic: optional(text),
  partition: optional(value),
  key: optional(value),
  headers: optional(list(entries(text, value))),
  value: optional(payload),
  timestamp: optional(instant),
};

const eventFields = { event: optional(text), count: optional(integer(1, limits.eventsPerProduce)) };

export const sentRecord = shorthand('event', mapping({ ...eventFields, ...recordFields }, 'record'));

const { topic: _topic, ...fieldsWithoutTopic } = recordFields;

export const initialRecords = described(
  'The records that the topic holds before the first step, oldest first: event names, or records as in "produce".',
  list(shorthand('event', mapping({ ...eventFields, ...fieldsWithoutTopic }, 'record'))),
);
