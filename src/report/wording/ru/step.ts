import type { Wording } from '../wording.js';
import { skipped } from './skipped.js';

const units: Readonly<Record<string, string>> = { ms: 'мс', s: 'с', min: 'мин', h: 'ч', d: 'сут' };

/** What steps do. A heading is the name of the actor, if there is one, and one of these. */
export const step: Wording['step'] = {
  produce: (event, count) =>
    count === undefined ? `отправляет ${event}` : `отправляет события вида ${event}: ${count}`,
  enqueue: (event, count) =>
    count === undefined ? `ставит ${event} в очередь` : `ставит в очередь события вида ${event}: ${count}`,
  ack: (name) => `отправляет ${name} из очереди`,
  nack: (name) => `так и не смог отправить ${name}`,
  fetch: 'читает из Kafka',
  fetchFrom: (partition) => `читает из партиции ${partition}`,
  commitOffset: (offsets) => `коммитит offset ${offsets}`,
  seek: (partition, offset) => `делает seek на offset ${offset} в партиции ${partition}`,
  join: 'входит в группу',
  leave: 'выходит из группы',
  effect: (effect) => `делает внешний вызов: ${effect}`,
  freeze: 'зависает: ни poll, ни heartbeat',
  thaw: 'отвисает и не знает, что прошло время',
  recreateSlot: 'теряет слот репликации и получает новый',
  killSession: 'теряет сессию в базе',
  rebalance: (group, without) =>
    `ребалансировка группы ${group}${without === undefined ? '' : `, которую ${without} не замечает`}`,
  replay: (replica, commits) =>
    commits === undefined ? `${replica} применяет все полученные коммиты` : `${replica} применяет коммиты: ${commits}`,
  addPartitions: (topic, partitions) => `у ${topic} становится больше партиций: теперь ${partitions}`,
  deleteRecords: (partition, offset) =>
    `брокер удаляет записи ${partition} ${offset < 0 ? 'до high watermark' : `до offset ${offset}`}`,
  broker: (change) => {
    const [word = '', what, error] = change.split(' ');
    const texts: Readonly<Record<string, string>> = {
      down: 'брокер падает',
      up: 'брокер снова работает',
      refuse: `брокер начинает отклонять ${what} с ошибкой ${error}`,
      accept: `брокер снова принимает ${what}`,
      'pause-replication': `репликация ${what} останавливается`,
      'resume-replication': `репликация ${what} догоняет лидера`,
      'fail-over': `лидером ${what} становится другая реплика`,
    };
    return texts[word] ?? change;
  },
  crash: 'падает',
  restart: 'перезапускается',
  advance: (duration) => `через ${duration.replace(/[a-z]+/g, (unit) => ` ${units[unit] ?? unit} `).trim()}`,
  check: 'что имеем сейчас',
  runIdle: 'обрабатывает всё, что есть',
  run: 'работает',
  runUntil: (operation) => `, пауза перед ${operation}`,
  nothingToRead: 'не находит новых записей',
  drain: 'все процессы доделывают работу, перезапускаются и разбирают остаток',
  nobodyToDrain: 'шаги закончились',
  arrivals: 'доходят застрявшие запросы и ответы',
  skipped,
  ofStep: (step, text) => `шаг ${step}: ${text}`,
  position: (partition, offset, cause, reset) =>
    `продолжит с offset ${offset} в ${partition} (${{ committed: 'закоммиченный offset', reset: `подходящего offset нет, auto.offset.reset=${reset}`, seek: 'seek' }[cause]})`,
  clock: (iso) => `на часах ${iso}`,
};
