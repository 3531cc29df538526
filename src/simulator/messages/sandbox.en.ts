/** Messages for `play`. */
export const sandbox = {
  tryFirst: 'Try these, in order:',
  welcome: 'Nothing has happened yet. Type a step, or "help"; Tab completes.',
  /** Help for the commands that are not steps. */
  commands: {
    help: 'show this help',
    look: 'show all tables, logs and offsets',
    /** The user types this command as `judge`. */
    judge: 'check the invariants as if the scenario ended here',
    undo: 'undo the last step',
    save: 'save the steps as a scenario: save [file]',
    quit: 'quit (or Ctrl-D)',
  },
  steps: 'Type SQL or a step, for example:',
  /** Which database and group a line without an actor uses. */
  guest: (database: string | undefined, group: string | undefined) => {
    const databaseNote = database ? `; SQL goes to database ${database}` : '';
    const groupNote = group ? `; offsets go to group ${group}` : '';
    return `You act as guest${databaseNote}${groupNote}.`;
  },
  notUnderstood: (line: string) => `"${line}" is not a step, a command or SQL.`,
  didYouMean: (line: string) => `Try: ${line}`,
  forExample: (line: string) => `For example: ${line}`,
  seeHelp: 'Type "help" to see the steps and names you can use.',
  availableNames: (kind: 'processes' | 'actors' | 'events' | 'databases' | 'faults', names: string) =>
    `${kind}: ${names}`,
  /** How to get a record again after the outcome `unknown`. */
  redeliveryHints: {
    next: (read: string) => `To get the record again, type "${read}".`,
    afterRestart: (process: string, restart: string, read: string) =>
      `${process} has read past the record. To get it again, type "${restart}", then "${read}".`,
    never: (process: string, seek: string) =>
      `${process} would not get the record again even after a restart. To go back to it, type "${seek}".`,
  },
  undone: (step: string) => `Undone: ${step}`,
  nothingToUndo: 'There is nothing to undo.',
  nothingToSave: 'There is nothing to save yet.',
  noInvariants: 'This scenario has no invariants to check.',
};
