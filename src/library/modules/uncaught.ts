import type { ProgramInstance } from './instance.js';
import { problems } from './problems.js';

/** Handles an uncaught exception or an unhandled rejection for which the program has no listener. */
export function handleUncaught(instance: ProgramInstance, error: unknown, _isRejection: boolean): void {
  instance.fail(problems.uncaught(instance.process.name, error, instance.errorOrigins.get(Object(error))));
}
