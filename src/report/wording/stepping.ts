/** What `run --step` says, in one language. */
export interface SteppingWording {
  /** The prompt in the middle of a step. */
  readonly next: (actor: string | null, operation: string) => string;
  readonly nextStep: (step: string) => string;
  /** A line of the prompt: a fault of this step that has not fired yet. */
  readonly armed: (fault: string, operation: string) => string;
  readonly unfired: (fault: string, operation: string, step: number) => string;
  readonly isOver: string;
  readonly choices: {
    readonly on: string;
    readonly step: string;
    readonly end: string;
    readonly fault: string;
    readonly other: string;
    readonly look: string;
    readonly back: string;
    readonly save: string;
    readonly quit: string;
  };
  readonly whichBranch: string;
  readonly whichFault: (operation: string) => string;
  readonly whoFirst: string;
  readonly deeds: Readonly<Record<'run' | 'crash' | 'restart', (process: string) => string>>;
  readonly lookAt: string;
  readonly views: {
    readonly state: string;
    readonly memory: string;
    readonly sql: string;
    readonly query: string;
  };
  readonly query: string;
  readonly whichDatabase: string;
  readonly nothingSaid: string;
  readonly backTo: string;
  readonly beginning: string;
  readonly isBack: string;
  readonly fileName: string;
  /** Returns to the previous menu. */
  readonly nothing: string;
  /** Why something cannot be chosen now. */
  readonly noOperation: string;
  readonly nobodyElse: string;
  readonly isDead: string;
  readonly runsUntilIdle: string;
  readonly isBeginning: string;
  readonly nothingChanged: string;
  readonly impossible: string;
  readonly notSaved: string;
  readonly isTaken: (name: string) => string;
  /** A step in which the author only says something. */
  readonly remark: string;
}
