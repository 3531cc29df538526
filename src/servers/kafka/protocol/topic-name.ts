/** The names that Kafka allows (rule T1, `Topic.validate`). */
export const topicNamePattern = /^(?!\.{1,2}$)[A-Za-z0-9._-]{1,249}$/;
