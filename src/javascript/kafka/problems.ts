// The ways in which a service's use of Kafka ends a run without a verdict.

import { type Culprit, fail, failUnsupported, withLog } from '../problems/problems.ts';

export const kafkaProblems = {
  ownOffsets: (culprit: Culprit) =>
    fail('unsupported', culprit, {
      en: 'calls seek() past records that its group has not committed, as a service does that keeps its offsets outside Kafka. The invariants read the committed offsets, and cannot judge it. To test it, also commit each offset that it seeks to.',
      ru: 'вызывает seek() за записи, которые его группа не закоммитила: так делают сервисы, хранящие offset вне Kafka. Инварианты читают закоммиченные offset и не могут его оценить. Для проверки коммитьте и каждый offset, на который делаете seek.',
    }),
  sharedGroup: (culprit: Culprit, group: string) =>
    failUnsupported(culprit, {
      en: `runs two consumers in the group "${group}", which is not simulated. If they do different work, give each its own groupId: otherwise each gets only some of its records.`,
      ru: `запускает два консьюмера в группе "${group}", а это не моделируется. Если у них разная работа, дайте каждому свой groupId, иначе каждый получит лишь часть своих записей.`,
    }),
  transactions: (culprit: Culprit) =>
    failUnsupported(culprit, {
      en: 'uses Kafka transactions, which an entry cannot use.',
      ru: 'использует транзакции Kafka, а --entry их не поддерживает.',
    }),
  unsupportedRequest: (culprit: Culprit, request: string) =>
    failUnsupported(culprit, {
      en: `sent the Kafka request ${request}, which an entry cannot use.`,
      ru: `отправил запрос Kafka ${request}, а --entry его не поддерживает.`,
    }),
  isolation: (culprit: Culprit, level: string) =>
    fail('unsupported', culprit, {
      en: `reads transactional records with another isolation level than its process in the scenario. Add this to the process:\n  consumer: { isolation.level: ${level} }`,
      ru: `читает транзакционные записи не с тем уровнем изоляции, что его процесс в сценарии. Добавьте процессу:\n  consumer: { isolation.level: ${level} }`,
    }),
  noConsumer: (culprit: Culprit, group: string, log: readonly string[]) =>
    fail(
      'unsupported',
      culprit,
      withLog(
        {
          en: `never subscribed to a topic in the group "${group}". Check its groupId, subscribe() and run().`,
          ru: `так и не подписался на топик в группе "${group}". Проверьте groupId, subscribe() и run().`,
        },
        log,
      ),
    ),
};
