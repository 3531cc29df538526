import { describe, expect, test } from 'vitest';
import { assert, assertDefined, Bug, unreachable } from '../../../../src/common/base/assert.ts';

/** Describes the error that `act` throws, so that one assertion compares its class, name and message. */
function thrown(act: () => unknown): unknown {
  try {
    return { returned: act() };
  } catch (error) {
    return error instanceof Bug ? { name: error.name, message: error.message } : error;
  }
}

describe('assert', () => {
  test.each([[true], [1], ['text'], [[]], [{}]])('accepts %j', (condition) => {
    expect(thrown(() => assert(condition, 'never'))).toEqual({ returned: undefined });
  });

  test.each([[false], [0], [''], [null], [undefined], [Number.NaN]])('throws a Bug for %j', (condition) => {
    expect(thrown(() => assert(condition, 'the log is empty'))).toEqual({ name: 'Bug', message: 'the log is empty' });
  });
});

describe('present', () => {
  // A careless check would treat falsy values as missing.
  test.each([[0], [''], [false], [Number.NaN], ['text']])('returns %j', (value) => {
    expect(thrown(() => assertDefined(value, 'value'))).toEqual({ returned: value });
  });

  test.each([[null], [undefined]])('throws a Bug for %j and names the missing value', (value) => {
    expect(thrown(() => assertDefined(value, 'group history'))).toEqual({
      name: 'Bug',
      message: 'group history is missing',
    });
  });
});

test('unreachable prints the unexpected value', () => {
  const value = { kind: 'surprise' } as never;
  expect(thrown(() => unreachable(value))).toEqual({
    name: 'Bug',
    message: 'unexpected value {"kind":"surprise"}',
  });
});
