import { expect, test } from 'vitest';
import {
  type ItemVersions,
  newItemVersions,
  withoutOperationIds,
} from '../../../../src/simulator/invariants/item-versions.ts';

test('a fingerprint keeps everything but the operation ids', () => {
  const versions: ItemVersions = { ...newItemVersions(), initialValues: { cart: ['0'] }, deletedItems: { cart: true } };
  const state = { reads: 2, versions: { ...versions, versionByOperation: { 7: 1 } } };
  expect(withoutOperationIds(state)).toEqual({ reads: 2, versions });
});
