import { pluralize } from '../../common/messages/pluralize.en.ts';
import { faultMoves } from '../../simulator/messages/fault-names.ts';

/** Messages for challenges in the terminal. */
export const challenge = {
  kinds: { break: 'Break it', fix: 'Fix it' },
  parts: {
    schema: (name: string) => `${name} tables`,
    handler: (name: string) => `${name} code, run for each record`,
    endpoint: (name: string) => `${name} code, run for each request`,
    poller: (name: string) => `${name} code, run in a loop`,
    fixed: 'you cannot change this',
  },
  folded: (line: string, choice: string) => `${line}: see "${choice}"`,
  howToPlay: 'To play, run this command in a terminal, or pipe in one answer per line:',
  howToWatch: 'To watch it as an ordinary scenario:',
  menu: {
    question: 'What next?',
    hint: (number: number, total: number) => `Give me a hint (${number} of ${total})`,
    solution: 'Show the solution',
    takeSolution: 'Replace my code with the solution',
    overview: 'Show the goal and all the code',
    restart: 'Start again',
    more: 'More: files, start again, quit',
    quit: 'Quit',
    back: 'Back',
  },
  hint: (number: number, text: string) => `Hint ${number}: ${text}`,
  solution: {
    heading: 'The solution',
    warning:
      'If you open the solution, a win will not be saved in your progress. You can still earn it later by starting over.',
    question: 'Open it?',
    no: 'No, I will try on my own',
    yes: 'Yes, show it',
    notStored: 'You opened the solution, so this win is not saved. To earn it, start over later.',
  },

  files: {
    saveOrLoad: 'Save or load a solution file',
    save: 'Save my solution to a file',
    load: 'Load a solution from a file',
    name: 'File name',
    saved: (path: string) => `Saved to ${path}`,
    noMoves: 'The file has no moves, so it cannot win. Make your moves, and then save again.',
    confirmOverwrite: (path: string) => `${path} already exists. Replace it?`,
    otherName: 'No, choose another name',
    replace: 'Yes, replace',
    isProtected: (path: string) => `${path} is read-only or is not a solution file. Choose another name.`,
    confirmLoad: 'Replace your current work with this file?',
    keepWork: 'No, keep my work',
    loaded: (path: string) => `Loaded ${path}`,
    notLoaded: (path: string) => `Cannot load ${path}. Your work is unchanged.`,
  },

  moves: {
    whereToInject: 'Where do you want to inject a fault?',
    undoOrAdd: 'Undo your move, or add another:',
    undoOnly: 'No other fault can be added. Undo your move:',
    whichFault: 'What happens?',
    undo: 'Undo the last move',
    undone: (faults: number) =>
      faults === 0 ? 'The run has no faults again.' : `The run now has ${pluralize(faults, 'fault')}.`,
    impossible: 'That fault cannot be injected there. Choose another.',
    operations: {
      fetch: (name: string, event: string) => `${name} reads ${event || 'nothing'} from Kafka`,
      produce: (name: string, event: string) => `${name} sends ${event || 'a record'} to Kafka`,
      offset: (name: string, offset: string) => `${name} commits offset ${offset}`,
      begin: (name: string) => `${name} opens a transaction: BEGIN`,
      commit: (name: string) => `${name} commits the transaction: COMMIT`,
      other: (name: string, operation: string) => `${name} runs ${operation}`,
    },
    faults: faultMoves.en,
    move: (operation: string, fault: string) => `Choose "${operation}". Then: ${fault}.`,
    won: (moves: number, fewestMoves: number | null) =>
      `Goal reached in ${pluralize(moves, 'move')}${fewestMoves === null ? '' : `; the fewest possible is ${fewestMoves}`}.`,
    goalNotReached: (actualResult: string) => `Not yet. ${actualResult}`,
    sameTables: 'The final tables are the same as without a fault.',
    otherTableDiffers: (table: string, rows: number, expectedRows: number) =>
      rows === expectedRows
        ? `Only the values in ${table} differ from the run without faults.`
        : `${table} ends up with ${pluralize(rows, 'row')} instead of ${expectedRows}, but that is not the goal.`,
    repeatedRow: (table: string, row: string) =>
      `The row (${row}) is duplicated in ${table}, but that is not the goal.`,
    otherViolation: (violation: string) => `Something else went wrong: ${violation}`,
  },

  narration: {
    timePasses: (duration: string) => `${duration} later:`,
    finalRestart: 'Every run ends with a restart, as in a deploy, to check what was saved:',
    keepsRetrying: (name: string) => `${name} keeps retrying, with the same result.`,
    empty: (tables: string) => `Empty: ${tables}`,
  },

  attack: {
    start: 'Attack the code with faults',
    searching: 'Trying every fault at every line…',
    progress: (executedCount: number) => `schedules tried: ${executedCount}`,
    lost: (faults: number): string =>
      faults === 0 ? 'The code fails even without a fault:' : `The code fails after ${pluralize(faults, 'fault')}:`,
    shortening: 'The attack succeeded. Looking for the shortest run…',
    otherInput: 'The attack tries several inputs, and the code must handle them all.',
    cannotRun: 'The code cannot run.',
    undecided: 'The result is inconclusive.',
    won: 'You win!',
    violations: 'Show the violated invariants',
  },

  editor: {
    change: {
      schema: (name: string) => `Edit the ${name} tables`,
      code: (name: string) => `Edit the ${name} code`,
    },
    openExternally: (editor: string) => `Open it in ${editor}`,
    keys: ['Esc done', 'Ctrl-X cut line', 'Ctrl-U paste it', 'Ctrl-Z undo'],
    notesPage: (page: number, total: number) => `Tab: more help (${page} of ${total})`,
    tooLong: (lines: number, characters: number) =>
      `Nothing was inserted: the text would exceed ${lines} lines or ${characters} characters.`,
    beforeEdit: 'Before your edit:',
    whichLine: 'Which line?',
    append: 'Add lines at the end',
    done: 'Done',
    explain: 'Explain the keywords',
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
    columns: 'A column returned by an earlier statement is also available, as :name.',
    besidesSql: (words: string) => `Besides SQL: ${words}`,
    errors: 'An error stops the code and rolls back its transaction.',
    fileNote: 'Change the lines below, save the file and close the editor. Keep the lines with "==".',
    failed: (editor: string) => `${editor} exited with an error, so the code is unchanged.`,
    codeRestored: 'This is your code from last time. "Start again" restores the original.',
    starterChanged: 'The starter code or schema of this challenge has changed since you wrote your code.',
    checkCode:
      'Your code is restored, but may no longer fit. Update it, or choose "Start again" for the new starter code.',
    earlierCode: (path: string) => `A copy stays in ${path}`,
    orphan: (name: string) => `The challenge has no editor for ${name} now. Here is what you wrote:`,
    codeSaved: 'Your code is saved for next time.',
    codeNotLoaded: (failure: string) => `Your code is neither loaded nor saved: ${failure}`,
    codeNotSaved: (reason: string) => `Your code could not be saved, so it will be gone when you quit: ${reason}.`,
    confirmDiscard: 'Discard your changes?',
    keepChanges: 'No, keep them',
    discard: 'Yes, start again',
  },
};

export type ChallengeWording = typeof challenge;
