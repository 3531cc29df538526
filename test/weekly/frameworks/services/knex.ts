// With BUG, the result of the insert into the inbox is ignored.

import knex from 'knex';
import { consumeOrders } from './consume';

const database = knex({ client: 'pg', connection: process.env.DATABASE_URL });

consumeOrders((eventId) =>
  database.transaction(async (transaction) => {
    const added = await transaction('inbox').insert({ event_id: eventId }).onConflict().ignore().returning('event_id');
    if (added.length > 0 || process.env.BUG) await transaction('payments').insert({ event_id: eventId });
  }),
);
