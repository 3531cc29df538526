import type { ModuleFailed } from './program-module.ts';

/** An error that the user can fix; the message says what is wrong and how to fix it. The CLI exits with code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Setup exceeded a limit or lost the server, so the scenario has no verdict. The CLI exits with code 3. */
export class SetupAborted extends Error {
  override readonly name = 'SetupAborted';
}

/** A module ended the run. The CLI exits with code 1 for a bug in it, and with 3 for what cannot be simulated. */
export class ModuleStopped extends SetupAborted {
  readonly failure: ModuleFailed;

  constructor(message: string, failure: ModuleFailed) {
    super(message, { cause: failure });
    this.failure = failure;
  }
}
