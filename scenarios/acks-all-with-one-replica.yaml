id: acks-all-with-one-replica
title:
  en: acks=all while two brokers are down
  ru: acks=all, когда два брокера лежат
intro:
  en: >-
    A customer places order-7 while the Kafka brokers fail one by one. The shop cannot afford to lose an order, so it
    uses three replicas and acks=all.
  ru: >-
    Покупатель оформляет order-7, а брокеры Kafka падают один за другим. Терять заказы магазину нельзя, поэтому у него
    три реплики и acks=all.
teaches:
  en: >-
    acks=all waits for the in-sync replicas (ISR), which may be the leader alone. If the leader then fails permanently,
    the acknowledged record is gone. With min.insync.replicas=2 the broker rejects such a write, and the producer gets
    an error.
  ru: >-
    acks=all ждёт только синхронные реплики (ISR), а это может быть один лидер. Если он не вернётся, подтверждённая
    запись пропадёт. С min.insync.replicas=2 брокер такую запись отклонит, и продюсер об этом узнает.

topics:
  orders: { partitions: 1, replicas: 3, config: { unclean.leader.election.enable: true } }
  payments: { partitions: 1, replicas: 3, config: { min.insync.replicas: 2 } }
events:
  order-7: { topic: orders, key: "7", value: { event_id: order-7 } }
  payment-7: { topic: payments, key: "7", value: { event_id: payment-7 } }
actors:
  shop:
    producer: { acks: all }
    listing: |
      send to orders  -- acks=all
invariants:
  - no-lost-event

steps:
  - broker: { stop: 2 }
    say:
      en: Brokers 1, 2 and 3 each keep a copy of the partition, a replica. Broker 1 is the leader, and the others copy from it.
      ru: У брокеров 1, 2 и 3 есть по копии партиции — реплике. Брокер 1 — лидер, остальные копируют записи у него.
  - broker: { stop: 3 }
    say:
      en: Only the leader is left.
      ru: Остался только лидер.

branches:
  min-one:
    title: { en: "min.insync.replicas=1, the default", ru: "min.insync.replicas=1, по умолчанию" }
    steps:
      - shop: { produce: order-7 }
        expect: { records: [{ event: order-7, offset: 0 }] }
        ask:
          question:
            en: shop sends to orders with acks=all, and only one of three replicas is running. What does it get?
            ru: shop пишет в orders с acks=all, а из трёх реплик работает одна. Что он получит?
          answers:
            - { en: "An error: two replicas are missing", ru: "Ошибку: двух реплик не хватает" }
            - { en: An ack at once, ru: Сразу ack }
            - { en: An ack when the other brokers are back, ru: "Ack, когда вернутся остальные брокеры" }
          right: 2
          because:
            en: '"All" means all in-sync replicas, and the default min.insync.replicas=1 lets that be one.'
            ru: all — это все синхронные реплики. По умолчанию min.insync.replicas=1, так что хватает и одной.
      - broker: { stop: 1 }
        say:
          en: The disk of broker 1 fails. It had the only copy of the order.
          ru: У брокера 1 отказал диск. Единственная копия заказа была на нём.
      - broker: { start: 2 }
        ask:
          question:
            en: orders allows an unclean election, so broker 2 may lead although it is behind. What happens to the order?
            ru: В orders разрешён unclean election, и отставший брокер 2 может стать лидером. Что будет с заказом?
          answers:
            - { en: It is lost, ru: Он потеряется }
            - { en: The producer sends it again, ru: Продюсер отправит его ещё раз }
          right: 1
          because:
            en: The producer has its ack. Without such an election, which is off by default, the partition would stay offline.
            ru: Ack продюсер уже получил. Без unclean election (по умолчанию он выключен) партиция осталась бы недоступной.
    end:
      log: { orders: { 0: [] }, payments: { 0: [] } }
      violates: [no-lost-event]
  min-two:
    title: { en: min.insync.replicas=2, ru: min.insync.replicas=2 }
    actors:
      shop:
        producer: { acks: all, retries: 3 }
        listing: |
          send to payments  -- acks=all, retries=3
    steps:
      - shop: { produce: payment-7 }
        expect: { error: NOT_ENOUGH_REPLICAS }
        ask:
          question:
            en: The topic payments has min.insync.replicas=2, so this send fails. Is its record in the log then?
            ru: У топика payments стоит min.insync.replicas=2, и эта отправка не пройдёт. Попадёт ли запись в лог?
          answers:
            - { en: "Yes, and consumers can read it", ru: "Да, и консьюмеры её прочитают" }
            - { en: "Yes, hidden until the followers copy it", ru: "Да, но будет скрыта, пока её не скопируют" }
            - { en: "No, nothing is stored", ru: "Нет, ничего не сохранится" }
          right: 3
          because:
            en: The leader counts the in-sync replicas before it writes. The price of safety is that writes stop for a while.
            ru: Лидер считает синхронные реплики до записи. За надёжность платят тем, что какое-то время писать нельзя.
      - broker: { start: 2 }
      - shop: { produce: payment-7 }
        say:
          en: Broker 2 is in sync again, and shop repeats the send. This ack means two copies.
          ru: Брокер 2 снова синхронен, и shop повторяет отправку. Теперь ack означает две копии.
      - broker: { stop: 1 }
        say:
          en: The disk of broker 1 fails. Broker 2 takes over, and it has the payment.
          ru: У брокера 1 отказал диск. Лидером становится брокер 2, и платёж у него есть.
    end:
      log: { orders: { 0: [] }, payments: { 0: [payment-7] } }
      violates: []
