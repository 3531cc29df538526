import { describe, expect, it } from 'vitest';
import { describeDefinition, describeStatement } from '../../../../../src/servers/postgres/sql/statement.ts';

describe('SQL rejection', () => {
  it.each(['constructor', '__proto__'])('treats %s like any unknown word', (word) => {
    expect(describeStatement(`${word} x`).unsupported).toBeNull();
    expect(describeDefinition(`CREATE ${word} x`).unsupported).toBeNull();
    expect(describeStatement(`DROP ${word} x`).unsupported?.code).toBe('schema-change');
  });

  it("does not treat a nested call's argument as is_local", () => {
    expect(describeStatement("SELECT set_config('a.b', coalesce($1, false)::text, true)").unsupported).toBeNull();
  });

  it('accepts a computed value for the session, as release v0.1.0 did', () => {
    expect(describeStatement("SELECT set_config('a.b', lower('Y'), false)").unsupported).toBeNull();
  });
});
