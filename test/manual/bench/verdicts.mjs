// How long a user waits for a verdict, from the start of the process. The floor is a lesson.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { temporaryFolder } from './checkouts.mjs';
import { inboxScenario } from './inbox-scenario.mjs';
import { bin, measure, measureCommand, pathOf } from './process.mjs';

/** See first-finding.mjs. */
const shownExitCode = 42;

function withLostUpdate(code) {
  return code.replace(
    /^( *)UPDATE accounts SET balance = (.*) (WHERE .*)/m,
    '$1SELECT $2 AS total FROM accounts $3\n$1UPDATE accounts SET balance = :total $3',
  );
}

function writeInput(text) {
  const file = join(temporaryFolder(), 'input.yaml');
  writeFileSync(file, text);
  return file;
}

async function measureLesson() {
  return (await measureCommand(['run', 'duplicate-900'])).milliseconds;
}

async function measureFirstFinding(args) {
  const nodeArgs = ['--import', pathOf('first-finding.mjs'), bin, ...args];
  return (await measure(nodeArgs, { allowExit: [shownExitCode] })).milliseconds;
}

export function exploreInline({ repeat }) {
  const args = ['explore', writeInput(inboxScenario), '--processes', '2'];
  return repeat(async () => ({ 'explore-inline': [(await measureCommand(args)).milliseconds, await measureLesson()] }));
}

async function measureSearch(args) {
  const { milliseconds, printed } = await measureCommand(['explore', ...args, '--format', 'json']);
  if (!JSON.parse(printed).complete) throw new Error('the search is incomplete');
  return milliseconds;
}

export function exploreLease({ repeat }) {
  const args = [pathOf('lease/lease.yaml'), '--module', pathOf('lease/lease.mjs')];
  return repeat(async () => ({ 'explore-lease': [await measureSearch(args), await measureLesson()] }));
}

/** The same inbox as a kafkajs service and as a function. */
export function exploreEntry({ repeat }) {
  const scenario = writeInput(inboxScenario);
  return repeat(async () => ({
    entry: [
      await measureSearch([scenario, '--entry', `billing=${pathOf('entry/main.cjs')}`]),
      await measureSearch([scenario, '--module', pathOf('entry/function.mjs')]),
    ],
  }));
}

/** A correct consumer and a correct relay, as entries. The command fails unless it passes. */
export function exploreDepth({ repeat }) {
  const consumer = [pathOf('depth/billing.yaml'), '--entry', `billing=${pathOf('entry/main.cjs')}`, '--thorough'];
  const commands = {
    'consumer-shallow': [...consumer, '--depth', '1'],
    'consumer-full': consumer,
    'relay-shallow': [pathOf('depth/relay.yaml'), '--entry', `relay=${pathOf('depth/relay.cjs')}`, '--depth', '1'],
  };
  return repeat(async () => {
    const pair = {};
    for (const [name, args] of Object.entries(commands))
      pair[name] = [(await measureCommand(['explore', ...args])).milliseconds, await measureLesson()];
    return pair;
  });
}

/** Two workers against one. Both must print the same report. */
async function compareWorkers(scenario, entry, ...flags) {
  const search = (workers) =>
    measureCommand(['explore', scenario, '--entry', entry, '--depth', '1', '--workers', workers, ...flags]);
  const two = await search('2');
  const one = await search('1');
  if (two.printed !== one.printed) throw new Error(`${scenario}: the reports differ`);
  return [two.milliseconds, one.milliseconds];
}

export function exploreTimerWorkers({ repeat }) {
  const entry = `sink=${pathOf('slow-timer/index.mjs')}`;
  return repeat(async () => ({
    'workers-timer': await compareWorkers(pathOf('slow-timer/readings.yaml'), entry, '--thorough'),
  }));
}

export function exploreWorkers({ repeat }) {
  const entry = `billing=${pathOf('entry/main.cjs')}`;
  const scenario = pathOf('depth/billing.yaml');
  const shortScenario = writeInput(`${readFileSync(scenario, 'utf8')}survives: [duplicates]\n`);
  return repeat(async () => ({
    'workers-consumer': await compareWorkers(scenario, entry, '--thorough'),
    'workers-short': await compareWorkers(shortScenario, entry),
  }));
}

/** The correct textbook designs: their total, and the one with the highest ratio. */
export function exploreThorough({ repeat }) {
  const folder = pathOf('../../support/conditions/textbook');
  const files = readdirSync(folder).filter((name) => name.endsWith('.right.yaml'));
  return repeat(async () => {
    const pairs = [];
    for (const name of files) {
      const thorough = await measureCommand(['explore', join(folder, name), '--thorough']);
      const withoutConditions = writeInput(`${readFileSync(join(folder, name), 'utf8')}survives: []\n`);
      const plain = await measureCommand(['explore', withoutConditions]);
      pairs.push([thorough.milliseconds, plain.milliseconds]);
    }
    const total = [0, 1].map((side) => pairs.reduce((sum, pair) => sum + pair[side], 0));
    const [worst] = pairs.toSorted((one, other) => other[0] / other[1] - one[0] / one[1]);
    return { thorough: total, 'thorough-worst': worst };
  });
}

/** `explore` without a flag. A pass exits with 0, or else the measurement fails. */
export function exploreDefault({ repeat }) {
  const timeSearch = async (target) => (await measureCommand(['explore', target])).milliseconds;
  return repeat(async () => {
    const lesson = await measureLesson();
    return {
      'default-inbox': [await timeSearch(pathOf('designs/inbox.yaml')), lesson],
      'default-race': [await measureFirstFinding(['explore', pathOf('designs/check-then-insert.yaml')]), lesson],
      'default-outbox': [await timeSearch('transactional-outbox'), lesson],
    };
  });
}

export function firstFindings({ repeat }) {
  const { solution } = parse(readFileSync(pathOf('../../../scenarios/challenges/build-it-all.yaml'), 'utf8')).challenge;
  const gradeWith = (billing) => {
    const file = writeInput(stringify({ ...solution, code: { ...solution.code, billing } }));
    return ['run', 'build-it-all', '--solution', file, '--lang', 'en'];
  };
  const commands = {
    'first-explore': ['explore', writeInput(withLostUpdate(inboxScenario)), '--processes', '2'],
    'first-duplicate': gradeWith(solution.code.billing.replace(/^INSERT INTO inbox.*/m, 'SELECT 1')),
    'first-race': gradeWith(withLostUpdate(solution.code.billing)),
  };
  return repeat(async () => {
    const lesson = await measureLesson();
    const pair = {};
    for (const [name, args] of Object.entries(commands)) pair[name] = [await measureFirstFinding(args), lesson];
    return pair;
  });
}
