import { RESET_POLICIES } from '../../../common/model/names.ts';
import { entries, list, mapping, optional, withSpan } from '../../../common/yaml/collections.ts';
import type { Located } from '../../../common/yaml/reader.ts';
import { described, type Read, type Rule, textMatching } from '../../../common/yaml/rules.ts';
import { firstCharacterOf } from '../first-character.ts';
import { byTopic } from './by-topic.ts';
import { offset, partitionKey, topicName } from './names.ts';

const reset = textMatching(new RegExp(`^(${RESET_POLICIES.join('|')}|by_duration:P[0-9DTHMS.]+)$`), 'reset-policy');

/** The keys of a group that a branch can override. */
export const groupStart = {
  reset: optional(described('Where the group starts if it has no valid offset (auto.offset.reset).', reset)),
  committed: optional(byTopic(entries(partitionKey, offset))),
};

const groupMapping = mapping(
  {
    topic: optional(topicName),
    topics: optional(
      described(
        'Several topics, in place of "topic". Every consumer of the group reads them all.',
        withSpan(list(topicName)),
      ),
    ),
    ...groupStart,
    'dead-letter': optional(
      described(
        'The dead-letter topic for records that the group cannot process. A record stored there does not count as lost.',
        topicName,
      ),
    ),
  },
  'group',
);

type ParsedGroup = Omit<Read<typeof groupMapping>, 'topic' | 'topics'> & {
  readonly topics: readonly Located<string>[];
};

/** Reads `topic` as a list of one topic. */
export const group: Rule<ParsedGroup> = {
  expects: groupMapping.expects,
  schema: { ...groupMapping.schema, oneOf: [{ required: ['topic'] }, { required: ['topics'] }] },
  read: (node, reader) => {
    const errorsBefore = reader.errorCount;
    const parsed = groupMapping.read(node, reader);
    if (!parsed) return undefined;
    const { topic, topics, span } = parsed;
    if (topic && topics) return reader.wrongValue(topics.span, 'topic-or-topics');
    const topicList = topic ? [topic] : (topics?.value ?? []);
    if (topicList.length > 0) return { ...parsed, topics: topicList };
    if (reader.errorCount > errorsBefore) return undefined;
    if (topics) return reader.wrongValue(topics.span, 'some-topic');
    return reader.report('missing-key', firstCharacterOf(span), { keys: ['topic'] });
  },
};
