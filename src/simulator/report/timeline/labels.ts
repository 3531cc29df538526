// The page bundles these labels, so they are kept out of the large message tables in ../wording.

import type { Language, LocalText } from '../../../common/model/text.ts';
import { clientId } from '../../picture/nodes.ts';
import type { PictureNode } from '../../picture/picture.ts';

/** Symbol labels, in legend order. */
export const symbolLabels = {
  request: { en: 'request', ru: 'запрос' },
  reply: { en: 'reply', ru: 'ответ' },
  done: { en: 'executed by the server', ru: 'сервер выполнил' },
  error: { en: 'error', ru: 'ошибка' },
  lost: { en: 'never arrives', ru: 'не дошёл' },
  unsent: { en: 'not sent', ru: 'не отправлен' },
  delayed: { en: 'still in flight', ru: 'ещё в пути' },
  blocked: { en: 'waiting for a lock', ru: 'ждёт блокировку' },
  transaction: { en: 'open transaction', ru: 'открытая транзакция' },
  unknown: { en: 'outcome unknown', ru: 'результат неизвестен' },
  handled: { en: 'record handled', ru: 'запись обработана' },
  breach: { en: 'invariant violated', ru: 'нарушен инвариант' },
  crashed: { en: 'crash', ru: 'падение' },
  stopped: { en: 'stop', ru: 'остановка' },
  restart: { en: 'restart', ru: 'перезапуск' },
  frozen: { en: 'frozen', ru: 'процесс завис' },
  evicted: { en: 'evicted from its group', ru: 'исключён из группы' },
  fenced: { en: 'producer is fenced', ru: 'продюсер отстранён (fenced)' },
  paused: { en: 'partition is paused', ru: 'партиция на паузе' },
  replication: { en: 'replication', ru: 'репликация' },
  outage: { en: 'broker is down', ru: 'брокер недоступен' },
  clock: { en: 'time passes', ru: 'проходит время' },
} satisfies Record<string, LocalText>;

export type LegendSymbol = keyof typeof symbolLabels;

const roleLabels = {
  producer: { en: 'producer', ru: 'продюсер' },
  relay: { en: 'relay', ru: 'relay' },
  consumer: { en: 'consumer', ru: 'консьюмер' },
  client: { en: 'client', ru: 'сервис' },
  service: { en: 'service', ru: 'сервис' },
  broker: { en: 'broker', ru: 'брокер' },
  replica: { en: 'Replica', ru: 'Реплика' },
  apiClient: { en: 'Client', ru: 'Клиент' },
  outside: { en: 'External', ru: 'Внешние системы' },
} satisfies Record<string, LocalText>;

/** The two lines that name a lane. A database often has the name of its consumer, so "PostgreSQL" comes first. */
export function laneTitle(node: PictureNode, lang: Language): { name: string; detail: string } {
  switch (node.kind) {
    case 'participant':
      return { name: node.name, detail: roleLabels[node.role][lang] };
    case 'broker':
      return { name: 'Kafka', detail: roleLabels.broker[lang] };
    case 'database':
      return { name: node.replicaOf === null ? 'PostgreSQL' : roleLabels.replica[lang], detail: node.name };
    case 'outside':
      return { name: (node.id === clientId ? roleLabels.apiClient : roleLabels.outside)[lang], detail: '' };
  }
}
