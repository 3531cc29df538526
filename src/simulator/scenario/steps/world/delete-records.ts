import { partitionText } from '../../../../common/model/place-text.ts';
import { mapping, required } from '../../../../common/yaml/collections.ts';
import { described, text } from '../../../../common/yaml/rules.ts';
import { offsetOrEnd, partition } from '../../grammar/names.ts';
import { defineWorldStep } from '../step-type.ts';

export const deleteRecords = defineWorldStep({
  grammar: described(
    'Deletes the records of a partition before an offset.',
    mapping({ topic: required(text), partition: required(partition), before: required(offsetOrEnd) }),
  ),
  link({ topic, partition, before }, { symbols }) {
    if (!symbols.topic(topic) || !symbols.checkPartition(partition, topic.value)) return undefined;
    // As in Kafka's DeleteRecords request, -1 means the high watermark.
    const offset = before.value === 'end' ? -1 : Number(before.value);
    return { topic: topic.value, partition: partition.value, before: offset };
  },
  expectKeys: ['resumed'],
  formatScriptLine: ({ topic, partition, before }) =>
    `delete-records ${topic} partition ${partition} before ${before < 0 ? 'the end' : before}`,
  subject: ({ topic, partition, before }) => ({ topic, partition, offset: before }),
  heading: ({ topic = '', partition = 0, offset }) => ({
    en: `the broker deletes the records of ${partitionText({ topic, partition }, 'en', 'inside')} ${offset < 0 ? 'up to the high watermark' : `before offset ${offset}`}`,
    ru: `брокер удаляет записи ${partitionText({ topic, partition }, 'ru', 'inside')} ${offset < 0 ? 'до high watermark' : `до offset ${offset}`}`,
  }),
});
