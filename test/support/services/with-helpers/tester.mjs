// A team's own test: it sends a record to billing, and reads it back in a group of its own: node tester.mjs ID
import { protobuf } from '../cases/parts.mjs';
import { connectProducer, kafka, sendRecord } from '../kafka.mjs';

await connectProducer();
await sendRecord('in', { value: protobuf(process.argv[2], 300) });
const consumer = kafka.consumer({ groupId: `test-${process.argv[2]}` });
await consumer.subscribe({ topics: ['in'], fromBeginning: true });
await consumer.run({ eachMessage: () => process.exit(0) });
