import { grade } from './grade.en.ts';
import { menu } from './menu.en.ts';
import { pages } from './pages.en.ts';

/** The errors, help and prompts of the commands. Callers escape the names that they pass. */
export const en = {
  grade,
  menu,
  pages,
  help: {
    menu: {
      about: 'open the menu (on a terminal, "inbox-sim" alone does the same)',
      noProgress: 'do not save lesson progress',
      plain: 'use plain text prompts, for screen readers',
    },
    list: {
      about: 'list the chapters and lessons of the course',
    },
    exitCodes: {
      check: {
        0: 'your handler passed every lesson',
        1: 'your handler failed a lesson or did not start',
        2: 'usage error, or your handler needs --postgres',
        3: 'a lesson or a search for races could not run to completion',
      },
    },
  },
};
