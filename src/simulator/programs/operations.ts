import { assertDefined } from '../../common/base/assert.ts';
import { BUILT_IN_OPERATIONS, IMPLICIT_COMMIT, type Operation } from '../../common/model/names.ts';
import {
  builtInOperations,
  type OperationDescription,
  type StatementKind,
  statementKinds,
} from '../../common/model/operations.ts';
import type { Program } from './program.ts';
import { programs } from './registry.ts';

const statements = new Map(programs.flatMap((program) => Object.entries(program.statements)));

const descriptions = new Map<Operation, OperationDescription>([
  ...Object.entries(builtInOperations),
  [IMPLICIT_COMMIT, builtInOperations.commit],
]);
for (const [name, { kind, ...overrides }] of statements)
  descriptions.set(name, { ...statementKinds[kind], ...overrides });

/** Inserts the statement `names` into the list of built-in operations, between `begin` and `commit`. */
function withStatements(names: readonly Operation[]): Operation[] {
  return BUILT_IN_OPERATIONS.flatMap((operation) => (operation === 'begin' ? [operation, ...names] : [operation]));
}

/** Every operation that a scenario can name. */
export const allOperations: readonly Operation[] = withStatements([...statements.keys()]).filter(
  (name) => name !== 'pause' && name !== 'resume',
);

/** The operations that some variant of the program sends. A consumer also joins its group. */
export function programOperations(program: Program): readonly Operation[] {
  const sendCountsByVariant = [program.sends, ...program.variants.map((variant) => variant.sends ?? {})];
  return withStatements(Object.keys(program.statements)).filter((operation) =>
    operation === 'join'
      ? program.ports.includes('consumer')
      : sendCountsByVariant.some((sends) => Object.hasOwn(sends, operation)),
  );
}

export function describeOperation(operation: Operation): OperationDescription {
  return assertDefined(descriptions.get(operation), `operation ${operation}`);
}

/** Returns the kind of a named statement, or undefined for a built-in operation. */
export function statementKindOf(operation: Operation): StatementKind | undefined {
  return statements.get(operation)?.kind;
}
