// With BUG, the two writes have no transaction.

import { PrismaPg } from '@prisma/adapter-pg';
import { consumeOrders } from '../consume';
import { type Prisma, PrismaClient } from './generated/client';

const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL }) });

async function pay(client: Prisma.TransactionClient, eventId: string): Promise<void> {
  const { count } = await client.inbox.createMany({ data: { eventId }, skipDuplicates: true });
  if (count > 0) await client.payment.create({ data: { eventId } });
}

consumeOrders((eventId) =>
  process.env.BUG ? pay(prisma, eventId) : prisma.$transaction((transaction) => pay(transaction, eventId)),
);
