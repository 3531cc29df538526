id: outlive-the-lease
title:
  en: Make the lease safe
  ru: Сделайте lease безопасным
teaches:
  en: >-
    A worker can stall right after any check, so checking a lease before the write proves nothing. The transaction that
    does the work must itself verify that the job is still this worker's to finish, for example with a fencing token.
  ru: >-
    Воркер может зависнуть сразу после любой проверки, поэтому проверять lease перед записью бесполезно. Транзакция,
    которая делает работу, должна сама убедиться, что воркер ещё вправе завершить задачу, например по fencing token.

survives: [pauses, outages, backlog]
challenge:
  goal:
    en: >-
      Give every order exactly one label and one row in shipments. Two workers ship orders, and either can stall at any
      line for longer than its lease. Keep the lease: "effect label" may be repeated only after a fault, or 30 seconds
      after the claim. If a worker is stuck in that call, the other must then ship the order within two minutes. jobs
      has an unused integer column, token. Every order has a customer.
    ru: >-
      Создайте на каждый заказ ровно одну этикетку (label) и одну строку в shipments. Заказы отгружают два воркера, и
      любой может зависнуть на любой строке дольше, чем длится его lease. Сохраните lease: повторять «effect label»
      можно только после сбоя или через 30 секунд после захвата задачи. Если воркер так и висит на этом вызове, у
      другого есть ещё две минуты, чтобы отгрузить заказ. В jobs есть свободный целочисленный столбец token. Клиент есть
      у каждого заказа.
  backlog: { event_id: "order-${n}" }
  searches:
    main: { instances: { worker: 2 }, max-faults: 0 }
    two-workers: { instances: { worker: 2 }, runs-last: [worker], max-faults: 0 }
    one-worker: { instances: { worker: 1 }, runs-last: [worker] }
    other-orders: { instances: { worker: 1 }, runs-last: [worker] }
    two-customers: { instances: { worker: 1 }, runs-last: [worker] }
  scripted: [takeover, short-stall, second-takeover, takeover-after-outage]
  inputs:
    order:
      ids: event_id
      fields: { customer: [Anna, Boris, Vera] }
  losses:
    every-order-ships-once:
      duplicated:
        en: ${customer}'s ${event_id} was shipped ${times}.
        ru: Заказ ${event_id} (${customer}) отгрузили ${times}.
      missing:
        en: ${customer}'s ${event_id} was never shipped.
        ru: Заказ ${event_id} (${customer}) так и не отгрузили.
      wrong:
        en: The shipment of ${event_id} is not addressed to ${customer}.
        ru: В отгрузке заказа ${event_id} указан не тот получатель, а нужен ${customer}.
    every-order-has-one-label:
      duplicated:
        en: The label for ${customer}'s ${event_id} was printed ${times}.
        ru: Этикетку для заказа ${event_id} (${customer}) напечатали ${times}.
      missing:
        en: ${customer}'s ${event_id} never got a label.
        ru: Заказ ${event_id} (${customer}) остался без этикетки.
    one-worker-at-a-time:
      duplicated:
        en: The label for ${customer}'s ${event_id} was requested ${times} in less than 30 seconds, without a fault.
        ru: Этикетку для ${event_id} (${customer}) запросили ${times} меньше чем за 30 секунд, хотя сбоев не было.
  hints:
    - en: The starter code's SELECT finds a lease that has not expired. Whose lease is it? And is it still valid one line later?
      ru: В исходном коде SELECT находит lease, который ещё не истёк. Но чей он? И будет ли он действовать строкой ниже?
    - en: Give each lease its own number. Increase token in the first UPDATE, and return it.
      ru: Дайте каждому lease свой номер. Увеличивайте token в первом UPDATE и возвращайте его.
    - en: >-
        Start the transaction with UPDATE jobs SET done = true WHERE ... AND token = :token. Insert the shipment only if
        that changes a row.
      ru: >-
        Начните транзакцию с UPDATE jobs SET done = true WHERE ... AND token = :token. Добавляйте отгрузку, только если
        он изменил строку.
  solution:
    code:
      worker: |
        UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s'
          WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
          RETURNING event_id, customer, token
        for each row
          effect label key :event_id
          BEGIN
          UPDATE jobs SET done = true WHERE event_id = :event_id AND token = :token
          if row
            INSERT INTO shipments VALUES (:event_id, :customer)
          end
          COMMIT
        end
  must-lose:
    token-checked-before-the-transaction:
      code:
        worker: |
          UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s'
            WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
            RETURNING event_id, customer, token
          for each row
            effect label key :event_id
            SELECT 1 FROM jobs WHERE event_id = :event_id AND token = :token
            if row
              BEGIN
              INSERT INTO shipments VALUES (:event_id, :customer)
              UPDATE jobs SET done = true WHERE event_id = :event_id
              COMMIT
            end
          end
    row-locked-during-the-call:
      code:
        worker: |
          UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s'
            WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
            RETURNING event_id, customer, token
          for each row
            BEGIN
            UPDATE jobs SET done = true WHERE event_id = :event_id AND token = :token
            if row
              INSERT INTO shipments VALUES (:event_id, :customer)
              effect label key :event_id
            end
            COMMIT
          end
    transaction-for-the-first-job-only:
      code:
        worker: |
          UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s'
            WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
            RETURNING event_id, customer, token
          BEGIN
          for each row
            effect label key :event_id
            UPDATE jobs SET done = true WHERE event_id = :event_id AND token = :token
            if row
              INSERT INTO shipments VALUES (:event_id, :customer)
            end
            COMMIT
          end
    one-transaction-for-all-jobs:
      code:
        worker: |
          UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s'
            WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
            RETURNING event_id, customer, token
          BEGIN
          for each row
            effect label key :event_id
            UPDATE jobs SET done = true WHERE event_id = :event_id AND token = :token
            if row
              INSERT INTO shipments VALUES (:event_id, :customer)
            end
          end
          COMMIT
    # The time for a takeover is the same after any number of attempts.
    growing-lease:
      code:
        worker: |
          UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s' + interval '10s' * token
            WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
            RETURNING event_id, customer, token
          for each row
            effect label key :event_id
            BEGIN
            UPDATE jobs SET done = true WHERE event_id = :event_id AND token = :token
            if row
              INSERT INTO shipments VALUES (:event_id, :customer)
            end
            COMMIT
          end
    # Two ids may end with the same number.
    label-by-number:
      code:
        worker: |
          SELECT event_id, customer, split_part(event_id, '-', 2) AS order_no FROM jobs WHERE NOT done AND (lease_until IS NULL OR lease_until < now()) ORDER BY created_at
          for each row
            UPDATE jobs SET lease_until = now() + interval '30s' WHERE event_id = :event_id AND NOT done AND (lease_until IS NULL OR lease_until < now())
            if row
              effect label key :order_no
              WITH finished AS (UPDATE jobs SET done = true WHERE event_id = :event_id AND NOT done RETURNING event_id, customer) INSERT INTO shipments (event_id, customer) SELECT event_id, customer FROM finished
            end
          end
    # An id need not end with a number.
    id-as-number:
      code:
        worker: |
          SELECT event_id, customer FROM jobs WHERE NOT done AND (lease_until IS NULL OR lease_until < now()) ORDER BY created_at, split_part(event_id, '-', 2)::integer
          for each row
            UPDATE jobs SET lease_until = now() + interval '30s' WHERE event_id = :event_id AND NOT done AND (lease_until IS NULL OR lease_until < now())
            if row
              effect label key :event_id
              WITH finished AS (UPDATE jobs SET done = true WHERE event_id = :event_id AND NOT done RETURNING event_id, customer) INSERT INTO shipments (event_id, customer) SELECT event_id, customer FROM finished
            end
          end

