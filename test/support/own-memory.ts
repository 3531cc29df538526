// Runs before each test file. The memory limit counts the whole process, which test files share, and some leave hundreds of
// megabytes behind. So the limit counts only what the process has gained since this file began.
import { machine } from '../../src/cli/host.js';

const before = process.memoryUsage.rss();
Object.assign(machine, { residentBytes: () => Math.max(0, process.memoryUsage.rss() - before) });
