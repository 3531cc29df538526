id: case-c16-mail-inside-a-correct-inbox
title:
  en: A mail inside a correct inbox
  ru: Письмо внутри правильного inbox
teaches:
  en: The inbox protects what is in its transaction. A mail is not, and a rollback does not call it back.
  ru: Inbox защищает то, что в его транзакции. Письмо в неё не входит, и откат его не вернёт.

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text NOT NULL, event_id text NOT NULL, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text NOT NULL);
      CREATE TABLE mails (event_id text NOT NULL, sent_at timestamptz);
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 2 }
events:
  e1: { topic: payments, value: { event_id: e1 } }
  e2: { topic: payments, value: { event_id: e2 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0, 1: 0 } }
actors:
  C1: { database: shop, group: g, partitions: [0] }
  C2: { database: shop, group: g, partitions: [1] }
  mailer: { database: shop }
invariants:
  - one-row-per-event
  - marker-with-row
  - effect-once
  - honest-outcome

steps:
  - producer: { produce: { event: e1, partition: 0 } }
  - producer: { produce: { event: e1, partition: 1 } }
  - C1: BEGIN
  - C2: BEGIN

branches:
  mail-first:
    title: { en: "the mail, then the inbox", ru: "сначала письмо, потом inbox" }
    steps:
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C2: fetch
        as: record
        expect: { records: [e1] }
      - C1: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: { effect: { name: mail, event: e1 } }
      - C1: INSERT INTO biz VALUES (${record.event})
      - C2: { effect: { name: mail, event: e1 } }
        say:
          en: C2 sends its mail before it asks the inbox.
          ru: C2 отправляет письмо раньше, чем спрашивает inbox.
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { blocked: C1, count: 0 }
      - C1: COMMIT
        expect: { tag: COMMIT, resumed: { C2: 0 } }
        concludes: applied
      - C2: ROLLBACK
        concludes: already-applied
      - C1: { commit-offset: 1 }
      - C2: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]], shop.mails: [] }
      ledger: [[mail, e1], [mail, e1]]
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: [effect-once]
  retry-after-deadlock:
    title: { en: a retry after a deadlock, ru: повтор после взаимной блокировки }
    steps:
      - producer: { produce: { event: e2, partition: 0 } }
      - producer: { produce: { event: e2, partition: 1 } }
      - C1: fetch
        as: batch
        expect: { records: [e1, e2] }
      - C2: fetch
        as: batch
        expect: { records: [e1, e2] }
      - C1: INSERT INTO inbox VALUES ('g', 'e1') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C2: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C2: { effect: { name: mail, event: e2 } }
        say:
          en: The marker of e2 is new, so C2 sends the mail.
          ru: Маркер e2 новый, поэтому C2 отправляет письмо.
      - C1: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { blocked: C2, count: 1 }
      - C2: INSERT INTO inbox VALUES ('g', 'e1') ON CONFLICT DO NOTHING
        expect: { error: 40P01, resumed: { C1: 1 } }
      - C1: { effect: { name: mail, event: e1 } }
      - C1: { effect: { name: mail, event: e2 } }
        say:
          en: PostgreSQL has taken the marker back, and the mail is out. To C1 e2 is new as well.
          ru: Маркер PostgreSQL забрал, а письмо ушло. Для C1 событие e2 тоже новое.
      - C1: INSERT INTO biz VALUES ('e1'), ('e2')
      - C1: COMMIT
        expect: { tag: COMMIT }
        concludes: { outcome: applied, record: "${batch}" }
      - C1: { commit-offset: 2 }
      - C2: ROLLBACK
      - C2: BEGIN
      - C2: INSERT INTO inbox VALUES ('g', 'e2'), ('g', 'e1') ON CONFLICT DO NOTHING
        expect: { count: 0 }
      - C2: ROLLBACK
        concludes: { outcome: already-applied, record: "${batch}" }
      - C2: { commit-offset: 2 }
    end:
      tables: { shop.inbox: [[g, e1], [g, e2]], shop.biz: [[e1], [e2]], shop.mails: [] }
      ledger: [[mail, e2], [mail, e1], [mail, e2]]
      offsets: { g: { payments: { 0: 2, 1: 2 } } }
      violates: [effect-once]
  mail-as-a-row:
    title: { en: the mail is a row of the same transaction, ru: письмо — строка той же транзакции }
    steps:
      - C1: fetch
        as: record
      - C2: fetch
        as: record
      - C1: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz VALUES (${record.event})
      - C1: INSERT INTO mails VALUES (${record.event})
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { blocked: C1, count: 0 }
      - C1: COMMIT
        expect: { resumed: { C2: 0 } }
        concludes: applied
      - C2: ROLLBACK
        concludes: already-applied
      - mailer: { effect: { name: mail, event: e1 } }
      - mailer: UPDATE mails SET sent_at = now() WHERE sent_at IS NULL
        expect: { count: 1 }
        say:
          en: A crash between these two would still send it twice. But no consumer can.
          ru: Падение между этими двумя шагами всё же отправит его дважды. Но консюмеры — уже нет.
      - C1: { commit-offset: 1 }
      - C2: { commit-offset: 1 }
    end:
      tables:
        shop.inbox: [[g, e1]]
        shop.biz: [[e1]]
        shop.mails: [[e1, "2026-10-03 09:00:00+00"]]
      ledger: [[mail, e1]]
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: []
