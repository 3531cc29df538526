// Announces a decision on each order: node desk.mjs SERIALIZER VARIANT
//
// After a redelivery, each `wrong-` variant announces something else, and `garbled` always sends a broken record.
import { pool } from '../database.mjs';
import { connectProducer, kafka, sendRecord } from '../kafka.mjs';
import { retrying } from '../loops.mjs';
import { formats } from '../typed/formats.mjs';
import { serializers } from './serializers.mjs';

const [serializer, variant] = process.argv.slice(2);
const { read } = await formats.protobuf();

function decide({ id, customer, price }, isNew) {
  const bug = isNew ? null : variant;
  if (bug === 'wrong-type') return ['shop.Decision.Rejected', { eventId: id, reason: 'seen' }];
  const desk = bug === 'wrong-label' ? 'south' : 'north';
  const event = {
    eventId: id,
    total: Number(price.cents) * (bug === 'wrong-total' ? 2 : 1),
    decidedAt: new Date().toISOString(),
    // The order of a map has no meaning.
    labels: isNew ? { desk, customer } : { customer, desk },
    [bug === 'wrong-branch' ? 'sms' : 'mail']: {},
  };
  return ['shop.Decision.Approved', event];
}

async function handle(order) {
  const insert = 'INSERT INTO orders VALUES ($1, $2, $3) ON CONFLICT DO NOTHING';
  const { rowCount } = await pool.query(insert, [order.id, order.customer, Number(order.price.cents)]);
  const value = await serializers[serializer](...decide(order, rowCount > 0));
  await sendRecord('decisions', { key: order.id, value: variant === 'garbled' ? value.subarray(0, 12) : value });
}

await pool.query('SELECT 1');
await connectProducer();
const consumer = kafka.consumer({ groupId: 'desk', heartbeatInterval: 300, maxWaitTimeInMs: 100 });
await consumer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({ eachMessage: ({ message }) => retrying(async () => handle(await read(message.value))) });
