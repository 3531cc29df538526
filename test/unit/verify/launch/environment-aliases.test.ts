import { expect, test } from 'vitest';
import { buildVariables } from '../../../../src/verify/launch/environment.ts';

test('a variable in env may stand for an address that verify provides', () => {
  const overrides = { DSN: '$DATABASE_URL', REGISTRY: '$SCHEMA_REGISTRY_URL', PRICE: '$HOME', TEXT: 'a $DATABASE_URL' };
  const lookup = (name: string) => (name === 'postgres.url' ? 'postgresql://test' : undefined);
  expect(buildVariables(overrides, lookup)).toMatchObject({
    ...overrides,
    DSN: 'postgresql://test',
  });
});
