// An eachBatch consumer that logs what its code observes in a rebalance, one line for each observation.
//
// HANDLER selects what the handler does:
//   swallows    returns if heartbeat() fails
//   propagates  lets the error of heartbeat() reach kafkajs
//   resolves    also lets it propagate, but calls resolveOffset() before each heartbeat()
// FIRST_RECORD_MS is the time that the first record takes. The default exceeds the heartbeat interval of 3 s.

const { Kafka, logLevel } = require('kafkajs');

const handler = process.env.HANDLER ?? 'swallows';
let delay = Number(process.env.FIRST_RECORD_MS ?? 4000);

function observe(text) {
  console.log(`observed: ${text}`);
}

/** kafkajs reports a rejected auto-commit only in its log. */
function logRejectedCommit({ log }) {
  if (log.message.startsWith('Response OffsetCommit')) observe(`commit rejected: ${log.error}`);
}

const kafka = new Kafka({
  clientId: 'probe',
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: logLevel.ERROR,
  logCreator: () => logRejectedCommit,
});
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: process.env.GROUP ?? 'billing', sessionTimeout: 10_000 });

let memberId;
consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
  observe(`GROUP_JOIN as ${payload.memberId === memberId ? 'the same' : 'a new'} member`);
  memberId = payload.memberId;
});
consumer.on(consumer.events.REBALANCING, () => observe('REBALANCING'));
consumer.on(consumer.events.CRASH, ({ payload }) => observe(`CRASH ${payload.error.name}`));
consumer.on(consumer.events.COMMIT_OFFSETS, ({ payload }) => {
  observe(`COMMIT_OFFSETS ${payload.topics[0].partitions[0].offset}`);
});

/** The send is an operation in the middle of the batch, before which a scenario can put its rebalance. */
async function pay(message) {
  const milliseconds = delay;
  delay = 0;
  if (milliseconds > 0) await new Promise((resolve) => setTimeout(resolve, milliseconds));
  await producer.send({ topic: 'payments', messages: [{ value: message.value }] });
  observe(`processed ${message.offset}`);
}

async function eachBatch({ batch, heartbeat, resolveOffset, isRunning, isStale }) {
  observe(`batch ${batch.messages.map((message) => message.offset).join(' ')}`);
  for (const message of batch.messages) {
    await pay(message);
    if (handler === 'resolves') resolveOffset(message.offset);
    try {
      await heartbeat();
    } catch (error) {
      observe(`heartbeat() failed: ${error.type}, isRunning ${isRunning()}, isStale ${isStale()}`);
      if (handler === 'swallows') return;
      throw error;
    }
  }
}

async function main() {
  await producer.connect();
  await consumer.connect();
  await consumer.subscribe({ topic: process.env.TOPIC ?? 'orders', fromBeginning: true });
  await consumer.run({ eachBatch });
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
