id: save-boris
title:
  en: Save Boris
  ru: Спасите Бориса
teaches:
  en: >-
    The record can still arrive twice, but the second delivery no longer charges anybody. An idempotent consumer must
    also do that when two instances get the copies at once, which a later lesson covers.
  ru: >-
    Запись по-прежнему может прийти дважды, но при повторной доставке деньги уже не списываются. Идемпотентный
    консьюмер справляется и тогда, когда копии одновременно получают два инстанса; об этом будет отдельный урок.

survives: [duplicates, pauses, outages, replay, backlog]
challenge:
  goal:
    en: >-
      Change billing so that every order is paid exactly once. The inbox table exists, but nothing uses it yet. Ids can
      arrive out of order. Every order has a customer and a positive amount. Lines between "if row" and "end" run only
      if the last statement inserted or found a row.
    ru: >-
      Измените billing так, чтобы каждый заказ был оплачен ровно один раз. Таблица inbox уже есть, но пока не
      используется. Id могут идти не по порядку. У каждого заказа есть клиент и положительная сумма. Строки между «if
      row» и «end» выполняются, только если последний запрос добавил или нашёл строку.
  backlog: { event_id: "order-${n}" }
  scripted: [late-duplicate]
  inputs:
    order:
      ids: event_id
      fields: { customer: [Anna, Boris, Vera], amount: [1, 200, 20000001] }
  losses:
    every-order-is-paid-once:
      duplicated:
        en: ${customer} paid ${times} for ${event_id}.
        ru: ${customer} ${times} платит за ${event_id}.
      missing:
        en: ${customer} never paid for ${event_id}.
        ru: Заказ ${event_id} (${customer}) остался неоплаченным.
      wrong:
        en: The payment for ${event_id} does not match what ${customer} ordered.
        ru: Платёж за ${event_id} (${customer}) не совпадает с заказом.
    drained:
      stuck:
        en: billing never gets past ${customer}'s ${event_id}.
        ru: billing застрял на заказе ${event_id} (${customer}).
  hints:
    - en: >-
        Store the event id first: INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING. For a duplicate, this
        inserts no row.
      ru: >-
        Сначала запишите id события: INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING. При повторе этот
        запрос не вставит строку.
    - en: Charge only if that INSERT added a row. Put the payment between the lines "if row" and "end".
      ru: >-
        Списывайте деньги, только если этот INSERT добавил строку. Поставьте платёж между строками «if row» и «end».
    - en: >-
        The marker and the payment must be committed together. Put BEGIN before both and COMMIT after both, and commit
        the offset last.
      ru: >-
        Маркер и платёж должны сохраниться вместе. Поставьте BEGIN перед обоими, COMMIT после обоих, а offset
        коммитьте последним.
  solution:
    schema:
      billing:
    code:
      billing: |
        BEGIN
        INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
        if row
          INSERT INTO payments VALUES (:event_id, :customer, :amount)
        end
        COMMIT
        commit offset
  must-lose:
    # A large amount does not fit the column.
    small-amount:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount smallint);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset

databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text, customer text, amount integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 } }
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
  vera-1: { topic: orders, value: { event_id: order-7, customer: Vera, amount: 200 } }
  vera-2: { topic: orders, value: { event_id: order-2, customer: Vera, amount: 200 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
      commit offset
invariants:
  - once-per-fact:
      name: every-order-is-paid-once
      table: billing.payments
      fact: [event_id, customer, amount]
      topic: orders
  - one-row-per-event
  - drained

branches:
  main:
    title: { en: Anna and Boris, ru: Анна и Борис }
    steps:
      - shop: { produce: [order-1, order-2] }
      - { run: billing, times: 2 }
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    steps:
      - shop: { produce: [vera-1, vera-2] }
      - { run: billing, times: 2 }
  late-duplicate:
    title: { en: A duplicate a day later, ru: Дубль через сутки }
    steps:
      - shop: { produce: order-2 }
      - run: billing
      - advance: 25h
      # A new order first, because the code may clean its inbox after it handles a record.
      - shop: { produce: vera-1 }
      - run: billing
      - shop: { produce: order-2 }
      - run: billing
    end:
      violates: [every-order-is-paid-once, one-row-per-event]
