import { describe, expect, it } from 'vitest';
import { BUILT_IN_OPERATIONS } from '../../../../src/common/model/names.ts';
import { programOperations } from '../../../../src/simulator/programs/operations.ts';
import { programs } from '../../../../src/simulator/programs/registry.ts';

describe('the statements of programs', () => {
  it('are listed in the order of a transaction', () => {
    expect(
      Object.fromEntries(programs.map((program) => [program.name, programOperations(program).join(' ')])),
    ).toMatchInlineSnapshot(`
      {
        "billing": "begin tryInbox commit rollback fetch commit-offset join effect",
        "endpoint": "begin commit rollback sql produce effect respond",
        "handler": "begin commit rollback sql fetch commit-offset produce join effect",
        "history": "begin tryInbox saveHistory commit rollback sql fetch commit-offset produce join",
        "inventory": "begin tryInbox reserve mark commit rollback sql fetch commit-offset join",
        "order-service": "begin saveOrder saveOutbox commit rollback produce",
        "poller": "begin commit rollback sql produce effect wait",
        "relay": "begin poll mark commit rollback produce read-changes confirm",
      }
    `);
  });

  it.each(programs)('$name declares exactly the statements that it sends', ({ statements, sends, variants }) => {
    const sent = new Set([sends, ...variants.map((variant) => variant.sends ?? {})].flatMap(Object.keys));
    for (const operation of BUILT_IN_OPERATIONS) sent.delete(operation);
    expect(sent).toEqual(new Set(Object.keys(statements)));
  });

  it('mean the same in every program that uses their name', () => {
    const declared = programs.flatMap(({ statements }) => Object.entries(statements));
    const last = new Map(declared);
    expect(declared).toEqual(declared.map(([name]) => [name, last.get(name)]));
  });
});
