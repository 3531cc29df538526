/** Where an operation or a crash is in the code of its actor. Lines count from 1. */
export interface CodePosition {
  /** Numbers the actor's units of work: one for each record, request or poll. */
  readonly unit: number;
  /** False if the actor has no listing, or this unit of work departs from it. The unit then has no line numbers. */
  readonly isListed: boolean;
  /** The first and the last line of the statement. Absent for a fetch, and for the rollback after an error. */
  readonly line?: number;
  readonly lastLine?: number;
  /** For a crash: the first line that did not run. It is one past the listing if all did. */
  readonly crashedBefore?: number;
}
