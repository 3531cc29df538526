import { pluralize } from '../../common/messages/pluralize.en.ts';

/** Messages for `open`, `site` and `run --format html`. */
export const pages = {
  help: {
    open: 'show the course, a scenario or a stored trace in the browser',
    target: 'a lesson id, a YAML file or a JSON trace (default: the whole course)',
    variant: 'show this variant; can be repeated (default: those listed in the scenario)',
    port: 'the port on 127.0.0.1 (default: 24900, or a free port if it is taken)',
    noOpen: 'print the address, but do not start a browser',
    site: 'build the whole course as a static site',
    solutions: 'publish the solutions and hints of your own challenges',
    noSolutions: 'leave them out, which is the default; those of the bundled challenges are always public',
    force: 'overwrite files that are read-only or were not written by this command',
    folder: 'the folder for the pages; other files in it are kept',
  },
  serving: 'The page is served at this address until you press Ctrl-C.',
  noBrowser: 'The browser did not start. Open the address yourself, or set BROWSER.',
  variantNeedsScenario: '--variant needs a scenario: a lesson id or a YAML file',
  cannotListen: (port: number, reason: string) => `cannot use port ${port}: ${reason}; choose another with --port`,
  wrongHost: 'Open this page at 127.0.0.1 or localhost.',
  noPage: 'There is no such page.',
  notRegularFile: 'it is not a regular file',
  noFolder: 'the folder name is empty; for the current folder, use "."',
  foreignFile: (name: string) =>
    `${name} exists and was not written by "inbox-sim site"; move it, choose another folder, or add --force to overwrite it`,
  written: (lessons: number, index: string) =>
    `Wrote ${pluralize(lessons, 'lesson')}. Open ${index}, or upload the folder to a static host.`,
  testingSolution: (id: string) => `Testing the solution of ${id}, so that the page can grade without it...`,
  withheld: (ids: string) => `Left out the solutions and hints of: ${ids}. To publish them, add --solutions.`,
  nothingWithheld: 'warning: --no-solutions left nothing out, because this course has no challenges of its own',
  bundledArePublic: 'The solutions and hints of the bundled challenges remain public: they are part of inbox-sim.',
  solutionInCourse: (id: string, files: string) => `warning: the solution of ${id} is still on the site, in ${files}`,
  solutionInPackage: (id: string, tarball: string, files: string) =>
    `warning: the solution of ${id} is still on the site, because inbox-sim itself has the same code. It is in ${tarball}: ${files}`,
  hintInCourse: (id: string, files: string) => `warning: a hint of ${id} is still on the site, in ${files}`,
  largePage: (size: number, limit: number) =>
    `warning: the page is ${size} KB, more than the ${limit} KB recommended for a lesson.\nIt was written in full. To shrink it, use fewer variants, steps or rows.`,
};
