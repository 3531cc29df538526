// Runs before each test file. On Windows, the prompts fall back to ASCII symbols in an unknown terminal. They decide
// once, when they are loaded, so load them as in Windows Terminal before a test replaces the environment.
if (process.platform === 'win32') {
  process.env.WT_SESSION ??= 'test';
  await import('@inquirer/prompts');
}
