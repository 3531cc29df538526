import type { SandboxWording } from '../sandbox.js';

export const sandbox: SandboxWording = {
  welcome: 'Nothing has happened yet. Type a step, or "help"; Tab completes.',
  commands: {
    help: 'show this help',
    look: 'show all tables, logs and offsets',
    judge: 'check the invariants as if the scenario ended here',
    undo: 'undo the last step',
    save: 'save the steps as a scenario: save [file]',
    quit: 'quit (or Ctrl-D)',
  },
  steps: 'Type SQL or a step, for example:',
  guest: (database, group) =>
    `You act as guest${database ? `; SQL goes to database ${database}` : ''}${group ? `; offsets go to group ${group}` : ''}.`,
  notUnderstood: (line) => `"${line}" is not a step, a command or SQL.`,
  didYouMean: (line) => `Try: ${line}`,
  forExample: (line) => `For example: ${line}`,
  seeHelp: 'Type "help" to see the steps and names you can use.',
  here: (kind, names) => `${kind}: ${names}`,
  undone: (step) => `Undone: ${step}`,
  nothingToUndo: 'There is nothing to undo.',
  nothingToSave: 'There is nothing to save yet.',
  notJudged: 'This scenario has no invariants to check.',
};
