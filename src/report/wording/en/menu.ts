import type { MenuWording } from '../menu.js';

export const menu: MenuWording = {
  what: 'What would you like to do?',
  next: (lesson) => `next lesson: ${lesson}`,
  course: 'the course ...',
  search: 'find a scenario ...',
  sandbox: 'the sandbox: type steps of your own',
  explore: 'try every order and every fault ...',
  language: 'по-русски',
  quit: 'quit',
  back: 'back',
  whichLesson: 'Which lesson?',
  wordToSearch: 'Search for',
  nothingFound: 'No lesson has this word.',
  how: (lesson) => `${lesson}. How do you want to take it?`,
  ways: {
    run: 'watch it',
    predict: 'take the quiz',
    step: 'go through it operation by operation',
    explore: 'try every order and every fault',
  },
  done: (done, all) => `${done} of ${all} lessons done`,
};
