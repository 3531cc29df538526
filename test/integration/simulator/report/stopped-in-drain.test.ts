import { expect, test } from 'vitest';
import { findParagraph, handler, printLines, setup } from './story-report.ts';

const insertsOnce = "INSERT INTO seen SELECT 'b' WHERE NOT EXISTS (SELECT FROM seen)";
const bystander = `b: { program: poller, database: shop, code: "${insertsOnce}" }`;
const story = (others: string) =>
  `${setup}processes: { a: ${handler()}, ${others} }\ninvariants: [drained]\nsteps: [{ stop: a }]`;

test.each([
  ['en', 'the only process', ''],
  ['en', 'one of two processes', bystander],
  ['ru', 'the only process', ''],
  ['ru', 'one of two processes', bystander],
])('in %s, the drain does not claim to restart %s, which is stopped', async (lang, _, others) => {
  const heading = findParagraph(await printLines(story(others), 'run', '--lang', lang), /^2 /).slice(0, 1);
  const counterexample = findParagraph(await printLines(story(others), 'explore', '--lang', lang), /^1 /);
  expect({ heading, counterexample: counterexample.filter((line) => !line.includes('--replay')) }).toMatchSnapshot();
});
