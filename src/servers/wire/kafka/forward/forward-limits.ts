/** The limits of the port before a real cluster. docs/serve.md states those that a user can meet. */
export const forwardLimits = {
  /** In all topics that the run has at one time. */
  partitions: 1000,
  groups: 1000,
  transactionalIds: 1000,
  /** With the run's prefix, an id must still fit in a string of the protocol. */
  transactionalIdCharacters: 10_000,
  replyBytes: 256 * 1024 * 1024,
  /** For a connection, and for the reply to a request of the port's own. */
  answerMilliseconds: 10_000,
  /** For the reply to a client's request, on top of the time that the request lets the broker wait. */
  clientAnswerMilliseconds: 120_000,
  /** How long the port trusts that a name still means the topic or group that the run has created. */
  trustMilliseconds: 1000,
  cleanupMilliseconds: 4000,
} as const;
