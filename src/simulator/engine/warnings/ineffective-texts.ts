import type { LocalText } from '../../../common/model/text.ts';

function changesNothing({ en, ru }: LocalText): LocalText {
  return { en: `this step changes nothing: ${en}`, ru: `шаг ничего не меняет: ${ru}` };
}

/** Why a step or its fault had no effect. */
export const ineffectiveTexts = {
  noRequest: (process: string) =>
    changesNothing({
      en: `${process} only handles requests; add "request"`,
      ru: `${process} только обрабатывает запросы; добавьте "request"`,
    }),
  noProcess: changesNothing({
    en: 'it runs only processes, and an actor needs a step for each operation',
    ru: 'он запускает только процессы, а актору нужен свой шаг на каждую операцию',
  }),
  noSlot: (process: string) =>
    changesNothing({
      en: `${process} polls its table and has no replication slot; set "strategy: cdc"`,
      ru: `${process} опрашивает таблицу, и слота репликации у него нет; задайте "strategy: cdc"`,
    }),
  nothingToDelete: (start: number) =>
    changesNothing({
      en: `the log has no record before that offset; it starts at ${start}`,
      ru: `в логе нет записей до этого offset; он начинается с ${start}`,
    }),
  postgres: {
    up: changesNothing({ en: 'PostgreSQL is already up', ru: 'PostgreSQL уже работает' }),
    down: changesNothing({ en: 'PostgreSQL is already down', ru: 'PostgreSQL уже остановлен' }),
    starting: changesNothing({ en: 'PostgreSQL is already starting', ru: 'PostgreSQL уже запускается' }),
  },
  cluster: {
    up: changesNothing({
      en: 'it undoes only "broker: down", which is not in effect',
      ru: 'он отменяет только "broker: down", а тот сейчас не действует',
    }),
    down: changesNothing({ en: 'the broker is already down', ru: 'брокер уже недоступен' }),
  },
  node: {
    running: (id: number) =>
      changesNothing({
        en: `broker ${id} is neither stopped nor stalled`,
        ru: `брокер ${id} не остановлен и не отстаёт`,
      }),
    stalled: (id: number) =>
      changesNothing({ en: `broker ${id} is already stalled`, ru: `брокер ${id} уже не получает записи` }),
    stopped: (id: number) =>
      changesNothing({ en: `broker ${id} is already stopped`, ru: `брокер ${id} уже остановлен` }),
  },
  onlyLeader: (id: number) =>
    changesNothing({
      en: `only a follower fetches, and broker ${id} leads all of its partitions; stall another broker, or use "stop: ${id}"`,
      ru: `записи забирают только фолловеры, а брокер ${id} — лидер всех своих партиций; укажите другой брокер или "stop: ${id}"`,
    }),
  'replication-paused': (topic: string) =>
    changesNothing({ en: `the replication of ${topic} is already paused`, ru: `репликация ${topic} уже остановлена` }),
  'replication-resumed': (topic: string) =>
    changesNothing({ en: `the replication of ${topic} is not paused`, ru: `репликация ${topic} не остановлена` }),
  alreadyRejected: (target: string) =>
    changesNothing({ en: `the broker already rejects ${target}`, ru: `брокер уже отклоняет ${target}` }),
  notRejected: (target: string) =>
    changesNothing({
      en: `"accept" cancels a "refuse" of the same event or topic, and ${target} has none`,
      ru: `"accept" отменяет "refuse" того же события или топика, а для ${target} его нет`,
    }),
  neverRejected: (target: string) =>
    changesNothing({
      en: `no record of ${target} reaches the broker while it rejects them; check the name and the order of the steps`,
      ru: `пока действует "refuse", до брокера не доходит ни одна запись ${target}; проверьте имя и порядок шагов`,
    }),
  noMembers: (group: string) =>
    changesNothing({
      en: `group ${group} has no members; an actor joins its group only with "subscribe: true", and a process unless it has "partitions" or "subscribe: false"`,
      ru: `в группе ${group} нет участников; актор входит в группу только с "subscribe: true", а процесс — если у него нет "partitions" и "subscribe: false"`,
    }),
  nobodyRejoins: (group: string) =>
    changesNothing({
      en: `a rebalance starts when a member rejoins, and each member of ${group} is dead, frozen or in "without"; add another member`,
      ru: `ребаланс начинает участник, который заново входит в группу, а все участники ${group} упали, заморожены или указаны в "without"; добавьте ещё одного`,
    }),
  interruptsNoEntry: (name: string): LocalText => ({
    en: `"interrupt" has no effect on ${name}, because it applies only to an entry; use "without" or "freeze"`,
    ru: `"interrupt" не действует на ${name}: он работает только для сервиса из --entry; используйте "without" или "freeze"`,
  }),
  noReply: (fault: string): LocalText => ({
    en: `${fault} has no effect: with "acks: 0", the broker sends no reply; use lost-request or delay`,
    ru: `${fault} ни на что не влияет: с "acks: 0" брокер не отвечает; используйте lost-request или delay`,
  }),
};
