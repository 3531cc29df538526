/** `inbox-sim new` messages for the example programs. */
export const examples = {
  choices: {
    module: 'module: a vitest project with a bug to find in a TypeScript handler',
    go: 'go: your own consumer in Go',
    typescript: 'typescript: your own consumer in TypeScript',
    python: 'python: your own consumer in Python',
    java: 'java: your own consumer in Java',
    service: 'service: a complete service in Go, with an outbox and an inbox',
    'homework-go': 'homework-go: an exercise in which you write the handler in Go',
    'homework-typescript': 'homework-typescript: an exercise in which you write the handler in TypeScript',
    'homework-python': 'homework-python: an exercise in which you write the handler in Python',
    'homework-java': 'homework-java: an exercise in which you write the handler in Java',
  },
  moduleFileExists: (name: string) => `${name} already exists; move it, or choose another folder with --dir`,
  next: 'Prepare the program, run its unit test, and check it:',
  handler: (file: string) => `The handler is in ${file}.`,
  task: (file: string) => `The unit test and check fail until you write the handler. The task is in ${file}.`,
  emptyHandler: {
    advice: (file: string) =>
      `The handler is not written yet. Open ${file}: the task is in the comment above the handler. Write its body, rebuild if necessary, and run check again.`,
    symptom: 'The handler stores nothing and answers "unknown", as the template does.',
  },
  testNext: 'Install the dependencies and run the test:',
  findBug: (file: string) => `The test fails until you fix the bug in ${file}.`,
  fromNeedsService: '--from works only with --template service',
  draftNext: (count: number) => `Resolve and delete the items under "todo" in this file (${count}), and then run:`,
  verifyNext: 'Build the service and verify it:',
  serviceStart: (file: string) => `Start reading at ${file}.`,
  checkAgain: 'After each change, repeat the last command.',
  buildAgain: 'After each change, repeat the last two commands.',
  rebuildAndTestAgain: 'After each change, repeat the last three commands.',
};
