// With BUG, the inbox row is written outside the transaction.

import { Column, DataSource, Entity, PrimaryColumn, PrimaryGeneratedColumn } from 'typeorm';
import { consumeOrders } from './consume';

@Entity('inbox')
class Inbox {
  @PrimaryColumn('text', { name: 'event_id' })
  eventId!: string;
}

@Entity('payments')
class Payment {
  @PrimaryGeneratedColumn()
  id!: number;

  @Column('text', { name: 'event_id' })
  eventId!: string;
}

const source = new DataSource({
  type: 'postgres',
  url: process.env.DATABASE_URL,
  entities: [Inbox, Payment],
  synchronize: true,
});

function pay(eventId: string): Promise<void> {
  return source.transaction(async (manager) => {
    if (await manager.existsBy(Inbox, { eventId })) return;
    await (process.env.BUG ? source.manager : manager).insert(Inbox, { eventId });
    await manager.insert(Payment, { eventId });
  });
}

source.initialize().then(() => consumeOrders(pay));
