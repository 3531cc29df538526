/** What `play` says, in one language. */
export interface SandboxWording {
  readonly welcome: string;
  /** What can be typed besides steps, by its word. */
  readonly commands: Readonly<Record<'help' | 'look' | 'judge' | 'undo' | 'save' | 'quit', string>>;
  readonly steps: string;
  /** Which database and group a line without an actor uses. */
  readonly guest: (database: string | undefined, group: string | undefined) => string;
  readonly notUnderstood: (line: string) => string;
  readonly didYouMean: (line: string) => string;
  readonly forExample: (line: string) => string;
  readonly seeHelp: string;
  readonly here: (kind: 'processes' | 'actors' | 'events' | 'databases' | 'faults', names: string) => string;
  readonly undone: (step: string) => string;
  readonly nothingToUndo: string;
  readonly nothingToSave: string;
  readonly notJudged: string;
}
