/** Texts of `inbox-sim new` for the example programs. */
export const examples = {
  choices: {
    go: 'go: your own consumer in Go',
    typescript: 'typescript: your own consumer in TypeScript',
    python: 'python: your own consumer in Python',
    java: 'java: your own consumer in Java',
    service: 'service: a whole service in Go, with an outbox and an inbox',
  },
  moduleFileExists: (name: string) => `${name} already exists; move it, or choose another folder with --dir`,
  next: 'Prepare the program and check it:',
  handler: (file: string) => `The handler is in ${file}.`,
  verifyNext: 'Build the service and verify it:',
  serviceStart: (file: string) => `Start reading at ${file}.`,
  checkAgain: 'After each change, repeat the last command.',
  buildAgain: 'After each change, repeat the last two commands.',
};
