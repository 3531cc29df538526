// The consumer of release 0.9.0, which also logs how long kafkajs waits before a retry.

const createRetrier = require('kafkajs/src/retry');

require('./v0.9.0/entries/no-inbox.cjs');

createRetrier()(async (_bail, _count, milliseconds) => console.log('backoff', milliseconds));
