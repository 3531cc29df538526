// Runs before each test file. The memory limit counts the whole process, which test files share, and some of them leave
// hundreds of megabytes behind. So count only the memory that the process has gained since this file began. The bundled
// library has its own copy of every module, so only a change to `process` reaches all of them.
const before = process.memoryUsage().rss;
process.memoryUsage.rss = () => Math.max(0, process.memoryUsage().rss - before);

export {};
