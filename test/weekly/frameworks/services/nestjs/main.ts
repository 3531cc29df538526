// With BUG, the handler does not wait for the payment.

import 'reflect-metadata';
import { Controller, Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { Pool } from 'pg';

@Injectable()
class Payments {
  readonly #pool = new Pool({ connectionString: process.env.DATABASE_URL });

  async pay(eventId: string): Promise<void> {
    await this.#pool.query(
      `WITH added AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING event_id)
       INSERT INTO payments (event_id) SELECT event_id FROM added`,
      [eventId],
    );
  }
}

@Controller()
class OrdersController {
  constructor(readonly payments: Payments) {}

  @EventPattern('orders')
  async handle(order: { event_id: string }): Promise<void> {
    const paying = this.payments.pay(order.event_id);
    if (process.env.BUG) paying.catch(console.error);
    else await paying;
  }
}

@Module({ controllers: [OrdersController], providers: [Payments] })
class BillingModule {}

NestFactory.createMicroservice<MicroserviceOptions>(BillingModule, {
  transport: Transport.KAFKA,
  options: { client: { brokers: [process.env.KAFKA_BROKERS!] }, consumer: { groupId: 'billing' } },
}).then((service) => service.listen());
