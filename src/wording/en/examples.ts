/** Texts of `inbox-sim new` for the example programs. */
export const examples = {
  choices: {
    go: 'go: your own consumer in Go',
    typescript: 'typescript: your own consumer in TypeScript',
    python: 'python: your own consumer in Python',
    java: 'java: your own consumer in Java',
  },
  moduleFileExists: (name: string) => `${name} already exists; move it, or choose another folder with --dir`,
  next: 'Prepare the program and check it:',
  handler: (file: string) => `The handler is in ${file}.`,
  checkAgain: 'After each change, repeat the last command.',
  buildAgain: 'After each change, repeat the last two commands.',
};
