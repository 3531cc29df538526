import { assertDefined } from '../../../common/base/assert.ts';
import { isPoison } from '../../model/schedule.ts';
import { OverlapDriver, orderWithout } from '../../run/overlap-driver.ts';
import type { UnconfirmedFinding } from '../../run/recovery.ts';
import { awaitPoisonHandling } from './handling.ts';

/** Sends a backlog with a poison record, and checks what becomes of that record and of the others. */
export class PoisonDriver extends OverlapDriver {
  protected override async judge(): Promise<'same' | UnconfirmedFinding> {
    const { workload, context, expectedState, before } = this;
    const poison = assertDefined(this.schedule.faults.find(isPoison), 'poison record');
    const expected =
      poison.kind === 'garbage'
        ? expectedState.after.state
        : context.finalStateFor(orderWithout(workload, poison.input));
    const result = await awaitPoisonHandling(
      {
        expectedState,
        workload,
        poison,
        before,
        expected: assertDefined(expected, 'control run'),
        isBusy: () => this.faults?.isBusy ?? false,
        lastHitAt: () => this.faults?.lastHitAt ?? 0,
      },
      context.waitingAt(expectedState),
    );
    if (!this.faults?.firedCount) return expectedState.lags().length > 0 ? this.abandon() : 'same';
    if ('finding' in result) return result;
    this.tolerated = result;
    return 'same';
  }
}
