import { outlastsRetries } from '../../../common/model/fault.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { isRetriedSend } from '../../../servers/kafka/client/exceptions.ts';
import { eventsOf } from '../../trace/steps.ts';
import { findProducerConfig, isEntry, type Watcher } from './run-warning.ts';

const texts = {
  error: (code: string): LocalText => ({
    en: `an injected error fails the whole call, so the client does not retry; a real one would retry ${code}. Use lost-request for a retry that succeeds, or add "retries: fail" to the fault`,
    ru: `внесённая ошибка относится ко всему вызову, поэтому клиент не делает ретрай; настоящий повторил бы отправку после ${code}. Для удачного ретрая используйте lost-request или добавьте к сбою "retries: fail"`,
  }),
  needsAllAcks: (code: string): LocalText => ({
    en: `a real broker returns ${code} only for "acks: all"; set that, or use another error`,
    ru: `настоящий брокер возвращает ${code} только при "acks: all"; задайте его или выберите другую ошибку`,
  }),
};

/** Finds the injected errors with which a send would not fail like this. */
export const failedSends: Watcher = {
  afterStep({ step, world, warn }, events) {
    for (const { name, arrived, actor, fault, error, client } of eventsOf(events, 'operation')) {
      if (name !== 'produce' || arrived || isEntry(world, actor)) continue;
      const { acks, retries } = findProducerConfig(world, actor);
      const code = fault?.kind === 'error' ? fault.code : error?.code;
      if ((acks === '0' || acks === '1') && code?.startsWith('NOT_ENOUGH_REPLICAS')) {
        warn(texts.needsAllAcks(code));
        continue;
      }
      // An `ack` step is a single attempt, which the author repeats by hand.
      const wouldRetry = client === 'error' && retries !== 0 && step.action !== 'ack';
      if (wouldRetry && fault?.kind === 'error' && !outlastsRetries(fault) && isRetriedSend(fault.code))
        warn(texts.error(fault.code));
    }
  },
};
