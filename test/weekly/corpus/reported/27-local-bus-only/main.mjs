// https://github.com/KanishJebaMathewM/Truxify/issues/11285
// The bus has one method for listeners in the process, and one that also reaches Kafka. The relay calls the first,
// and marks the row as sent.
import { EventEmitter } from 'node:events';
import { enqueue, FIXED, publish, relay, serve, transaction } from '../lib.mjs';

class Bus extends EventEmitter {
  async broadcast(row) {
    this.emit(row.topic, row);
    await publish(row);
  }
}

const bus = new Bus();
bus.on('booking-events', ({ key }) => console.log(`booking ${key} is confirmed`));

serve({
  '/bookings': ({ id, customer, truck }) =>
    transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO bookings VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        id,
        customer,
        truck,
      ]);
      if (rowCount === 0) return;
      await enqueue(db, 'booking-events', id, { event_id: `booked-${id}`, booking_id: id, customer, truck });
    }),
});

relay((row) => (FIXED ? bus.broadcast(row) : bus.emit(row.topic, row)));
