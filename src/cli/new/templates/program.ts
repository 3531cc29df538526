import { header, inLanguage, type Template } from './template.ts';

/** The history consumer's COMMIT succeeds, but the reply is lost. */
export const programTemplate: Template = (id, language) => {
  const t = inLanguage(language);
  return `\
${header(id, language)}title: ${t({ en: 'The reply to COMMIT is lost', ru: 'Ответ на COMMIT потерян' })}
teaches: ${t({ en: 'After a lost reply, the consumer must not commit its offset. On redelivery, the inbox detects the duplicate.', ru: 'Если ответ потерян, коммитить offset нельзя. При повторной доставке inbox распознает дубль.' })}

# ${t({ en: 'history is a built-in schema: the tables inbox and history_events.', ru: 'history — встроенная схема: таблицы inbox и history_events.' })}
databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }

# ${t({ en: 'Steps publish these events by name. The key determines the partition.', ru: 'Шаги публикуют эти события по имени. Ключ определяет партицию.' })}
events:
  event-ticket-1:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-1
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"

# ${t({ en: 'committed sets the initial offset per partition. Without it, reset decides where the group starts.', ru: 'committed — начальный offset группы в партиции. Если его нет, действует reset.' })}
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }

# ${t({ en: 'A process runs one variant of a program; inbox is the correct variant.', ru: 'Процесс выполняет один из вариантов программы; inbox — корректный вариант.' })}
processes:
  history: { program: history, variant: inbox, group: history, database: history }

# ${t({ en: 'The invariants to check against the whole run.', ru: 'Инварианты, которые проверяются по всему прогону.' })}
invariants: [one-row-per-event, marker-with-row, no-lost-event, contiguous-checkpoint, honest-outcome, drained]

# ${t({ en: 'A step is one action with optional keys: ask, say, fault, expect, ...', ru: 'Шаг — это одно действие и необязательные ключи: ask, say, fault, expect, ...' })}
steps:
  - publisher: { produce: event-ticket-1 }
  - run: history
    # ${t({ en: 'Which operation fails, and how.', ru: 'В какой операции будет сбой и какой именно.' })}
    fault: { commit: lost-reply }
    expect: { outcome: unknown }
    say: ${t({ en: 'PostgreSQL committed the transaction, but the consumer cannot know that.', ru: 'PostgreSQL закоммитил, а консьюмер этого знать не может.' })}
  - restart: history
  - run: history
    # ${t({ en: 'A question to show before the step.', ru: 'Вопрос, который выводится перед шагом.' })}
    ask:
      question: ${t({ en: 'The record comes again. Will there be a second row?', ru: 'Запись приходит снова. Появится ли вторая строка?' })}
      answers:
        - ${t({ en: 'Yes, the consumer stores the event again', ru: 'Да, консьюмер сохранит событие ещё раз' })}
        - ${t({ en: 'No, the consumer skips the event', ru: 'Нет, консьюмер пропустит событие' })}
      right: 2
      because: ${t({ en: 'The first COMMIT stored the event id in the inbox.', ru: 'Первый COMMIT сохранил id события в inbox.' })}
    expect: { outcome: already-applied }
    say: ${t({ en: 'Both the inbox row and the history row already exist.', ru: 'Запись в inbox и строка истории уже есть.' })}

# ${t({ en: 'The expected state at the end of the run.', ru: 'Ожидаемое состояние в конце сценария.' })}
end:
  tables:
    history.inbox: [[event-ticket-1]]
    history.history_events: [[event-ticket-1, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  # ${t({ en: 'The invariants that you expect this scenario to violate; here, none.', ru: 'Инварианты, которые сценарий должен нарушить. Здесь таких нет.' })}
  violates: []
`;
};
