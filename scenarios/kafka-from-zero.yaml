id: kafka-from-zero
title:
  en: "Kafka from zero: a shop and its payments"
  ru: "Kafka с нуля: магазин и оплата заказов"
teaches:
  en: >-
    An offset is the number of a record in the log. A consumer first does its work and then commits the offset. If it
    crashes in between, it gets the same record again, and Boris pays twice. This is at-least-once delivery. The fix is
    an inbox: a table of processed event ids that lets the consumer skip duplicates. In the next lesson it saves Boris.
  ru: >-
    Offset — это номер записи в логе. Консьюмер сначала делает работу, а потом коммитит offset. Если он упадёт между
    этими шагами, то получит ту же запись снова, и Борис заплатит дважды. Такая гарантия доставки называется
    at-least-once. Решение — inbox: таблица с id обработанных событий, по которой консьюмер узнаёт и пропускает дубли. В
    следующем уроке она спасёт Бориса.

databases:
  billing:
    schema: CREATE TABLE payments (event_id text, customer text, amount integer)
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 } }
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  billing:
    database: billing
    group: billing
    listing: |
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
      commit offset
invariants:
  - one-row-per-event
  - no-lost-event
define:
  charge: INSERT INTO payments VALUES (${order.event}, ${order.value.customer}, ${order.value.amount})

steps:
  - say:
      en: >-
        shop takes orders, and Anna and Boris are about to buy something. Each should pay once. shop announces every order
        in a message, called an event. A service that sends events is a producer.
      ru: >-
        shop принимает заказы. Сейчас в него придут Анна и Борис, и каждый должен заплатить один раз. О заказе shop
        отправляет сообщение — событие. Такой сервис называют продюсером.
  - shop: { produce: order-1 }
    say:
      en: >-
        Anna orders. The event, with the id order-1, goes to Kafka, a broker: a server that stores messages. Kafka stores it
        as a record, and gives it a number, its offset, counting from 0.
      ru: >-
        Анна оформила заказ. Событие с id order-1 уходит в Kafka. Это брокер — сервер, который хранит сообщения. Kafka
        сохраняет событие как запись и даёт ей номер — offset. Счёт идёт с нуля.
  - shop: { produce: order-2 }
    say:
      en: >-
        Boris orders too. Records about orders go to the topic "orders", where Kafka adds each to the end of a list,
        the log. A topic can have several logs, called partitions. This one has one.
      ru: >-
        Борис тоже сделал заказ. Записи о заказах идут в топик orders. Там Kafka дописывает их в конец списка,
        который называют логом. Логов (партиций) в топике бывает несколько, но здесь он один.
  - say:
      en: >-
        Another service, billing, charges the customers. It reads the records from Kafka, so it is a consumer.
      ru: >-
        Деньги списывает другой сервис, billing. Он читает записи из Kafka, поэтому его называют консьюмером.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-1], log: { orders: { 0: [order-1, order-2] } } }
    ask:
      question:
        en: Now billing reads the first record. What happens to that record in Kafka?
        ru: Сейчас billing прочитает первую запись. Что станет с этой записью в Kafka?
      answers:
        - { en: It is deleted, ru: Она удалится }
        - { en: It stays in the log, ru: Она останется в логе }
        - { en: It is labelled as read, ru: Она получит пометку «прочитано» }
      right: 2
      because:
        en: Reading changes nothing in the log.
        ru: От чтения лог не меняется.
    say:
      en: billing keeps its position, the offset that it will read next, in its own memory.
      ru: Свою позицию — offset следующей записи — billing держит в памяти.
  - billing: { do: charge }
    say:
      en: billing charges Anna. Each payment is a row in a table of its own database, which Kafka does not see.
      ru: billing списывает деньги у Анны. Каждый платёж — строка в таблице его базы данных. Kafka эту базу не видит.
  - billing: { commit-offset: 1 }
    say:
      en: >-
        Then billing saves a bookmark in Kafka: "continue at offset 1". This is called committing the offset. Kafka
        keeps it under a name, the group (here billing), and knows nothing else about billing's progress.
      ru: >-
        Затем billing сохраняет в Kafka закладку: «продолжать с offset 1». Это и называется «закоммитить offset». Kafka
        хранит её под именем группы (здесь billing), а больше о его работе ничего не знает.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
  - billing: { do: charge }
    say:
      en: Boris has paid. Now billing only has to move the bookmark to 2.
      ru: Борис заплатил. Осталось передвинуть закладку на 2.
  - crash: billing
    say:
      en: But the power fails first. The table and the bookmark survive; everything billing had in memory is gone.
      ru: Но тут отключается питание. Таблица и закладка уцелели, а всё, что было у billing в памяти, пропало.
  # The question comes before the restart, which shows the offset that billing resumes at.
  - restart: billing
    ask:
      question:
        en: Both orders are paid, and billing asks Kafka for a record. What does it get?
        ru: Оба заказа оплачены, и billing просит у Kafka запись. Что он получит?
      answers:
        - { en: "Nothing, because it has read both records", ru: "Ничего: обе записи он уже прочитал" }
        - { en: "Anna's order, from the start of the log", ru: "Заказ Анны, с начала лога" }
        - { en: Boris's order again, ru: Снова заказ Бориса }
      right: 3
      because:
        en: The bookmark, or committed offset, still says 1. Getting a record again is called a redelivery.
        ru: Закладка (закоммиченный offset) всё ещё стоит на 1. Это называется повторной доставкой.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
  - billing: { do: charge }
    say:
      en: >-
        To billing the order looks new, so Boris pays twice. That breaks the rule "one payment for each order". A rule
        that must always hold is called an invariant.
      ru: >-
        Для billing заказ выглядит новым, и Борис платит второй раз. Нарушено правило «один заказ — один платёж».
        Правило, которое должно выполняться всегда, называют инвариантом.
  - billing: { commit-offset: 2 }
    say:
      en: >-
        What would have saved Boris? Redelivery cannot be prevented, so billing has to recognize the duplicate. It needs
        a list of the events that it has already handled.
      ru: >-
        Что спасло бы Бориса? Повтора не избежать, значит, billing должен его узнать. Для этого нужен список событий,
        которые он уже обработал.
  - say:
      en: >-
        That list is the inbox: a second table in billing's database. Each row holds the id of one handled event, such
        as order-2, and is called a deduplication marker, or just a marker.
      ru: >-
        Этот список и есть inbox — вторая таблица в базе billing. В каждой её строке лежит id одного обработанного
        события, например order-2. Такую строку называют маркером дедупликации или просто маркером.
  - say:
      en: >-
        With an inbox, billing stores a marker along with each payment. In step 13 it would have found order-2 there and
        skipped the record. Boris would have paid once.
      ru: >-
        Если у billing есть inbox, вместе с каждым платежом он сохраняет маркер. На шаге 13 он нашёл бы там order-2 и
        пропустил бы запись. Борис заплатил бы один раз.

end:
  tables:
    billing.payments: [[order-1, Anna, 500], [order-2, Boris, 300], [order-2, Boris, 300]]
  offsets:
    billing: { orders: { 0: 2 } }
  log: { orders: { 0: [order-1, order-2] } }
  violates: [one-row-per-event]
