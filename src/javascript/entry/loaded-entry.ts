import type { EntryLoadError } from './load-error.ts';

/** One start of a service, with its own module instances, `process.env` and added globals. */
export interface EntryStart {
  /** Call it once, inside the sandbox. Settles when the entry file has been evaluated, including any top-level `await`. */
  evaluate(): Promise<void>;
  /** See `Sandbox.enterTurn`. */
  enterTurn(): () => void;
}

/** The main file of an unchanged service, ready to be started any number of times. */
export interface LoadedEntry {
  /** An absolute path. */
  readonly file: string;
  /** `defaults` are the environment variables that the start gets unless the user has set them. */
  createStart(defaults: Readonly<Record<string, string>>, onLoadError: (error: EntryLoadError) => void): EntryStart;
  close(): void;
}
