// Loggers, id generators with a pool of random bytes, and a warning that prints once.

import { createRequire } from 'node:module';
import { Kafka } from 'kafkajs';
import { nanoid } from 'nanoid';
import pino from 'pino';
import winston from 'winston';

const { v4 } = createRequire(import.meta.url)('uuid');
const loggers = [pino(), winston.createLogger({ transports: [new winston.transports.Console()] })];

const payOnceSql = `WITH added AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING *)
  INSERT INTO payments TABLE added`;

export function billing({ pool }) {
  // It never connects.
  new Kafka({ brokers: ['127.0.0.1:1'] }).producer();
  return async (record) => {
    for (const logger of loggers) logger.info(`trace ${nanoid()}`);
    await pool.query('SELECT $1::text, $2::text', [v4(), nanoid()]);
    await pool.query(payOnceSql, [record.value.event_id]);
    await record.commitOffset();
  };
}
