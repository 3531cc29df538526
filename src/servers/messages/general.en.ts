import { server } from './server.en.ts';

/** Errors and warnings about PostgreSQL. Callers escape the names that they pass. */
export const en = {
  noArchive:
    'warning: no prebuilt data directory matches this PGlite version, so initdb must run, which takes a few seconds; reinstall inbox-sim, or in a clone run "npm run build".',
  server,
};
