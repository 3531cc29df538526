import { assertDefined } from '../../common/base/assert.ts';
import { externalHandlerVariantName } from '../../common/model/external-handler.ts';
import { isApplied } from '../../common/model/names.ts';
import {
  type ConsumerMemory,
  consume,
  newConsumerMemory,
  type OffsetCommitStrategy,
  type OnUnknown,
} from './history/consumer.ts';
import { asVariant } from './program.ts';

const commitStrategy: OffsetCommitStrategy = {
  commitOffset: 'after',
  checkpoint: 'contiguous',
  commitsPastUnknown: false,
};

/** A variant that runs an external handler inside the correct consumer loop. */
export const externalHandlerVariant = asVariant<ConsumerMemory>({
  name: externalHandlerVariantName,
  correct: true,
  summary: { en: 'passes each record to your handler', ru: 'передаёт каждую запись вашему обработчику' },
  claims: ['repository-contract'],
  newMemory: newConsumerMemory,
  async unit(ports, memory, programOptions) {
    const handler = assertDefined(ports.externalHandler, 'external handler');
    const workResult = await consume(
      ports,
      memory,
      commitStrategy,
      programOptions['on-unknown'] as OnUnknown,
      async (record) => {
        const { outcome, reason } = await handler.handle(record, ports.consumer.eventId);
        return isApplied(outcome) ? { outcome } : { outcome, error: new Error(reason ?? '') };
      },
    );
    if (workResult === 'handled') await handler.cleanUp();
    return workResult;
  },
});
