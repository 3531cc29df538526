id: case-c15-lease-runs-out
title:
  en: The lease runs out while the work goes on
  ru: Аренда истекла, а работа продолжается
teaches:
  en: "A lease bounds how long others wait, not how long the work takes. An owner and epoch check protects the row that it guards, and nothing else: only what is in the same transaction is done once."
  ru: "Аренда ограничивает ожидание других, а не длительность работы. Проверка владельца и эпохи защищает только саму строку: один раз выполняется лишь то, что в той же транзакции."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (
        event_id text PRIMARY KEY, status text NOT NULL, owner text, epoch int NOT NULL, lease_until timestamptz
      );
      CREATE TABLE biz (event_id text, by text);
    roles: { marker: inbox, effect: biz }
actors:
  C1: { database: shop }
  C2: { database: shop }
  sweeper: { database: shop }
invariants:
  - one-row-per-event

steps:
  - C1: INSERT INTO inbox VALUES ('e1', 'pending', 'C1', 1, now() + interval '6 seconds') RETURNING epoch
    as: claim
    expect: { rows: [[1]] }
    say:
      en: C1 claims e1 for six seconds and goes to work.
      ru: C1 арендует e1 на шесть секунд и принимается за работу.
  - advance: 7s
  - sweeper: UPDATE inbox SET status = 'free', owner = NULL WHERE status = 'pending' AND lease_until < now()
    expect: { count: 1 }
    say:
      en: To the sweeper C1 looks dead. It is only slow.
      ru: Для уборщика C1 выглядит мёртвым, а он просто медленный.
  - C2: UPDATE inbox SET status = 'pending', owner = 'C2', epoch = epoch + 1, lease_until = now() + interval '6 seconds' WHERE event_id = 'e1' AND status = 'free' RETURNING epoch
    as: claim
    expect: { rows: [[2]] }

branches:
  no-owner-check:
    title:
      en: whoever finishes sets the status
      ru: статус ставит любой, кто закончил
    steps:
      - C1: INSERT INTO biz VALUES ('e1', 'C1')
      - C1: UPDATE inbox SET status = 'done' WHERE event_id = 'e1'
        expect: { count: 1 }
        say:
          en: C1 writes "done" into a claim that belongs to C2.
          ru: C1 пишет done в аренду, которая принадлежит C2.
      - C2: INSERT INTO biz VALUES ('e1', 'C2')
      - C2: UPDATE inbox SET status = 'failed' WHERE event_id = 'e1'
        expect: { count: 1 }
        say:
          en: C2 fails in a later step of its work, and overwrites "done".
          ru: C2 падает на одном из следующих шагов и затирает done.
    end:
      tables:
        shop.inbox: [{ event_id: e1, status: failed, owner: C2, epoch: 2 }]
        shop.biz: [[e1, C1], [e1, C2]]
      violates: [one-row-per-event]
  epoch-check:
    title:
      en: owner and epoch are checked, the effect stands apart
      ru: владелец и эпоха проверяются, эффект — отдельно
    steps:
      - C1: INSERT INTO biz VALUES ('e1', 'C1')
      - C1: UPDATE inbox SET status = 'done' WHERE event_id = 'e1' AND owner = 'C1' AND epoch = ${claim}
        expect: { count: 0 }
        say:
          en: "0 rows: C1 learns that the claim is no longer its own. Its effect is committed all the same."
          ru: "0 строк: C1 узнаёт, что аренда уже не его. Но его эффект уже закоммичен."
      - C2: INSERT INTO biz VALUES ('e1', 'C2')
      - C2: UPDATE inbox SET status = 'done' WHERE event_id = 'e1' AND owner = 'C2' AND epoch = ${claim}
        expect: { count: 1 }
    end:
      tables:
        shop.inbox: [{ event_id: e1, status: done, owner: C2, epoch: 2 }]
        shop.biz: [[e1, C1], [e1, C2]]
      violates: [one-row-per-event]
  same-transaction:
    title:
      en: the effect is in the transaction of the check
      ru: эффект в одной транзакции с проверкой
    steps:
      - C1: BEGIN
      - C1: INSERT INTO biz VALUES ('e1', 'C1')
      - C1: UPDATE inbox SET status = 'done' WHERE event_id = 'e1' AND owner = 'C1' AND epoch = ${claim}
        expect: { count: 0 }
      - C1: ROLLBACK
        expect: { tables: { shop.biz: [] } }
        say:
          en: C1 takes its effect back with the same transaction in which it lost.
          ru: C1 откатывает эффект той же транзакцией, в которой проиграл.
      - C2: BEGIN
      - C2: INSERT INTO biz VALUES ('e1', 'C2')
      - C2: UPDATE inbox SET status = 'done' WHERE event_id = 'e1' AND owner = 'C2' AND epoch = ${claim}
        expect: { count: 1 }
      - C2: COMMIT
        expect: { tag: COMMIT }
    end:
      tables:
        shop.inbox: [{ event_id: e1, status: done, owner: C2, epoch: 2 }]
        shop.biz: [[e1, C2]]
      violates: []
