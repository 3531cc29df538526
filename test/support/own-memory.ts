// Runs before each test file. The memory limit counts the whole process, which test files share, and some of them leave
// hundreds of megabytes behind. So count only the memory that the process has gained since this file began. The bundled
// library has its own copy of every module, so only a change to `process` reaches all of them.
const installed: (() => number) & { readonly original?: () => number } = process.memoryUsage.rss;
// A search asks often, and `process.memoryUsage()` is much slower than the original function.
const original = installed.original ?? installed;
const before = original();
process.memoryUsage.rss = Object.assign(() => Math.max(0, original() - before), { original });

export {};
