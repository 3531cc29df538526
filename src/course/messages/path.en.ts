import { pluralize } from '../../common/messages/pluralize.en.ts';

/** Messages for the learning path, in the terminal and in the table of contents. */
export const path = {
  title: 'Learning path',
  size: (lessons: number, minutes: number) => `${pluralize(lessons, 'lesson')}, about ${pluralize(minutes, 'minute')}`,
  remainingTime: (minutes: number) => `~${minutes} min left`,
  minutes: (minutes: number) => `${minutes} min`,
  finished: 'You finished the learning path. The rest is optional.',
  end: 'The learning path ends here. The rest is optional.',
  deeper: 'Advanced',
  advancedSize: (chapters: number, lessons: number) =>
    `${pluralize(lessons, 'lesson')} in ${pluralize(chapters, 'chapter')}; read only what you need`,
  beforeChallenge: 'Challenge:',
  optionalChallenge: 'Optional challenge',
  final: 'Final challenge',
  recap: {
    name: 'Recap',
    title: 'Recap: rules to take to a code review',
    lesson: (number: number) => `Lesson\u00a0${number}`,
    rerun: 'See a rule broken:',
  },
  position: {
    lesson: (number: number, total: number) => `Lesson ${number} of ${total}`,
    challenge: (number: number, total: number) => `Challenge · ${number} of ${total}`,
    chapter: (chapter: number, number: number, total: number) => `Chapter ${chapter} · ${number} of ${total}`,
    chapterChallenge: (chapter: number) => `Chapter ${chapter} · challenge`,
  },
  challenge: 'challenge',
  won: 'won',
  changed: {
    mark: 'a question has changed',
    question: 'A question in this lesson has changed, so your earlier answer no longer counts. Answer it again.',
    challenge: 'This challenge has changed since you worked on it. Open it to check your work.',
    inTerminal: (title: string) =>
      `A question in "${title}" has changed, so your earlier answer no longer counts. To answer it again:`,
  },
  homework: (task: string) => `Homework, for later: ${task}`,
  menu: {
    path: (size: string) => `learning path: ${size} ...`,
    deeper: 'advanced: the other chapters ...',
    recap: 'recap: rules to take to a code review',
    nextLesson: (title: string) => `next lesson: ${title}`,
    nextChallenge: (title: string) => `next challenge: ${title}`,
    whichLessonOrChallenge: 'Which lesson or challenge?',
    whichChapter: 'Which chapter?',
  },
};
