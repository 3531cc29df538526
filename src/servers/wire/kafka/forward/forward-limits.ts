/** The limits for proxying a real cluster. docs/reference/servers/serve.md documents those that a user can hit. */
export const forwardLimits = {
  /** The total across all of the run's existing topics. */
  partitions: 1000,
  groups: 1000,
  transactionalIds: 1000,
  /** An id must still fit in a protocol string after the run's prefix is added. */
  transactionalIdCharacters: 10_000,
  replyBytes: 256 * 1024 * 1024,
  /** The timeout for connecting, and for requests that the port itself sends. */
  answerMilliseconds: 10_000,
  /** The timeout for a forwarded request, in addition to the wait time that the request specifies. */
  clientAnswerMilliseconds: 120_000,
  /** How long an ownership check for a topic or group name is cached. */
  ownershipCacheMilliseconds: 1000,
  cleanupMilliseconds: 4000,
} as const;
