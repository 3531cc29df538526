id: qualified-names
title: A schema with qualified names, as pg_dump writes them
databases:
  billing:
    schema: |
      CREATE TYPE public.payment_state AS ENUM ('new', 'paid');
      CREATE TABLE public.payments (id integer NOT NULL, event_id text, state public.payment_state DEFAULT 'paid'::public.payment_state);
      CREATE SEQUENCE public.payments_id_seq OWNED BY public.payments.id;
      ALTER TABLE ONLY public.payments ALTER COLUMN id SET DEFAULT nextval('public.payments_id_seq'::regclass);
      CREATE SCHEMA messaging;
      CREATE TABLE messaging.inbox (event_id text PRIMARY KEY);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1 } }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  reader: { database: billing }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        INSERT INTO billing.payments (event_id) VALUES (:event_id)
      end
      COMMIT
      commit offset
invariants: [one-row-per-event, drained]
steps:
  - shop: { produce: order-1 }
  - run: billing
    fault: { commit-offset: crash-before }
  - reader: SELECT event_id, state FROM billing.payments JOIN billing.inbox USING (event_id)