databases:
  warehouse:
    schema: |
      CREATE TABLE jobs (
        event_id text PRIMARY KEY, customer text, created_at timestamptz DEFAULT now(),
        done boolean NOT NULL DEFAULT false, lease_until timestamptz, token integer NOT NULL DEFAULT 0
      );
      CREATE TABLE shipments (event_id text, customer text, shipped_at timestamptz DEFAULT clock_timestamp());
topics:
  orders: { partitions: 1 }
events:
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris } }
  order-7: { topic: orders, value: { event_id: order-7, customer: Vera } }
  order-3: { topic: orders, value: { event_id: order-3, customer: Vera } }
groups:
  intake: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  intake:
    program: handler
    database: warehouse
    group: intake
    code: |
      INSERT INTO jobs VALUES (:event_id, :customer) ON CONFLICT DO NOTHING
      commit offset
  worker:
    program: poller
    database: warehouse
    instances: 2
    code: |
      UPDATE jobs SET lease_until = now() + interval '30s'
        WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
        RETURNING event_id, customer
      for each row
        effect label key :event_id
        SELECT 1 FROM jobs WHERE event_id = :event_id AND lease_until > now()
        if row
          BEGIN
          INSERT INTO shipments VALUES (:event_id, :customer)
          UPDATE jobs SET done = true WHERE event_id = :event_id
          COMMIT
        end
      end
recovery: 1d
invariants:
  - copy-matches-source:
      name: every-order-ships-once
      copy: warehouse.shipments
      topic: orders
      key: event_id
      columns: [customer]
  - once-per-fact: { name: every-order-has-one-label, effect: label, fact: event_id, topic: orders }
  - drained
