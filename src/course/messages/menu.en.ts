/** Messages for the main menu. */
export const menu = {
  mainPrompt: 'What would you like to do?',
  whatNext: 'What next?',
  toMainMenu: 'main menu',
  course: 'the course ...',
  search: 'find a lesson ...',
  sandbox: 'the sandbox: type your own steps',
  explore: 'try every ordering and every fault ...',
  homework: 'the homework',
  results: 'save my results for a teacher ...',
  /** Switches the language, so it is written in the other one. */
  language: 'по-русски',
  quit: 'quit',
  back: 'back',
  whichLesson: 'Which lesson?',
  wordToSearch: 'Search for',
  nothingFound: 'No lesson mentions this word.',
  whichMode: (lesson: string) => `${lesson}. How do you want to take it?`,
  modes: {
    run: 'watch it',
    predict: 'take the quiz',
    step: 'step through it operation by operation',
    explore: 'try every ordering and every fault',
    open: 'see it in the browser',
  },
  done: (done: number, total: number) => `${done} of ${total} lessons done`,
};
