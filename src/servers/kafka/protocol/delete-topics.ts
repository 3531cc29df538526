import type { ErrorCode } from '../errors.ts';

/** A request gives either the name or the id. */
interface TopicReference {
  readonly name: string | null;
  readonly topicId: string | null;
}

export interface DeleteTopicsRequest {
  readonly topics: readonly TopicReference[];
}

export interface DeleteTopicsReply {
  readonly responses: readonly (TopicReference & {
    readonly errorCode: ErrorCode;
    readonly errorMessage: string | null;
  })[];
}
