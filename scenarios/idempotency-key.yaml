id: idempotency-key
title:
  en: The client repeats a refund
  ru: Клиент повторяет возврат
intro:
  en: >-
    Boris asks for a refund of 300, and the app calls POST /refunds. Each request has an idempotency key, which api
    stores together with the refund.
  ru: >-
    Борис просит вернуть 300, и приложение вызывает POST /refunds. В каждом запросе есть ключ идемпотентности, и api
    сохраняет его вместе с возвратом.
teaches:
  en: >-
    A client without a response cannot tell whether its request was executed, so it repeats the request. An idempotency
    key makes that safe if the client reuses it for every attempt, and the server stores it in the transaction that does
    the work. A repeat gets the first result, and the same key with other data gets an error.
  ru: >-
    Не получив ответа, клиент не знает, выполнен ли запрос, и повторяет его. С ключом идемпотентности это безопасно, если
    клиент шлёт один ключ во всех попытках, а сервер сохраняет его в одной транзакции с работой. На повтор приходит
    прежний результат, а на тот же ключ с другими данными — ошибка.

databases:
  billing:
    schema: |
      CREATE TABLE refunds (id serial PRIMARY KEY, idem_key text UNIQUE, order_id text, amount integer);
processes:
  api:
    program: endpoint
    database: billing
    code: |
      INSERT INTO refunds (idem_key, order_id, amount) VALUES (:idem_key, :order_id, :amount)
        ON CONFLICT (idem_key) DO NOTHING RETURNING id
      if row
        respond 201
      end
      SELECT id FROM refunds WHERE idem_key = :idem_key AND order_id = :order_id AND amount = :amount
      if row
        respond 201
      end
      respond 422
invariants:
  - once-per-fact: { name: one-refund-per-order, table: billing.refunds, fact: order_id, endpoint: api }

steps:
  - run: api
    request: { idem_key: key-1, order_id: order-2, amount: 300 }
    fault: { respond: lost-reply }
    expect: { response: none }
    say:
      en: The refund is stored, but the app sees only a timeout.
      ru: Возврат сохранён, но приложение видит только таймаут.

branches:
  new-key:
    title: { en: a new key for each attempt, ru: новый ключ на каждую попытку }
    steps:
      - run: api
        request: { idem_key: key-2, order_id: order-2, amount: 300 }
        expect: { response: { status: 201, body: { id: 2 } } }
        ask:
          question:
            en: The app generates a new key and sends the request again. What will api do?
            ru: Приложение генерирует новый ключ и повторяет запрос. Что сделает api?
          answers:
            - { en: Return the first refund, ru: Вернёт первый возврат }
            - { en: Make a second refund, ru: Сделает второй возврат }
            - { en: Reject the request, ru: Отклонит запрос }
          right: 2
          because:
            en: api recognizes a repeat only by its key, so a new key means a new refund.
            ru: api узнаёт повтор только по ключу, поэтому новый ключ — это новый возврат.
    end:
      tables:
        billing.refunds: [[1, key-1, order-2, 300], [2, key-2, order-2, 300]]
      violates: [one-refund-per-order]
  same-key:
    title: { en: one key for all attempts, ru: один ключ на все попытки }
    always-shown: true
    steps:
      - run: api
        request: { idem_key: key-1, order_id: order-2, amount: 300 }
        expect: { response: { status: 201, body: { id: 1 } } }
        ask:
          question:
            en: This time the app has kept its key, and sends it again. What will it get?
            ru: На этот раз приложение сохранило ключ и шлёт его снова. Что оно получит?
          answers:
            - { en: The id of the first refund, ru: Id первого возврата }
            - { en: The id of a second refund, ru: Id второго возврата }
            - { en: An error about a duplicate key, ru: Ошибку о дубле ключа }
          right: 1
          because:
            en: The INSERT finds the key and does nothing, so api sends the response that was lost.
            ru: INSERT находит ключ и ничего не делает, а api отправляет тот же ответ, который потерялся.
    end:
      tables:
        billing.refunds: [[1, key-1, order-2, 300]]
      violates: []
  other-amount:
    title: { en: the same key with another amount, ru: тот же ключ с другой суммой }
    steps:
      - run: api
        request: { idem_key: key-1, order_id: order-2, amount: 500 }
        expect: { response: 422 }
        ask:
          question:
            en: A bug in the app reuses the key for a refund of 500. What will api do?
            ru: Из-за бага приложение шлёт тот же ключ для возврата 500. Что сделает api?
          answers:
            - { en: Report success and refund nothing, ru: Ответит успехом и ничего не вернёт }
            - { en: Change the refund to 500, ru: Изменит сумму возврата на 500 }
            - { en: Reject the request, ru: Отклонит запрос }
          right: 3
          because:
            en: api compares the request with the stored one. A success would tell the app that 500 was refunded.
            ru: api сравнивает запрос с сохранённым. Ответь он успехом, приложение решило бы, что вернуло 500.
    end:
      tables:
        billing.refunds: [[1, key-1, order-2, 300]]
      violates: []
