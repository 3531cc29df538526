import { expect, test } from 'vitest';
import { InputHistory, ReactionLog } from '../../../../src/javascript/instance/input-history.ts';

/** Returns the divergences. */
function react(log: ReactionLog, input: string, output: string): string[][] {
  const divergences: string[][] = [];
  const history = new InputHistory(
    log,
    () => 0,
    (first, second) => divergences.push([first, second]),
  );
  history.addInput(input);
  history.addOutput(output, output);
  history.checkReaction();
  return divergences;
}

test('the reactions of two processes are compared like those of one', () => {
  const main = new ReactionLog();
  const worker = new ReactionLog();
  react(main, 'e1', 'INSERT');
  react(worker, 'e1', 'INSERT');
  react(worker, 'e2', 'UPDATE');
  expect(main.contradicts(worker.next)).toBe(false);
  main.add(worker.next);
  expect(react(main, 'e2', 'DELETE')).toEqual([['UPDATE', 'DELETE']]);
  react(main, 'e3', 'INSERT');
  react(worker, 'e3', 'DELETE');
  expect(main.contradicts(worker.next)).toBe(true);
});
