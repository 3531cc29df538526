import type * as en from './identifiers.en.ts';

export const identifiers = {
  ProcessHistoryOnce:
    'Обработчик сервиса history. На каждую доставку вызывает Begin и TryInbox, а для нового события ещё SaveHistory и Commit. Возвращает applied, already-applied или unknown; offset потом коммитит консьюмер. В inbox-sim это программа history в варианте inbox.',
  TryInbox:
    'Метод репозитория, который пробует вставить запись в inbox. Вернул true — событие новое, и запись ещё предстоит закоммитить. Вернул false — это дубль. Вернул ошибку — результат неизвестен.',
  SaveHistory:
    'Метод репозитория, который пишет строку в history_events. Обработчик вызывает его только после true от TryInbox и в той же транзакции.',
  ErrNoRows:
    'Эту ошибку в Go возвращает Row.Scan из database/sql, когда ответ на запрос пустой. В TryInbox она значит, что запись в inbox уже есть, и вернуть нужно false без ошибки. Вариант no-rows-is-error считает её сбоем, и его offset застревает на первом же дубле.',
  'ON CONFLICT':
    'INSERT ... ON CONFLICT DO NOTHING не падает на занятом ключе, а пропускает вставку. По RETURNING видно, что вышло: есть строка — вставили, пусто — дубль. Если ключ заняла ещё открытая транзакция, запрос дождётся её конца.',
  event_id:
    'Уникальный id события, например event-ticket-900. Сервис создаёт его один раз, скажем через gen_random_uuid(), и хранит в outbox. Если relay выдаёт новый id на каждую отправку, консьюмер не распознает дубль.',
  ticket_id:
    'Id тикета, к которому относится событие, например ticket-42. Он же служит ключом записи. При каждой смене статуса ticket_id прежний, а event_id новый.',
  aggregate_id:
    'Столбец outbox с id изменённого объекта, например заказа. Relay берёт из него ключ записи. Рядом лежат aggregate_type (что это за объект) и event_type (что с ним случилось, например OrderPlaced).',
  published_at:
    'Столбец outbox, который relay заполняет после ack. Пока там NULL, строка ждёт отправки, хотя после падения relay её копия может уже лежать в Kafka. Обработал ли событие консьюмер, по этому столбцу не узнать.',
  history_events:
    'Таблица, где сервис history хранит смены статусов тикетов: from_status, to_status и changed_at. Каждое событие должно добавить ровно одну строку.',
  processed_events:
    'Так называется inbox у сервисов inventory и billing. В каждой строке — event_id и время обработки (processed_at).',
} satisfies typeof en.identifiers;
