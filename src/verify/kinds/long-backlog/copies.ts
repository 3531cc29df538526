import { assertDefined } from '../../../common/base/assert.ts';
import { NotTested } from '../../model/evidence.ts';
import { type ExpectedState, succeeded } from '../../run/expected-state.ts';
import { createCopy } from '../../service-file/counter.ts';
import type { Input } from '../../service-file/service.ts';

/**
 * Returns all copies of the current input, or none if it does not repeat. Records share the first copy's partition, so
 * that they have only one valid order.
 */
export function listCopies({ harness, input: index }: ExpectedState): Input[] {
  const input = assertDefined(harness.service.input[index], 'input');
  if (input.kind === 'run' || !input.repeat) return [];
  const { count, template } = input.repeat;
  const placement = input.kind === 'send' && { partition: harness.client.partitionOf(input) };
  return Array.from({ length: count }, (_, copyIndex) => ({ ...createCopy(template, copyIndex + 1), ...placement }));
}

/**
 * Sends one of the copies. Only the first is listed in the timeline as an input.
 * @throws NotTested if the service rejects it.
 */
export async function sendCopy(
  expectedState: ExpectedState,
  copies: readonly Input[],
  copyIndex: number,
): Promise<void> {
  const { harness, input } = expectedState;
  const copy = assertDefined(copies[copyIndex], 'copy');
  const reply = await (copyIndex === 0 ? harness.sendInput(input) : harness.client.send(copy, harness.first.instance));
  harness.journal.markActive();
  if (!succeeded(reply, expectedState))
    throw new NotTested({ name: 'copy-rejected', input, copy: copyIndex + 1, status: reply?.status ?? null });
}

/** How long the service may keep working on this many copies, in milliseconds. */
export const drainTimeout = ({ harness, stallTimeout }: ExpectedState, copies: number): number =>
  (copies + 1) * stallTimeout + harness.service.recoveryTimeout;
