// Narrates waits, notifications, idempotency keys and `fail`.

import { durationText } from '../../../common/text/duration.ts';
import type { CodeEvent } from '../../trace/code-event.ts';
import type { OperationDone } from '../../trace/event.ts';
import type { Formatter } from '../formatter.ts';
import { standaloneMoment } from './background.ts';
import type { Moment } from './moment.ts';

const en = {
  labels: { notified: 'notification', 'still-asleep': 'waits', 'code-failed': 'fail' },
  notified: (session: string, channel: string) => `${session} gets a notification on channel ${channel}`,
  wakes: ' and wakes up',
  stillAsleep: (actor: string) => `${actor} still waits for a notification`,
  fails: (actor: string) => `${actor} reaches "fail", which raises an error`,
  lacksValue: (actor: string, name: string) => `${actor} fails, because :${name} has no value`,
  sleeps: 'sleeps until a notification arrives',
  sleepsAtMost: (duration: string) => `sleeps until a notification arrives, for at most ${duration}`,
  endedBy: {
    notification: 'does not sleep, because a notification has already arrived',
    disconnect: 'does not sleep, because the connection is broken',
  },
  disconnects: 'loses its connection and its subscriptions while it waits',
  crashes: 'crashes before it waits',
  key: (key: string) => `key ${key}`,
  knownKey: (key: string) => `the service knows key ${key}, and does not apply the call again`,
};

const ru: typeof en = {
  labels: { notified: 'уведомление', 'still-asleep': 'ждёт', 'code-failed': 'fail' },
  notified: (session, channel) => `${session} получает уведомление в канале ${channel}`,
  wakes: ' и просыпается',
  stillAsleep: (actor) => `${actor} всё ещё ждёт уведомления`,
  fails: (actor) => `${actor} доходит до "fail" и получает ошибку`,
  lacksValue: (actor, name) => `${actor} получает ошибку: у :${name} нет значения`,
  sleeps: 'засыпает до уведомления',
  sleepsAtMost: (duration) => `засыпает до уведомления, таймаут ${duration}`,
  endedBy: {
    notification: 'не засыпает: уведомление уже пришло',
    disconnect: 'не засыпает: соединение оборвано',
  },
  disconnects: 'во время ожидания теряет соединение и подписки',
  crashes: 'падает перед ожиданием',
  key: (key) => `ключ ${key}`,
  knownKey: (key) => `ключ ${key} сервис уже видел и повторно вызов не выполняет`,
};

const texts = { en, ru };

export function codeMoment(event: CodeEvent): Moment {
  const text = (format: Formatter) => describeCodeEvent(event, format);
  return {
    ...standaloneMoment(event, event.actor, ({ language }) => texts[language].labels[event.kind], text),
    brief: (format) => [{ text: text(format), tone: event.kind === 'code-failed' ? 'warning' : 'plain' }],
  };
}

function describeCodeEvent(event: CodeEvent, format: Formatter): string {
  const words = texts[format.language];
  switch (event.kind) {
    case 'notified': {
      const payload = event.payload && ` (${format.value(event.payload)})`;
      return words.notified(event.session, format.value(event.channel)) + payload + (event.wakes ? words.wakes : '');
    }
    case 'still-asleep':
      return words.stillAsleep(event.actor);
    case 'code-failed':
      return event.missingName === null ? words.fails(event.actor) : words.lacksValue(event.actor, event.missingName);
  }
}

/** What the poller does at a `wait` operation, without its name. */
export function describeWait({ client, result }: OperationDone, { language }: Formatter): string {
  const words = texts[language];
  if (result?.kind !== 'wait') return words.crashes;
  if (client !== 'ok') return words.disconnects;
  if (result.endedBy) return words.endedBy[result.endedBy];
  return result.milliseconds === null ? words.sleeps : words.sleepsAtMost(durationText(result.milliseconds, language));
}

/** Empty unless the operation is an external call with an idempotency key. */
export function describeKey({ result }: OperationDone, format: Formatter): string {
  if (result?.kind !== 'effect' || result.key === undefined) return '';
  const { key, knownKey } = texts[format.language];
  return (result.isRepeat ? knownKey : key)(format.inlineValue(result.key));
}