define:
  failed-call:
    - { run: worker-1, fault: { effect: lost-request } }
    - advance: 3m

branches:
  main:
    title: { en: Boris, ru: Борис }
    steps:
      - shop: { produce: order-2 }
      - run: intake
      - run: { process: worker-1, until: effect }
      - advance: 31s
      - run: worker-2
      - run: worker-1
    end:
      violates: [every-order-ships-once]
  takeover:
    title: { en: A worker is stuck for an hour, ru: Воркер завис на час }
    invariants:
      - name: expired-lease-is-taken-over
        # Checked during the stall, because a worker can insert its shipment in time and commit it an hour later.
        when: always
        sql: |
          SELECT event_id FROM jobs LEFT JOIN shipments USING (event_id)
          WHERE event_id = 'order-2' AND coalesce(shipped_at, now()) > created_at + interval '3 minutes'
        message:
          en: worker-1 was stuck for an hour, and worker-2 did not take its order over in time.
          ru: worker-1 завис на час, а worker-2 не забрал его заказ вовремя.
    steps:
      - shop: { produce: order-2 }
      - run: intake
      - run: { process: worker-1, until: effect }
      - advance: 31s
      - run: worker-2
      - advance: 119s
      - { run: worker-2, times: 2 }
      - advance: 1h
      # The commit of a new job makes the invariant check the old one.
      - shop: { produce: order-7 }
      - run: intake
      - run: worker-1
  short-stall:
    title: { en: A worker is stuck for 29 seconds, ru: Воркер завис на 29 секунд }
    invariants: &no-repeat
      - once-per-fact: { name: one-worker-at-a-time, effect: label, fact: event_id, count-repeats: true }
    steps:
      - shop: { produce: order-2 }
      - run: intake
      - run: { process: worker-1, until: effect }
      - advance: 29s
      - { run: worker-2, times: 2 }
      - run: worker-1
  two-workers:
    title: { en: Two workers poll at once, ru: Два воркера ищут задачу одновременно }
    invariants: *no-repeat
    steps:
      - shop: { produce: order-2 }
      - run: intake
      - run: worker-1
      - run: worker-2
  one-worker:
    title: { en: Another order, ru: Другой заказ }
    steps:
      - shop: { produce: order-7 }
      - run: intake
      - run: worker-1
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    steps:
      - shop: { produce: [order-7, order-3] }
      - { run: intake, times: 2 }
      - run: worker-1
  two-customers:
    title: { en: Two customers, ru: Два клиента }
    steps:
      - shop: { produce: [order-7, order-2] }
      - { run: intake, times: 2 }
      - run: worker-1
  second-takeover:
    title: { en: A worker is stuck on its second order, ru: Воркер завис на втором заказе }
    invariants:
      - name: expired-lease-is-taken-over
        when: always
        sql: |
          SELECT event_id FROM jobs LEFT JOIN shipments USING (event_id)
          WHERE event_id = 'order-7' AND coalesce(shipped_at, now()) > created_at + interval '3 minutes'
        message:
          en: worker-1 was stuck on its second order for an hour, and worker-2 did not take it over in time.
          ru: worker-1 на час завис на втором заказе, а worker-2 не забрал этот заказ вовремя.
    steps:
      - shop: { produce: [order-2, order-7] }
      - { run: intake, times: 2 }
      # Code that handles one job per poll does not pause here, and leaves the second order to worker-2.
      - run: { process: worker-1, until: { operation: effect, occurrence: 2 } }
      - advance: 31s
      - run: worker-2
      - advance: 119s
      - { run: worker-2, times: 2 }
      - advance: 1h
      - shop: { produce: order-3 }
      - run: intake
      - run: worker-1
  takeover-after-outage:
    title: { en: A worker is stuck after an outage, ru: Воркер завис после серии сбоев }
    invariants:
      - name: expired-lease-is-taken-over
        when: always
        sql: |
          SELECT event_id FROM jobs LEFT JOIN shipments USING (event_id)
          WHERE event_id = 'order-2' AND coalesce(shipped_at, now()) > created_at + interval '25 hours 3 minutes'
        message:
          en: After many failed calls, worker-1 was stuck for an hour, and worker-2 did not take its order over in time.
          ru: После серии неудачных вызовов worker-1 завис на час, а worker-2 не забрал его заказ вовремя.
    steps:
      - shop: { produce: order-2 }
      - run: intake
      - { do: failed-call, times: 20 }
      # Code may back off after a failed call, so it gets the whole recovery time.
      - advance: 1d
      - run: { process: worker-1, until: effect }
      - advance: 31s
      - run: worker-2
      - advance: 119s
      - { run: worker-2, times: 2 }
      - advance: 1h
      - shop: { produce: order-7 }
      - run: intake
      - run: worker-1
