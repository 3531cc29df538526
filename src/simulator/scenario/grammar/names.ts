import { limits } from '../../../common/base/limits.ts';
import { integer, textMatching } from '../../../common/yaml/rules.ts';
import { topicNamePattern } from '../../../servers/kafka/protocol/topic-name.ts';

const largestOffset = Number.MAX_SAFE_INTEGER - 1;

export const name = textMatching(/^[\p{L}\p{N}][\p{L}\p{N}._-]{0,99}$/u, 'name');

/** Actor names cannot contain dots, because steps refer to a session as `actor.session`. */
export const actorNamePattern = /^[\p{L}\p{N}][\p{L}\p{N}_-]{0,99}$/u;
export const actorName = textMatching(actorNamePattern, 'actor-name');
export const variableName = textMatching(/^[\p{L}\p{N}_][\p{L}\p{N}_-]{0,99}$/u, 'actor-name');
export const databaseName = textMatching(/^[a-z][a-z0-9_]{0,50}$/, 'database-name');
export const topicName = textMatching(topicNamePattern, 'topic-name');
export const partition = integer(0, limits.partitions - 1);
export const partitionKey = textMatching(/^(0|[1-9]\d{0,3})$/, 'partition-number');
export const brokerId = integer(1, limits.replicas);
export const offset = integer(0, largestOffset);
export const offsetOrEnd = textMatching(/^(end|0|[1-9]\d{0,14})$/, 'offset-or-end');
export const numberOrNone = textMatching(/^(-?\d{1,15}|-)$/, 'number-or-none');
