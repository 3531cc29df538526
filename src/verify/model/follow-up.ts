import type { HttpInput, SendInput } from '../service-file/service.ts';
import type { Checkpoint } from './checkpoint.ts';

/** A copy of the input `source` is sent right after the input `after`. */
export interface FollowUpPlace {
  readonly source: number;
  readonly after: number;
}

/** A derived input, with the state that a fault-free run reaches after it. */
export interface FollowUp extends FollowUpPlace {
  readonly input: SendInput | HttpInput;
  readonly checkpoint: Checkpoint;
  /** The topics that then have several records in one partition. */
  readonly continuedTopics: readonly string[];
}

/** Where the inputs of a run ended. */
export interface LastInput {
  readonly input: number;
  readonly followUp?: FollowUp | null | undefined;
}
