import { examples } from './examples.en.ts';
import { help } from './help.en.ts';
import { usage } from './usage.en.ts';

/** The errors, help and prompts that commands share, and those of `new`. Callers escape the names that they pass. */
export const en = {
  cannotWriteStdout: (reason: string) => `cannot write to standard output: ${reason}`,
  outIsInput: (name: string) =>
    `${name} is an input of this command and would be overwritten; choose another output file`,
  outIsFolder: (name: string, flag: string) => `${name} is a folder; ${flag} needs the name of a file`,
  /** `reason` is one of `protections`. */
  needsForce: (name: string, reason: string) =>
    `${name} ${reason}; choose another file, or add --force to overwrite it`,
  protections: {
    'read-only': 'is read-only',
    unreadable: 'cannot be read, so it may hold your work',
    snapshot: 'is reserved for a snapshot',
    scenario: 'is a scenario that was written or edited by hand',
    sql: 'is an SQL file',
    project: 'looks like a source file of your project',
    results: "holds a student's results that would be lost",
  },
  /** A command follows. */
  missingCommand: 'Did you mean this command?',
  nameNotUtf8: (name: string) =>
    `the name ${name} is not in UTF-8; rename it, or unpack its archive again with the right encoding, such as "unzip -O CP866" for Russian Windows`,
  noStateFolder: 'neither HOME nor XDG_STATE_HOME is set',
  progressNotSaved: (reason: string) =>
    `warning: your progress cannot be saved, so your answers and wins will be lost: ${reason}. Fix that, or set XDG_STATE_HOME to a writable folder.`,
  progressNotLoaded: (failure: string) => `warning: your progress is neither loaded nor saved: ${failure}`,
  unreadableState: {
    encoding: 'it is not in UTF-8 or UTF-16',
    syntax: 'it is not valid JSON',
    structure: 'its content has an unexpected structure',
    newer: 'a newer version of inbox-sim wrote it',
    repair: 'Repair the file, or move it away to start over.',
    allow: 'Check the owner and the permissions of the file and its folder.',
    upgrade: 'Upgrade inbox-sim.',
  },
  nothingMatches: (pattern: string) => `no file matches ${pattern}`,
  sameFile: (flag: string, otherFlag: string) => `${flag} and ${otherFlag} name the same file; use two different files`,
  noWorkersOnServer:
    'scenarios run one at a time on a server, because advisory locks and open transactions of one would affect the others; remove --workers, or use --postgres local',
  help,
  usage,
  /** Hints shown with prompts. */
  prompts: {
    keys: '↑ ↓ and Enter · Esc or q to exit',
    leaveText: 'Esc, or q and Enter, to exit',
    leaveLine: 'q to exit',
    number: (max: number) => `A number from 1 to ${max}`,
    pasteHeld: 'Only keys work here. Your pasted text will appear in the next text prompt.',
    leaveMenu: 'leave this menu',
    unavailable: 'That option is not available now.',
  },
  needsId: 'a new scenario needs an id: inbox-sim new <id>',
  needsTemplate: (flags: readonly string[]) => `a new scenario needs a template: use ${flags.join(' or ')}`,
  invalidId: (id: string) =>
    `"${id}" is not a valid id; use at most 64 lowercase letters, digits and "-", starting with a letter or a digit`,
  noFolder: (name: string) => `there is no folder ${name}; create it, or choose another with --dir`,
  notFolder: (name: string) => `${name} is not a folder; pass a folder to --dir`,
  fileExists: (name: string) => `${name} already exists; choose another id, or another folder with --dir`,
  askId: 'Scenario id (also the file name)',
  askTemplate: 'Which template?',
  templates: {
    code: 'code: you write a handler in a few lines of SQL and commands',
    operations: 'operations: you write each SQL statement and Kafka operation as a step',
    program: 'program: a built-in consumer and a fault',
    challenge: 'challenge: an exercise in which students fix a consumer',
  },
  examples,
  nothingWritten: 'interrupted; nothing was written',
  bug: (message: string, versions: string) =>
    `this is a bug in inbox-sim or its database engine: ${message}\nPlease report it with the command you ran and these versions: ${versions}.`,
};
