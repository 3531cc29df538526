import { faultMoves } from '../fault-names.js';
import { pluralize } from './pluralize.js';

/** A challenge in the terminal. */
export const challenge = {
  kinds: { break: 'Break it', mend: 'Mend it' },
  parts: {
    schema: (name: string) => `The tables of ${name}`,
    handler: (name: string) => `The code of ${name}, run for each record`,
    endpoint: (name: string) => `The code of ${name}, run for each request`,
    poller: (name: string) => `The code of ${name}, run again and again`,
    fixed: 'you cannot change this',
  },
  howToPlay: 'To play, run this on a terminal, or send it one answer a line:',
  howToWatch: 'To watch it as an ordinary scenario:',
  menu: {
    question: 'What next?',
    hint: (number: number, of: number) => `Give me a hint (${number} of ${of})`,
    solution: 'Show the solution',
    takeSolution: 'Put the solution in place of my code',
    overview: 'Show the goal and all the code',
    restart: 'Start again',
    quit: 'Quit',
    back: 'Back',
  },
  hint: (number: number, text: string) => `Hint ${number}: ${text}`,
  solution: {
    heading: 'The solution',
    warning:
      'If you open the solution, a win is not stored in your progress. You can earn it another time, from the start.',
    question: 'Open it?',
    no: 'No, I will try on my own',
    yes: 'Yes, show it',
    notStored: 'You have seen the solution, so this win is not stored. Earn it another time, from the start.',
  },

  moves: {
    where: 'Where does something go wrong?',
    further: 'Take your move back, or add another:',
    how: 'What happens?',
    undo: 'Take back the last move',
    undone: (left: number) => (left === 0 ? 'No fault is left.' : `${pluralize(left, 'move')} left.`),
    impossible: 'That fault cannot be played there. Choose another.',
    operations: {
      fetch: (name: string, event: string) => `${name} reads ${event || 'nothing'} from Kafka`,
      produce: (name: string, event: string) => `${name} sends ${event || 'a record'} to Kafka`,
      offset: (name: string, offset: string) => `${name} commits offset ${offset}`,
      begin: (name: string) => `${name} opens a transaction: BEGIN`,
      commit: (name: string) => `${name} commits the transaction: COMMIT`,
      other: (name: string, what: string) => `${name} runs ${what}`,
    },
    faults: faultMoves.en,
    move: (operation: string, fault: string) => `Choose "${operation}". Then: ${fault}.`,
    won: (moves: number, fewest: number) =>
      `Goal reached in ${pluralize(moves, 'move')}; the fewest possible is ${fewest}.`,
    missed: (instead: string) => `Not yet. ${instead}`,
    sameTables: 'The tables end just as they do without a fault.',
    otherTable: (table: string, rows: number, usual: number) =>
      rows === usual
        ? `Only the values in ${table} differ from those without a fault.`
        : `${table} ends with ${pluralize(rows, 'row')} instead of ${usual}, but that is not the goal.`,
    otherHarm: (harm: string) => `Something else went wrong: ${harm}`,
  },

  story: {
    again: (name: string) => `${name} tries again and again, with the same end.`,
    empty: (tables: string) => `Empty: ${tables}`,
    lacksWork: (subject: string, expected: string, found: string) =>
      `The work is not done. ${subject} should have ${expected}, but has ${found}.`,
    nothing: 'nothing',
  },

  attack: {
    start: 'Attack the code with faults',
    begun: 'Trying every fault at every line…',
    progress: (played: number) => `schedules tried: ${played}`,
    lost: (faults: number): string =>
      faults === 0 ? 'The code fails even without a fault:' : `The code fails after ${pluralize(faults, 'fault')}:`,
    otherInput: 'These are other orders than those of the task: the code must work for any.',
    mistake: 'The code cannot run.',
    undecided: 'Neither a win nor a loss.',
    won: (schedules: string) => `You win! Schedules survived: ${schedules}, which is all of them.`,
    schedule: (faults: number) =>
      `A schedule is one order in which things can happen, with at most ${pluralize(faults, 'fault')}.`,
  },

  editor: {
    change: {
      schema: (name: string) => `Change the tables of ${name}`,
      code: (name: string) => `Change the code of ${name}`,
    },
    outside: (editor: string) => `Open it in ${editor}`,
    whichLine: 'Which line?',
    append: 'Add lines at the end',
    done: 'Done',
    explain: 'What do the words mean?',
    whatToDo: (line: number) => `Line ${line}:`,
    actions: {
      change: 'Change it',
      above: 'Insert lines above it',
      below: 'Insert lines below it',
      move: 'Move it',
      delete: 'Delete it',
    },
    line: (line: number) => `Line ${line}`,
    newLine: (line: number) => `New line ${line}, or Enter to finish`,
    whereTo: 'Move it where?',
    above: (line: string) => `above ${line}`,
    toEnd: 'to the end',
    values: (names: string) => `Values: ${names}`,
    columns: 'A column that a statement has returned is a value too, as :name.',
    besidesSql: (words: string) => `Besides SQL: ${words}`,
    words: {
      'commit offset': 'tells Kafka that this record is done',
      send: 'sends the request, or the row of the loop, to Kafka',
      'if row … else … end':
        'asks whether the last statement has returned or changed a row; "if no row" asks the opposite',
      'for each row … end': 'repeats lines for each row of the last statement',
      'on duplicate': 'begins the lines that run if a key refuses a row',
      'on bad data': 'begins the lines that run if PostgreSQL refuses a value',
      'on any error': 'begins the lines that run after any error',
    },
    errors: 'An error ends the code, and rolls its transaction back.',
    fileNote: 'Change the lines below, save the file and close the editor. Keep the lines with "==".',
    failed: (editor: string) => `${editor} has ended with an error, so the code is unchanged.`,
    restored: 'This is your code from last time. "Start again" brings the original back.',
    kept: 'Your code is kept for next time.',
    notKept: 'Your code could not be saved, so it will be gone when you quit.',
    sure: 'Throw your changes away?',
    keep: 'No, keep them',
    discard: 'Yes, start again',
  },
};

export type ChallengeWording = typeof challenge;
