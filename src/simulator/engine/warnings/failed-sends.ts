import { formatDuration } from '../../../common/base/time.js';
import { isLoss, outlastsRetries } from '../../../common/model/fault.js';
import type { LocalText } from '../../../common/model/text.js';
import { isRetriedSend } from '../../../servers/kafka/client/exceptions.js';
import { deliveryTimeoutMilliseconds } from '../../../servers/kafka/config/client-config.js';
import type { ConfigValues } from '../../scenario/setup.js';
import type { OperationDone, TraceEvent } from '../../trace/event.js';
import { eventsOf } from '../../trace/steps.js';
import { isEntry, listParticipants, type WatchedStep, type Watcher } from './run-warning.js';

const texts = {
  error: (code: string): LocalText => ({
    en: `an injected error fails the whole call, so the client does not retry; a real one would retry ${code}. Use lost-request for a retry that succeeds, or add "retries: fail" to the fault`,
    ru: `внесённая ошибка относится ко всему вызову, поэтому клиент не делает ретрай; настоящий повторил бы отправку после ${code}. Для удачного ретрая используйте lost-request или добавьте к сбою "retries: fail"`,
  }),
  loss: {
    en: 'this fault fails the whole call, so enable.idempotence makes no difference; a real client would retry. Set "retries" in the producer, or add "retries: fail" to the fault',
    ru: 'этот сбой относится ко всему вызову, поэтому enable.idempotence ни на что не влияет; настоящий клиент сделал бы ретрай. Задайте продюсеру "retries" или добавьте к сбою "retries: fail"',
  },
  outage: (duration: string): LocalText => ({
    en: `the send fails, although the broker is back after ${duration}; a real client would keep retrying for 2min (delivery.timeout.ms). Make the outage longer`,
    ru: `отправка не удалась, хотя брокер вернулся через ${duration}; настоящий клиент повторял бы её 2min (delivery.timeout.ms). Сделайте простой длиннее`,
  }),
};

/** Finds the sends that fail at once, although the author asked for a client that would retry them. */
export class FailedSends implements Watcher {
  /** The sends of retrying producers that failed in the current outage. */
  #failedInOutage: { readonly watched: WatchedStep; readonly sentAt: number }[] = [];

  afterStep(watched: WatchedStep, events: readonly TraceEvent[]): void {
    const { step, world } = watched;
    if (!world.broker.outages.isDown) this.#endOutage(world.now());
    // These steps are single attempts, which the author repeats by hand.
    if (step.action === 'ack' || step.action === 'nack') return;
    for (const send of eventsOf(events, 'operation')) {
      if (send.name !== 'produce' || send.arrived || send.client === 'ok' || isEntry(world, send.actor)) continue;
      const config = listParticipants(world).find(({ name }) => name === send.actor)?.producer ?? {};
      if (config.acks === '0') continue;
      const isInOutage = world.broker.outages.isDown && send.client === 'no-reply';
      if (isInOutage && Number(config.retries) > 0) this.#failedInOutage.push({ watched, sentAt: world.now() });
      const warning = isInOutage ? null : explainMissingRetry(send, config);
      if (warning) watched.warn(warning);
    }
  }

  /** An outage in which no time passes has no stated length, and may be long enough. */
  #endOutage(now: number): void {
    const failed = this.#failedInOutage;
    this.#failedInOutage = [];
    const [first] = failed;
    const duration = first ? now - first.sentAt : 0;
    if (duration > 0 && duration < deliveryTimeoutMilliseconds)
      first?.watched.warn(texts.outage(formatDuration(duration)));
  }
}

function explainMissingRetry({ fault }: OperationDone, config: ConfigValues): LocalText | null {
  if (!fault || outlastsRetries(fault)) return null;
  if (fault.kind === 'error')
    return Number(config.retries) > 0 && isRetriedSend(fault.code) ? texts.error(fault.code) : null;
  return isLoss(fault.kind) && 'enable.idempotence' in config && !('retries' in config) ? texts.loss : null;
}
