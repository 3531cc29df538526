const actions: Readonly<Record<'run' | 'crash' | 'restart', (process: string) => string>> = {
  run: (process) => `run ${process}`,
  crash: (process) => `crash ${process}`,
  restart: (process) => `restart ${process}`,
};

/** Messages for `run --step`. */
export const stepping = {
  /** The prompt in the middle of a step. */
  next: (actor: string | null, operation: string) => `Next: ${actor} · ${operation}`,
  codeLine: (line: number) => `line ${line}`,
  skippedLine: 'checks the result',
  nextStep: (step: string) => `Next: ${step}`,
  /** A line of the prompt: a fault of this step that has not fired yet. */
  armed: (fault: string, operation: string) => `Fault scheduled: ${fault} at ${operation}`,
  faultNotTriggered: (fault: string, operation: string, step: number) =>
    `The fault ${fault} never triggered: step ${step} did not send ${operation}. A fault applies only to its own step.`,
  isDown: (name: string) => `${name} has crashed.`,
  scriptEnds: (name: string) =>
    `The scenario's later steps for ${name} no longer fit what it receives, so they are left out.`,
  scenarioEnded: 'End of the scenario',
  choices: {
    on: 'continue',
    step: 'to the end of this step',
    end: 'to the end of the scenario',
    fault: 'inject a fault ...',
    other: 'run, crash or restart a process first ...',
    look: 'inspect ...',
    back: 'go back ...',
    save: 'save as a scenario ...',
    quit: 'quit',
  },
  labels: {
    on: 'next',
    restart: 'restart',
    step: 'step',
    end: 'end',
    fault: 'fault',
    other: 'process',
    look: 'inspect',
    back: 'back',
    save: 'save',
    quit: 'quit',
  },
  whichBranch: 'Which branch?',
  whichFault: (operation: string) => `What happens to ${operation}?`,
  whichAction: 'What happens first?',
  actions,
  lookAt: 'What do you want to see?',
  views: {
    state: 'tables, log and offsets',
    memory: 'the memory of each process',
    sql: 'the SQL of this step so far',
    query: 'your own SQL query ...',
  },
  query: 'SQL (its changes are not kept)',
  whichDatabase: 'In which database?',
  movesOn: (process: string) =>
    `${process} does not retry now: its position in memory is past the record, and only the committed offset stays before it.`,
  noSqlYet: 'No SQL so far.',
  backTo: 'Go back to which point? Your later changes are undone.',
  beginning: 'the beginning',
  restoredState: 'The state at that point:',
  fileName: 'File name',
  /** Returns to the previous menu. */
  cancel: 'cancel',
  /** The next six explain why a menu item is disabled. */
  noOperation: 'this step sends no request',
  noOtherProcess: 'there is no other process',
  isDead: 'it crashed',
  runsUntilIdle: 'this step runs until idle',
  isBeginning: 'this is the beginning',
  nothingChanged: 'no changes yet',
  impossible: 'This change conflicts with the rest of the scenario and was not made.',
  notSaved: 'Not saved: these steps do not pass when they run as a scenario.',
  fileExists: (name: string) => `${name} already exists. Choose another name.`,
  /** Describes a `say` step. */
  authorComment: "the author's comment",
};
