// Runs before each test file. The memory limit counts the whole process, which test files share, and some of them leave
// hundreds of megabytes behind. So count only the memory that the process has gained since this file began.
import { nodeHost } from '../../src/common/platform/node/host.js';

const before = process.memoryUsage.rss();
Object.assign(nodeHost, { residentBytes: () => Math.max(0, process.memoryUsage.rss() - before) });
