import { limits } from '../../../../common/base/limits.ts';
import { mapping, required } from '../../../../common/yaml/collections.ts';
import { described, integer, text } from '../../../../common/yaml/rules.ts';
import { checkTotalPartitions } from '../../link/partition-limit.ts';
import { defineWorldStep } from '../step-type.ts';

export const addPartitions = defineWorldStep({
  grammar: described(
    'Increases the number of partitions in a topic. Existing records stay in their partitions.',
    mapping({ topic: required(text), partitions: required(integer(1, limits.partitions)) }),
  ),
  link({ topic, partitions }, { symbols, reader }) {
    if (!symbols.topic(topic)) return undefined;
    const count = symbols.partitionCount(topic.value);
    if (partitions.value <= count) {
      return reader.wrongValue(partitions.span, { is: 'more-than', count }, String(partitions.value));
    }
    checkTotalPartitions(symbols.totalPartitions - count, partitions, reader);
    symbols.addPartitions(topic.value, partitions.value);
    return { topic: topic.value, partitions: partitions.value };
  },
  expectKeys: ['resumed'],
  formatScriptLine: ({ topic, partitions }) => `add-partitions ${topic}: ${partitions}`,
  subject: ({ topic, partitions }) => ({ topic, count: partitions }),
  heading: ({ topic, count }) => ({
    en: `${topic} now has ${count} partitions`,
    ru: `у ${topic} становится больше партиций: теперь ${count}`,
  }),
});
