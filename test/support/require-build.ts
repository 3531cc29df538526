// Runs before each test file, so that no test passes on the output of an earlier build.
import { inject } from 'vitest';

if (inject('hasBuildFailed')) throw new Error('The build failed. Fix the errors above.');
