import { expect, onTestFinished, test } from 'vitest';
import { Bug } from '../../../../../src/common/base/assert.ts';
import { history } from '../../../../../src/simulator/programs/history/program.ts';
import { play, smallWorld } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

test('an undeclared statement is a Bug, even if the program catches errors', async () => {
  const server = openServer();
  const { statements } = history;
  onTestFinished(async () => {
    Object.assign(history, { statements });
    await server.close();
  });
  Object.assign(history, { statements: { tryInbox: statements.tryInbox } });
  const steps = '  - A: {produce: e1}\n  - run: p';
  await expect(play(server, smallWorld(steps, 'actors: {A: {}}'))).rejects.toThrow(
    new Bug(
      'program history sent the undeclared statement "saveHistory"; add it to `statements` and `sends` in its program.ts',
    ),
  );
});
