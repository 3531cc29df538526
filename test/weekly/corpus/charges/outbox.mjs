import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import pg from 'pg';
import outbox from 'pg-transactional-outbox';

if (process.argv[2] === 'schema') {
  const table = { outboxOrInbox: 'outbox', schema: 'public', table: 'outbox', nextMessagesName: 'next_messages' };
  console.log(outbox.DatabaseSetup.dropAndCreateTable(table), outbox.DatabaseSetup.createPollingFunction(table));
  process.exit();
}

const config = {
  outboxOrInbox: 'outbox',
  dbListenerConfig: { connectionString: process.env.DATABASE_URL },
  settings: {
    dbSchema: 'public',
    dbTable: 'outbox',
    nextMessagesFunctionName: 'next_messages',
    enableMaxAttemptsProtection: false,
    enablePoisonousMessageProtection: false,
  },
};
const logger = outbox.getDefaultLogger();
const store = outbox.initializeMessageStorage(config, logger);
const pool = new pg.Pool(config.dbListenerConfig);
pool.on('error', console.error).on('connect', (client) => client.on('error', console.error));

async function handle({ id, payload }, client) {
  const response = await fetch(`${process.env.BANK_URL}/charges`, {
    method: 'POST',
    headers: { 'Idempotency-Key': id },
    body: JSON.stringify(payload),
  });
  if (!response.ok) throw new Error(`the bank returned ${response.status}`);
  await client.query("UPDATE orders SET status = 'paid' WHERE id = $1", [payload.id]);
}
outbox.initializePollingMessageListener(config, { handle }, logger, { messageRetryStrategy: () => true });

createServer(async (request, response) => {
  try {
    const payload = await json(request);
    await outbox.executeTransaction(await pool.connect(), async (client) => {
      const { rowCount } = await client.query('INSERT INTO orders VALUES ($1, $2) ON CONFLICT DO NOTHING', [
        payload.id,
        payload.amount,
      ]);
      const message = {
        id: randomUUID(),
        aggregateType: 'order',
        aggregateId: payload.id,
        messageType: 'placed',
        payload,
      };
      if (rowCount > 0) await store(message, client);
    });
    response.writeHead(202).end();
  } catch (error) {
    console.error(error.message);
    response.writeHead(500).end();
  }
}).listen(process.env.PORT, '127.0.0.1');
