id: payment-provider
title:
  en: A consumer calls a payment provider
  ru: Консьюмер вызывает платёжный сервис
intro:
  en: >-
    Boris orders for 300, and billing charges his card through a payment provider. It makes the call inside the
    transaction that writes its inbox.
  ru: >-
    Борис делает заказ на 300, и billing списывает деньги с карты через платёжный сервис. Вызов идёт внутри транзакции,
    которая пишет в inbox.
teaches:
  en: >-
    An inbox protects only the writes of its own transaction, because a rollback cannot undo an external call. Send an
    idempotency key that is the same on every attempt, such as the event id, and let the provider drop the repeats.
  ru: >-
    Inbox защищает только записи своей транзакции: внешний вызов rollback не отменит. Передавайте ключ идемпотентности,
    одинаковый во всех попытках, например id события, и повторы отбросит сам сервис.

databases:
  billing:
    schema: CREATE TABLE inbox (event_id text PRIMARY KEY)
topics:
  orders: { partitions: 1 }
events:
  order-2: { topic: orders, key: Boris, value: { event_id: order-2, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        effect charge
      end
      COMMIT
      commit offset
invariants:
  - once-per-fact: { name: one-charge-per-order, effect: charge, fact: event_id, topic: orders }

steps:
  - shop: { produce: order-2 }
  - run: billing
    fault: { line: 4, kind: lost-reply }
    say:
      en: The card is charged, but billing sees only a timeout.
      ru: Деньги списаны, но billing видит только таймаут.

branches:
  no-key:
    title: { en: only an inbox, ru: только inbox }
    steps:
      - run: billing
        ask:
          question:
            en: billing reads order-2 again. Will the inbox stop a second charge?
            ru: billing снова читает order-2. Спасёт ли inbox от второго списания?
          answers:
            - { en: "Yes, it has the order", ru: "Да, заказ в нём есть" }
            - { en: "No, it is empty", ru: "Нет, он пуст" }
          right: 2
          because:
            en: The rollback removed the inbox row, but not the charge.
            ru: Rollback отменил строку в inbox, но не списание.
    end:
      tables: { billing.inbox: [[order-2]] }
      log: { orders: { 0: [order-2] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, order-2], [charge, order-2]]
      violates: [one-charge-per-order]
  with-key:
    title: { en: the event id as an idempotency key, ru: id события как ключ идемпотентности }
    always-shown: true
    processes:
      billing:
        code: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            effect charge key :event_id
          end
          COMMIT
          commit offset
    steps:
      - run: billing
        ask:
          question:
            en: The first call had the key order-2. What happens on the retry?
            ru: Первый вызов ушёл с ключом order-2. Что будет при ретрае?
          answers:
            - { en: billing skips the call, ru: billing пропустит вызов }
            - { en: The provider charges again, ru: Сервис спишет ещё раз }
            - { en: The provider only confirms, ru: Сервис только подтвердит }
          right: 3
          because:
            en: billing must call again, but the provider has stored the key together with the charge.
            ru: billing обязан повторить вызов, но сервис сохранил ключ вместе со списанием.
    end:
      tables: { billing.inbox: [[order-2]] }
      log: { orders: { 0: [order-2] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, order-2]]
      violates: []
