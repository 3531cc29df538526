import type { GarbageFault, OddContent } from '../../model/schedule.ts';
import { Injection, type InjectionContext } from '../../run/faults/injection.ts';
import type { SendInput } from '../../service-file/service.ts';

/** A malformed record. The value is not JSON, and its first byte rules out Protobuf and the Schema Registry format. */
export const malformedRecord = { key: 'inbox-sim', value: '?not a message' };

const oddValues: Readonly<Record<OddContent, string | null>> = { tombstone: null, empty: '{}' };

export class MalformedRecordInjection extends Injection {
  readonly fault: GarbageFault;

  constructor(context: InjectionContext, fault: GarbageFault) {
    super(context);
    this.fault = fault;
  }

  /**
   * Produces the malformed record with a distinct key and no headers. Otherwise an inbox could treat the real input as
   * its duplicate.
   */
  override async prepare(): Promise<void> {
    const { harness } = this.context;
    const nextRecord = harness.service.input[this.fault.input] as SendInput;
    const { content } = this.fault;
    harness.journal.add({ kind: 'garbage', topic: nextRecord.topic, ...(content && { content }) });
    await harness.client.produce({
      kind: 'send',
      topic: nextRecord.topic,
      ...malformedRecord,
      ...(content && { value: oddValues[content] }),
      partition: harness.client.partitionOf(nextRecord),
      headers: [],
    });
    this.recordHit();
  }
}
