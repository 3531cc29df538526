// Import this file to use the built command, library or schemas. That builds them if they are stale.

import { fileURLToPath } from 'node:url';
import { requireBuild } from './build.ts';

requireBuild();

export const bin = fileURLToPath(new URL('../../bin/inbox-sim.js', import.meta.url));
