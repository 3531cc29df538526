import type { ErrorCode } from '../errors.ts';
import type { ByTopic } from './by-topic.ts';

export interface DeleteRecordsRequest {
  /** Deletes the records below `offset`; -1 means the high watermark. */
  readonly topics: ByTopic<{ readonly offset: number }>;
}

export interface DeleteRecordsReply {
  /** `lowWatermark` is the new log start, or -1 after an error. */
  readonly topics: ByTopic<{ readonly lowWatermark: number; readonly errorCode: ErrorCode }>;
}
