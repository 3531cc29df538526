/** Texts of `inbox-sim new` for the example programs. */
export const examples = {
  choices: {
    go: 'go: your own consumer in Go',
    typescript: 'typescript: your own consumer in TypeScript',
    python: 'python: your own consumer in Python',
    java: 'java: your own consumer in Java',
    service: 'service: a whole service in Go, with an outbox and an inbox',
    'homework-go': 'homework-go: a consumer in Go whose handler you write',
    'homework-typescript': 'homework-typescript: a consumer in TypeScript whose handler you write',
    'homework-python': 'homework-python: a consumer in Python whose handler you write',
    'homework-java': 'homework-java: a consumer in Java whose handler you write',
  },
  moduleFileExists: (name: string) => `${name} already exists; move it, or choose another folder with --dir`,
  next: 'Prepare the program and check it:',
  handler: (file: string) => `The handler is in ${file}.`,
  task: (file: string) => `check fails until you write the handler. The task is in ${file}.`,
  unwritten: {
    advice: (file: string) =>
      `The handler is not written yet. Open ${file}: the task is in the comment above the handler. Write its body, build the program if it needs that, and run check again.`,
    symptom: 'The handler stores nothing and answers "unknown", as the template does.',
  },
  verifyNext: 'Build the service and verify it:',
  serviceStart: (file: string) => `Start reading at ${file}.`,
  checkAgain: 'After each change, repeat the last command.',
  buildAgain: 'After each change, repeat the last two commands.',
};
