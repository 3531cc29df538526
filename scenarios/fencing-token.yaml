id: fencing-token
title:
  en: A worker outlives its lease
  ru: Воркер пережил свой lease
intro:
  en: >-
    Two workers ship the shop's orders. A worker leases a job for 30 seconds, so that the other one can take over after a
    crash.
  ru: >-
    Заказы магазина отгружают два воркера. Воркер берёт задачу в аренду (lease) на 30 секунд, чтобы после его падения
    её подхватил другой.
teaches:
  en: >-
    A lease can expire while its holder is only paused, and the holder does not notice. Give each lease a higher number,
    a fencing token, and check it in the transaction that does the work.
  ru: >-
    Lease может истечь, пока владелец просто завис, и тот этого не заметит. Выдавайте с каждым lease растущий номер,
    fencing token, и проверяйте его в одной транзакции с самой работой.

databases:
  shop:
    schema: |
      CREATE TABLE jobs (order_id text PRIMARY KEY, done boolean DEFAULT false, token int DEFAULT 0, lease_until timestamptz);
      CREATE TABLE shipments (order_id text, token int);
    rows: { jobs: [{ order_id: order-2 }] }
processes:
  worker:
    program: poller
    database: shop
    instances: 2
    code: |
      UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s'
        WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
        RETURNING order_id, token
      for each row
        BEGIN
        UPDATE jobs SET done = true WHERE order_id = :order_id
        if row
          INSERT INTO shipments VALUES (:order_id, :token)
        end
        COMMIT
      end
invariants:
  - once-per-fact: { name: one-shipment-per-order, table: shop.shipments, fact: order_id }
  - name: every-order-ships
    when: eventually
    sql: SELECT order_id FROM jobs EXCEPT SELECT order_id FROM shipments
    message: { en: An order was never shipped., ru: Заказ так и не отгрузили. }

steps:
  - run: { process: worker-1, until: { line: 5 } }
    say:
      en: worker-1 leases Boris's order, and stalls in a long garbage collection pause.
      ru: worker-1 берёт заказ Бориса и зависает в долгой паузе сборщика мусора.
  - advance: 31s
  - run: worker-2

branches:
  lease-only:
    title: { en: only a lease, ru: только lease }
    steps:
      - run: worker-1
        ask:
          question:
            en: worker-1 continues after its lease has expired. What happens?
            ru: worker-1 продолжает работу, хотя его lease истёк. Что произойдёт?
          answers:
            - { en: It ships the order again, ru: Он отгрузит заказ ещё раз }
            - { en: PostgreSQL rejects its writes, ru: PostgreSQL отклонит его записи }
          right: 1
          because:
            en: The lease is only a value in a row, and worker-1 never reads it again.
            ru: Lease — всего лишь значение в строке, и worker-1 его больше не проверяет.
    end:
      tables:
        shop.jobs: [{ order_id: order-2, done: t, token: 2 }]
        shop.shipments: [[order-2, 1], [order-2, 2]]
      violates: [one-shipment-per-order]
  fenced:
    title: { en: the write checks the token, ru: запись проверяет token }
    always-shown: true
    processes:
      worker:
        code: |
          UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s'
            WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
            RETURNING order_id, token
          for each row
            BEGIN
            UPDATE jobs SET done = true WHERE order_id = :order_id AND token = :token
            if row
              INSERT INTO shipments VALUES (:order_id, :token)
            end
            COMMIT
          end
    steps:
      - run: worker-1
        ask:
          question:
            en: Now its UPDATE also requires the token of its lease. What does it get?
            ru: Теперь его UPDATE требует ещё и token своего lease. Что он получит?
          answers:
            - { en: An error, ru: Ошибку }
            - { en: No row, ru: Ни одной строки }
            - { en: One row, ru: Одну строку }
          right: 2
          because:
            en: worker-1 has token 1, but the job has token 2, so worker-1 skips the shipment.
            ru: У worker-1 token 1, а у задачи уже 2, поэтому отгрузку worker-1 пропускает.
    end:
      tables:
        shop.jobs: [{ order_id: order-2, done: t, token: 2 }]
        shop.shipments: [[order-2, 2]]
      violates: []
