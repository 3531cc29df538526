import type * as en from './broker.en.ts';

export const brokerFacts = {
  groupRebalancing: (group, members) => `в группе ${group} идёт ребаланс${members && ` (участники: ${members})`}`,
  groupStable: (group, generation, assignments) => `группа ${group} стабильна (${generation}): ${assignments}`,
  groupEmpty: (group) => `в группе ${group} нет участников`,
  groupDeleted: (group) => `пустая группа ${group} удалена`,
  removed: (member, group, cause, protocol) => {
    const reasons = {
      left: protocol ? 'его клиент сообщил, что выходит' : 'его клиент отправил LeaveGroup',
      'session-timeout': `нет heartbeat за ${protocol ? 'group.consumer.' : ''}session.timeout.ms`,
      'rebalance-timeout': protocol ? 'он не успел отдать партицию' : 'он не успел войти в группу заново',
      'sync-timeout': 'он не успел забрать свои партиции',
      fenced: 'его group.instance.id занял другой участник',
    };
    return `${member} больше не в группе ${group}: ${reasons[cause]}`;
  },
  logStart: (partition, oldStart, offset, cause) => {
    const deletedRecords =
      offset - oldStart === 1 ? `запись ${oldStart} удалена` : `записи с ${oldStart} по ${offset - 1} удалены`;
    const settingByCause = {
      'retention-time': 'retention.ms',
      'retention-size': 'retention.bytes',
      'delete-records': 'DeleteRecords',
    };
    return `${partition}: ${deletedRecords} (${settingByCause[cause]}); лог начинается с ${offset}`;
  },
  truncated: (partition, offset) => `${partition}: у нового лидера нет записей начиная с offset ${offset}`,
  offsetReset: (group, log, offset) => `${log}: группа ${group} будет читать с offset ${offset}`,
  expired: (group, partition, offset) =>
    `группа ${group}: закоммиченный offset ${offset} в ${partition} истёк и удалён (offsets.retention.minutes)`,
} satisfies typeof en.brokerFacts;

export const sides = {
  endsLate: (operation) => `${operation} наконец доходит`,
  retried: (operation) => `клиент Kafka сам повторяет ${operation}`,
  givesUp: (operation) => `${operation} завершается по таймауту`,
  abandonedArrives: (operation) => `первая попытка ${operation} наконец доходит`,
  retriesFail: 'ретраи клиента Kafka тоже не проходят',
  howToFailRetries: 'приложение ошибки не видит; чтобы не прошли и ретраи, добавьте к сбою "retries: fail"',
  followsDelayed: 'ждёт задержанную запись своей партиции',
  commitsFromOutside: (actor) =>
    `${actor} не участник группы и может коммитить, только пока она пуста; упавший участник считается, пока не истечёт его сессия`,
  keepsTrying: 'клиент Kafka повторяет попытки, пока не истечёт таймаут',
  endsPollLoop: (process) => `цикл poll эту ошибку не ловит, и ${process} завершается`,
  waitsForGroup: (process, duration) => `${process} ждал свою группу ${duration}`,
  deduplicatesRetry: 'брокер уже видел этот sequence number и вторую копию не записывает',
  pollsBatch: (records, count) => `poll возвращает батч (записей: ${count}): ${records}`,
  client: {
    knowsNothing: 'клиент не знает результата',
    dead: (actor) => `${actor} упал`,
    timesOut: 'клиент после ретраев получил TimeoutException',
    waits: 'у клиента пока нет ответа',
    noError: 'клиент ошибки не видит',
    gets: (exception) => `клиент получил ${exception ?? 'ошибку'}`,
  },
  broker: 'брокер',
  server: {
    name: 'сервер',
    offset: (server, offset) => `${server} сохранил offset ${offset}`,
    nothing: (server) => `${server} не получил запрос`,
    refused: (server) => `${server} отклонил запрос`,
    pending: (server) => `${server} ещё не получил запрос`,
    blocked: (server) => `${server} всё ещё ждёт блокировку`,
  },
} satisfies typeof en.sides;
