// Compares speed and memory with bare scripts: ratios of medians, side by side in one run.
// The limits are printed beside the figures; nothing here fails a build, because machines are noisy.
// `--short` measures everything once and small: it shows that the benchmark runs, and its figures say little.
import { fileURLToPath } from 'node:url';
import { bundled } from './bundled.mjs';
import { exploration, explorations, sameEnds } from './explore.mjs';
import { answerToKey } from './keys.mjs';
import { measure, median, paired } from './process.mjs';
import { sessionSwitch } from './sessions.mjs';
import { bundle, many } from './suite.mjs';

const path = (name) => fileURLToPath(new URL(name, import.meta.url));
const ours = (...args) => ({ args: [path('../../../bin/inbox-sim.js'), ...args] });
const isShort = process.argv[2] === '--short';
const pairs = isShort ? 1 : Number(process.argv[2] ?? 7);
const twice = isShort ? 1 : pairs * 2;
const few = Math.min(pairs, 3);

function report(what, ratio, limit) {
  const word = ratio <= limit ? 'within' : 'BEYOND';
  process.stdout.write(`${ratio.toFixed(3).padStart(8)}  ${word} ${limit}  ${what}\n`);
}

process.stdout.write(`Node ${process.versions.node}, ${pairs} pairs each\n`);

const run = ours('run', 'duplicate-900');
const plain = await paired(run, { args: [path('bare.mjs'), 'plain'] }, pairs);
report('run duplicate-900 : bare script with PGlite.create(), time', plain.time, 0.4);

const archive = await paired(run, { args: [path('bare.mjs'), 'archive'] }, twice);
report('run duplicate-900 : bare script from the same archive, time', archive.time, 1.25);
report('run duplicate-900 : bare script from the same archive, peak memory', archive.memory, 1.15);

const nothing = { args: ['-e', '0'] };
const help = await paired(ours('--help'), nothing, twice);
report('--help : node -e 0, time', help.time, 3);
report('list : node -e 0, time', (await paired(ours('list'), nothing, twice)).time, 3);
const validation = await paired(ours('validate'), nothing, twice);
const perLesson = (validation.first - help.first) / bundled.length / validation.second;
report('validate, for each lesson : node -e 0, time', perLesson, 0.4);
const mistake = { ...ours('rnu'), allowExit: [2] };
report('usage error : node -e 0, time', (await paired(mistake, nothing, twice)).time, 3);

const { toFresh, toBare } = await bundle(
  isShort ? { scenarios: bundled.slice(0, 2), pairs, rounds: 0 } : { scenarios: bundled, pairs, rounds: 10 },
);
report('all bundled scenarios : one PGlite.create() for each, time', toFresh, 1 / 40);
report('bundled scenarios of one connection : their bare work on a warm PGlite, time', toBare, 1.5);
if (!isShort) {
  const { tenTimes, memory, pace } = await many(few);
  report('1,000 scenarios : 100 scenarios, time without the start', tenTimes, 10);
  report('after 1,000 scenarios : after 300, resident memory', memory, 1.1);
  report('the last 100 of 1,000 scenarios : the second 100, time', pace, 1.1);
}

// Whether a second worker pays: on the bundled scenarios, and on three times as many.
const suite = (workers, repeat) => ours('test', path('../../../scenarios'), '--workers', workers, '--repeat', repeat);
if (!isShort) {
  report('test --workers 2 : --workers 1, time', (await paired(suite('2', '1'), suite('1', '1'), few)).time, 1);
  report('the same with --repeat 3', (await paired(suite('2', '3'), suite('1', '3'), 1)).time, 1);
}

const { toRead, toWrite } = await sessionSwitch(pairs);
report('a read in a session that did not speak last : a read in the one that did, time', toRead, 12);
report('the same : an update in the one that did, time', toWrite, 12);

const records = isShort ? 50 : 10_000;
const small = [];
const large = [];
for (let pair = 0; pair < few; pair++) {
  small.push(await manyRecords(records));
  large.push(await manyRecords(records * 2));
}
const perRecord = large.map(({ playing }, pair) => playing / 2 / small[pair].playing);
report('twice as many records, time for each record', median(perRecord), 1.1);
report('twice as many records, peak memory', median(large.map(({ memory }, pair) => memory / small[pair].memory)), 1.5);
const steps = isShort ? 500 : 5000;
const loading = [];
for (let pair = 0; pair < pairs; pair++) loading.push((await manySteps(steps * 2)) / (await manySteps(steps)));
report('twice as many steps, time to validate', median(loading), 2.3);

report('a key with run --step : the start of the program, time', await answerToKey(pairs), 0.1);

process.stdout.write((await measure([path('own-programs.mjs'), isShort ? '--short' : String(few)])).printed);

const consumers = isShort ? 2 : 3;
const { toNaive, perState } = await exploration(few, consumers, isShort ? 0.5 : 4);
report(`a schedule of ${consumers} consumers, 1 crash, explored : played on PGlite, time`, toNaive, 1 / 200);
report(`${consumers} consumers : one less, 1 crash, time for each state`, perState, 2);
const { isSame, schedules } = await sameEnds(isShort ? { consumers: 1, crashes: 1 } : { consumers: 2, crashes: 0 });
process.stdout.write(`${isSame ? 'the same' : 'OTHER'} ends as playing all ${schedules} schedules on PGlite\n\n`);
await explorations(isShort ? [2] : [2, 3, 4], (row) => process.stdout.write(`${row}\n`));
process.exit(0);

async function manyRecords(records) {
  const { mebibytes, printed } = await measure([path('many-records.mjs'), String(records), '8']);
  return { playing: Number(printed), memory: mebibytes };
}

async function manySteps(steps) {
  return Number((await measure([path('many-steps.mjs'), String(steps)])).printed);
}
