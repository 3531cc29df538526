import { formatDuration } from '../../../common/base/time.js';
import { isLoss, outlastsRetries } from '../../../common/model/fault.js';
import type { LocalText } from '../../../common/model/text.js';
import { isRetriedSend } from '../../../servers/kafka/client/exceptions.js';
import { deliveryTimeoutMilliseconds } from '../../../servers/kafka/config/client-config.js';
import type { ConfigValues } from '../../scenario/setup.js';
import type { OperationDone, TraceEvent } from '../../trace/event.js';
import { eventsOf } from '../../trace/steps.js';
import { findProducerConfig, isEntry, type WatchedStep, type Watcher } from './run-warning.js';

const texts = {
  error: (code: string): LocalText => ({
    en: `an injected error fails the whole call, so the client does not retry; a real one would retry ${code}. Use lost-request for a retry that succeeds, or add "retries: fail" to the fault`,
    ru: `внесённая ошибка относится ко всему вызову, поэтому клиент не делает ретрай; настоящий повторил бы отправку после ${code}. Для удачного ретрая используйте lost-request или добавьте к сбою "retries: fail"`,
  }),
  needsAllAcks: (code: string): LocalText => ({
    en: `a real broker returns ${code} only for "acks: all"; set that, or use another error`,
    ru: `настоящий брокер возвращает ${code} только при "acks: all"; задайте его или выберите другую ошибку`,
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

/** Finds the sends that would not fail like this with the author's settings. */
export class FailedSends implements Watcher {
  /** The first send of a retrying producer that failed in the current outage. */
  #failedInOutage: { readonly watched: WatchedStep; readonly sentAt: number } | null = null;

  afterStep(watched: WatchedStep, events: readonly TraceEvent[]): void {
    const { world } = watched;
    if (!world.broker.outages.isDown) this.#endOutage(world.now());
    for (const send of eventsOf(events, 'operation')) {
      if (send.name !== 'produce' || send.arrived || isEntry(world, send.actor)) continue;
      const config = findProducerConfig(world, send.actor);
      const code = send.fault?.kind === 'error' ? send.fault.code : send.error?.code;
      const awaitsOneReplica = config.acks === '0' || config.acks === '1';
      if (awaitsOneReplica && code?.startsWith('NOT_ENOUGH_REPLICAS')) watched.warn(texts.needsAllAcks(code));
      else if (send.client !== 'ok' && config.acks !== '0') this.#checkRetries(watched, send, config);
    }
  }

  #checkRetries(watched: WatchedStep, send: OperationDone, config: ConfigValues): void {
    const { step, world } = watched;
    // These steps are single attempts, which the author repeats by hand.
    const isOneAttempt = step.action === 'ack' || step.action === 'nack';
    if (world.broker.outages.isDown && send.client === 'no-reply') {
      const isLastAttempt = !isOneAttempt || !isAttemptedAgain(watched, send.actor);
      if (Number(config.retries) > 0 && isLastAttempt) this.#failedInOutage ??= { watched, sentAt: world.now() };
      return;
    }
    const warning = isOneAttempt ? null : explainMissingRetry(send, config);
    if (warning) watched.warn(warning);
  }

  /** An outage in which no time passes has no stated length, and may be long enough. */
  #endOutage(now: number): void {
    const failed = this.#failedInOutage;
    this.#failedInOutage = null;
    const duration = failed ? now - failed.sentAt : 0;
    if (duration > 0 && duration < deliveryTimeoutMilliseconds)
      failed?.watched.warn(texts.outage(formatDuration(duration)));
  }
}

/** Also true if the producer gives up in a step, or dies first. */
function isAttemptedAgain({ laterSteps }: WatchedStep, name: string): boolean {
  for (const step of laterSteps())
    if ('actor' in step && step.actor === name && ['ack', 'nack', 'crash'].includes(step.action)) return true;
  return false;
}

function explainMissingRetry({ fault }: OperationDone, config: ConfigValues): LocalText | null {
  if (!fault || outlastsRetries(fault)) return null;
  if (fault.kind === 'error')
    return Number(config.retries) > 0 && isRetriedSend(fault.code) ? texts.error(fault.code) : null;
  return isLoss(fault.kind) && 'enable.idempotence' in config && !('retries' in config) ? texts.loss : null;
}
