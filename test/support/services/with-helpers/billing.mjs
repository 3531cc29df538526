// Books the Protobuf records of the topic `in`, and keeps their ids in a cache: node billing.mjs key-first|key-last
import { pool, transaction } from '../database.mjs';
import { kafka } from '../kafka.mjs';
import { retrying } from '../loops.mjs';

const cache = async (method, id) => (await fetch(`${process.env.CACHE_URL}/${id}`, { method })).status;

const handlers = {
  async 'key-first'(id, amount) {
    if ((await cache('PUT', id)) === 201) await pool.query('INSERT INTO payments VALUES ($1, $2)', [id, amount]);
  },
  // The cache only saves a transaction. The inbox decides.
  async 'key-last'(id, amount) {
    if ((await cache('GET', id)) === 200) return;
    await transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id]);
      if (rowCount > 0) await db.query('INSERT INTO payments VALUES ($1, $2)', [id, amount]);
    });
    await cache('PUT', id);
  },
};

// It exits if the cache is not there yet.
await cache('GET', 'health');
await pool.query('SELECT 1');
const consumer = kafka.consumer({ groupId: 'billing' });
await consumer.subscribe({ topics: ['in'], fromBeginning: true });
await consumer.run({
  // Field 1 is the id, and field 2 an amount of two bytes.
  eachMessage: async ({ message: { value } }) => {
    const [id, [, low, high]] = [value.toString('utf8', 2, 2 + value[1]), value.subarray(2 + value[1])];
    if (value[0] === 0x0a) await retrying(() => handlers[process.argv[2]](id, (low & 127) + high * 128));
  },
});
