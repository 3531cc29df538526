import { expect, test } from 'vitest';
import { script } from '../../../support/cli.ts';

const importPlatform = `import { platform } from '${new URL('../../../../src/common/platform/node/platform.ts', import.meta.url)}';`;

const thread = `${importPlatform}
  const parent = await platform.parentThread();
  let origin = 'reused';
  const module = await platform.reuseWasm(async () => {
    origin = 'compiled';
    return new WebAssembly.Module(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0));
  });
  parent.post(module instanceof WebAssembly.Module && origin);`;

test('a thread reuses the module of the previous one, and compiles it if that one failed', {
  tags: 'slow',
}, async () => {
  const result = await script(`${importPlatform}
    for (const code of ${JSON.stringify([thread, thread, thread, 'throw new Error("failed")', thread, thread])}) {
      const file = new URL('data:text/javascript,' + encodeURIComponent(code));
      await new Promise((onExit) => platform.startThread(file, null, { onMessage: console.log, onError: ({ message }) => console.log(message), onExit }));
    }`);
  expect(result).toEqual({
    code: 0,
    signal: null,
    err: '',
    out: 'compiled\nreused\nreused\nfailed\ncompiled\nreused\n',
  });
});

test('a debugger in the main thread does not see the code of PostgreSQL', { tags: 'slow' }, async () => {
  const result = await script(`
    import { Session } from 'node:inspector';
    import { startPglite } from '${new URL('../../../../src/servers/engine.ts', import.meta.url)}';
    await startPglite({}).startedFromArchive();
    const session = new Session();
    session.connect();
    session.on('Debugger.scriptParsed', ({ params: { scriptLanguage, length } }) => {
      // Node has a few small modules of its own.
      if (scriptLanguage === 'WebAssembly' && length > 5_000_000) console.log(length);
    });
    session.post('Debugger.enable');`);
  expect(result).toEqual({ code: 0, signal: null, err: '', out: '' });
});
