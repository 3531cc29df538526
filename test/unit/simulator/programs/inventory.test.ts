import { describe, expect, test } from 'vitest';
import type { HandlerResult } from '../../../../src/simulator/programs/history/process-once.ts';
import {
  checkAndReserve,
  claimAndReserve,
  type Handler,
  markThenReserve,
  reserveEveryTime,
  reserveThenMark,
} from '../../../../src/simulator/programs/inventory/handlers.ts';
import {
  decodeOrderPlaced,
  type InventoryRepository,
} from '../../../../src/simulator/programs/inventory/repository.ts';
import { requireEventId } from '../../../../src/simulator/programs/require-event-id.ts';
import { consumed } from '../../../support/fake-ports.ts';

const order = { eventId: 'e1', productId: 'p1', quantity: 2 };
const failure = new Error('no answer');

/** A repository that records its calls. `known` says whether the event is a duplicate; `fails` names the failing call. */
function recorded(known: boolean, fails?: string): { repository: InventoryRepository; calls: string[] } {
  const calls: string[] = [];
  const call = async (name: string) => {
    calls.push(name);
    if (name === fails) throw failure;
  };
  const repository: InventoryRepository = {
    begin: () => call('begin'),
    isProcessed: async () => {
      await call('look');
      return known;
    },
    insertProcessed: () => call('insert'),
    claim: async () => {
      await call('claim');
      return !known;
    },
    reserve: () => call('reserve'),
    commit: () => call('commit'),
    rollback: () => call('rollback'),
  };
  return { repository, calls };
}

async function handled(handler: Handler, known: boolean, fails?: string): Promise<[HandlerResult, string]> {
  const { repository, calls } = recorded(known, fails);
  return [await handler(repository, order), calls.join(' ')];
}

const applied = { outcome: 'applied' };
const already = { outcome: 'already-applied' };
const unknown = { outcome: 'unknown', error: failure };

describe('a handler of the inventory', () => {
  test.each<[string, Handler, string, string]>([
    ['claims and reserves', claimAndReserve, 'begin claim reserve commit', 'begin claim rollback'],
    ['looks, inserts and reserves', checkAndReserve, 'begin look insert reserve commit', 'begin look rollback'],
    ['reserves, then marks', reserveThenMark, 'begin look reserve commit begin claim commit', 'begin look rollback'],
    ['marks, then reserves', markThenReserve, 'begin claim commit begin reserve commit', 'begin claim rollback'],
  ])('that %s', async (_, handler, fresh, known) => {
    expect(await handled(handler, false)).toEqual([applied, fresh]);
    expect(await handled(handler, true)).toEqual([already, known]);
  });

  test('without a marker reserves every time', async () => {
    expect(await handled(reserveEveryTime, true)).toEqual([applied, 'begin reserve commit']);
  });

  test('returns the same error, after one rollback if a transaction has begun', async () => {
    expect(await handled(claimAndReserve, false, 'begin')).toEqual([unknown, 'begin']);
    expect(await handled(claimAndReserve, false, 'claim')).toEqual([unknown, 'begin claim rollback']);
    expect(await handled(claimAndReserve, false, 'reserve')).toEqual([unknown, 'begin claim reserve rollback']);
    expect(await handled(checkAndReserve, false, 'insert')).toEqual([unknown, 'begin look insert rollback']);
    expect(await handled(claimAndReserve, false, 'commit')).toEqual([unknown, 'begin claim reserve commit rollback']);
  });

  test('ignores a failed clean-up', async () => {
    expect(await handled(claimAndReserve, true, 'rollback')).toEqual([already, 'begin claim rollback']);
  });
});

describe('the payload of an order', () => {
  const payload = (rest: string) => `{"event_id": "e1"${rest}}`;
  const decode = (value: string | null) => decodeOrderPlaced(requireEventId(consumed(0, { value }), undefined), value);

  test('is read', () => {
    expect(decode(payload(', "product_id": "p1", "quantity": 2, "more": true'))).toEqual(order);
  });

  test.each([
    [null, 'the value has no text "event_id"'],
    ['no JSON', 'the value has no text "event_id"'],
    ['{"event_id": 1}', 'the value has no text "event_id"'],
    [payload(''), 'the value has no text "product_id"'],
    [payload(', "product_id": "p1"'), 'the value has no whole number "quantity" above 0'],
    [payload(', "product_id": "p1", "quantity": "2"'), 'the value has no whole number "quantity" above 0'],
    [payload(', "product_id": "p1", "quantity": 0'), 'the value has no whole number "quantity" above 0'],
    [payload(', "product_id": "p1", "quantity": 1.5'), 'the value has no whole number "quantity" above 0'],
  ])('%s is invalid', (value, message) => {
    expect(() => decode(value)).toThrow(message);
  });
});
