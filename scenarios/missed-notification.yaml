id: missed-notification
title:
  en: The relay sleeps through an order
  ru: Relay проспал заказ
intro:
  en: >-
    To avoid constant polling, the relay sleeps until PostgreSQL notifies it. The shop runs NOTIFY with each outbox row,
    and Boris orders just as the relay starts.
  ru: >-
    Чтобы не опрашивать базу постоянно, relay спит до уведомления от PostgreSQL. Магазин делает NOTIFY с каждой строкой
    outbox, а Борис оформляет заказ как раз при старте relay.
teaches:
  en: >-
    A notification reaches only the sessions that listen when it is committed. To avoid a lost wake-up, run LISTEN first
    and then read the outbox, after every reconnect too. Give the wait a timeout as a fallback.
  ru: >-
    Уведомление получают только сессии, которые слушают канал в момент коммита. Чтобы его не пропустить (lost wake-up),
    сначала делайте LISTEN, а потом читайте outbox, в том числе после переподключения. Для страховки ждите с таймаутом.

databases:
  shop:
    schema: CREATE TABLE outbox (event_id text PRIMARY KEY, sent_at timestamptz)
    roles: { source: { table: outbox, event: event_id, pending: sent_at } }
topics:
  orders: { partitions: 1 }
processes:
  shop:
    program: endpoint
    database: shop
    code: |
      BEGIN
      INSERT INTO outbox VALUES (:event_id)
      NOTIFY outbox
      COMMIT
  relay:
    program: poller
    database: shop
    topic: orders
    code: |
      SELECT event_id FROM outbox WHERE sent_at IS NULL
      for each row
        send
        UPDATE outbox SET sent_at = now() WHERE event_id = :event_id
      end
      LISTEN outbox
      wait for notification
invariants: [drained]

branches:
  read-first:
    title: { en: "read, then LISTEN", ru: "сначала чтение, потом LISTEN" }
    steps:
      - run: { process: relay, until: { line: 6 } }
      - run: shop
        request: { event_id: order-2 }
      - run: relay
        until: idle
        ask:
          question:
            en: relay now runs LISTEN and waits. When will it send order-2?
            ru: Теперь relay делает LISTEN и ждёт. Когда он отправит order-2?
          answers:
            - { en: At once, ru: Сразу }
            - { en: After a few seconds, ru: Через несколько секунд }
            - { en: Only with the next order, ru: Только со следующим заказом }
          right: 3
          because:
            en: Nobody listened at the COMMIT, and PostgreSQL keeps no notification for later listeners.
            ru: В момент COMMIT канал никто не слушал, а для будущих слушателей PostgreSQL уведомления не хранит.
    end:
      tables: { shop.outbox: [[order-2, null]] }
      log: { orders: { 0: [] } }
      violates: [drained]
  listen-first:
    title: { en: "LISTEN, then read", ru: "сначала LISTEN, потом чтение" }
    always-shown: true
    processes:
      relay:
        code: |
          LISTEN outbox
          SELECT event_id FROM outbox WHERE sent_at IS NULL
          for each row
            send
            UPDATE outbox SET sent_at = now() WHERE event_id = :event_id
          end
          wait for notification
    steps:
      - run: { process: relay, until: { line: 7 } }
      - run: shop
        request: { event_id: order-2 }
      - run: relay
        until: idle
        ask:
          question:
            en: The notification arrived before relay began to wait. What will relay do?
            ru: Уведомление пришло раньше, чем relay начал ждать. Что он сделает?
          answers:
            - { en: Read the outbox again, ru: Снова прочитает outbox }
            - { en: Sleep until the next order, ru: Уснёт до следующего заказа }
          right: 1
          because:
            en: The notification is already in its connection, so the wait ends at once.
            ru: Уведомление уже лежит в его соединении, поэтому ожидание сразу заканчивается.
    end:
      tables: { shop.outbox: [{ event_id: order-2 }] }
      log: { orders: { 0: [order-2] } }
      violates: []
