import { pluralize } from './pluralize.js';

/** The texts of a course's path, in the terminal and in the contents. */
export const path = {
  title: 'The path',
  size: (lessons: number, minutes: number) => `${pluralize(lessons, 'lesson')}, about ${pluralize(minutes, 'minute')}`,
  left: (minutes: number) => `about ${minutes} min left`,
  minutes: (minutes: number) => `${minutes} min`,
  finished: 'The path is finished. You may stop here.',
  end: 'The path ends here, and you may stop.',
  deeper: 'Deeper',
  deeperSize: (chapters: number, lessons: number) =>
    `${pluralize(lessons, 'lesson')} in ${pluralize(chapters, 'chapter')}; take only what you need`,
  beforeChallenge: 'Challenge:',
  challenge: 'challenge',
  won: 'won',
  homework: (task: string) => `Homework, for later: ${task}`,
  next: {
    challenge: { break: 'your turn: cause the failure yourself', mend: 'your turn: mend the code' },
    lesson: (number: number, all: number) => `the next lesson, ${number} of ${all} on the path`,
    homework: 'you can do the homework now, or leave it for later',
    end: 'the path ends here, and you may stop; take the other chapters when you need them',
  },
  menu: {
    path: (size: string) => `the path: ${size} ...`,
    deeper: 'deeper: the other chapters ...',
    nextChallenge: (title: string) => `next challenge: ${title}`,
    whichStop: 'Where on the path? You may stop at its end.',
    whichChapter: 'Which chapter?',
  },
};
