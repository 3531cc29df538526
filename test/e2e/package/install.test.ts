import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import { inFolder } from '../../support/cli.ts';
import { installFlags } from '../../support/npm.ts';
import { root } from '../../support/pages.ts';
import { User } from '../../support/user.ts';

const startBroker = `import { startKafka } from 'inbox-sim/servers';
const kafka = await startKafka();
console.log(JSON.stringify(await kafka.produce('orders', { value: 'a' })));
await kafka.close();
`;

/** npm also warns about the machine's own configuration. */
const isWarning = (line: string) => /warn|ignored build/i.test(line) && !/Unknown \w+ config/.test(line);

test.each([
  ['npm', `npm install --save-dev --strict-allow-scripts --foreground-scripts ${installFlags}`],
  ['pnpm', 'npx --yes --prefer-offline pnpm@10 add --save-dev --config.strict-dep-builds=true --prefer-offline'],
])('%s installs the tarball without a script or a warning', (_, install) =>
  inFolder(async (folder) => {
    const user = new User(folder);
    user.write('package.json', '{}');
    user.write('start.mjs', startBroker);
    const { code, out, err } = await user.attempt(`${install} "${inject('tarball').path}"`);
    const lines = `${out}${err}`.split('\n');
    const scripts = lines.filter((line) => line.includes('npm run build'));
    expect({ code, scripts, warnings: lines.filter(isWarning) }, out + err).toEqual({
      code: 0,
      scripts: [],
      warnings: [],
    });
    expect(await user.run('node start.mjs')).toBe('{"partition":0,"offset":0}\n');
  }),
);

test('the build runs after npm install in a clone and before npm pack, but not in a script that a dependency runs', () => {
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const lifecycle = Object.entries(scripts).filter(([name]) => /^(?:pre|post)?(?:install|prepare|pack)$/.test(name));
  expect(Object.fromEntries(lifecycle)).toEqual({ postprepare: 'npm run build', prepack: 'npm run build' });
});
