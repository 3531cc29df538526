// `npm run build`: compiles `src` into `out`, and then runs src/build.ts, which writes `dist`.

import { spawnSync } from 'node:child_process';
import { buildWithStamp } from './build-stamp.mjs';

const command = 'tsc -p tsconfig.json && node out/build.js';
const build = () => spawnSync(command, { shell: true, stdio: 'inherit' }).status === 0;
process.exitCode = buildWithStamp(process.cwd(), build) ? 0 : 1;
