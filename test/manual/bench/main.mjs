// Measures speed and memory, and prints them as a Markdown table. README.md explains the figures.
// A figure beyond its limit does not change the exit code, because machines are noisy. A failed measurement does.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { availableParallelism, cpus, totalmem, type } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { benchFolder, benchFor, obstaclesIn, root } from './checkouts.mjs';
import { figures, measurements, notInShort } from './figures.mjs';
import { measure } from './process.mjs';
import { comparedTable, ownTable } from './table.mjs';

const usage = `Usage: npm run bench -- [figures] [options]

Without names it measures every figure.

  --against FOLDER  measure another built checkout too, and compare the two
  --pairs N         take exactly N pairs of each figure, however long that takes
  --short           measure few figures, once and small, to see that it runs

Figures:
${figures
  .map(({ name }) => name)
  .join(' ')
  .replace(/(.{1,76})(?: |$)/g, '  $1\n')}`;

function refuse(problem) {
  console.error(`${problem}\n\n${usage}`);
  process.exit(2);
}

function readArguments() {
  const options = {
    against: { type: 'string' },
    pairs: { type: 'string' },
    short: { type: 'boolean' },
    help: { type: 'boolean', short: 'h' },
  };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return refuse(error.message);
  }
}

const { values: options, positionals: names } = readArguments();
if (options.help) {
  console.log(usage);
  process.exit(0);
}
for (const name of names) if (!figures.some((figure) => figure.name === name)) refuse(`Unknown figure "${name}".`);
if (!/^[1-9]\d*$/.test(options.pairs ?? '1')) refuse('--pairs needs a whole number from 1 on.');
// npm runs a script in the root of the package, not where the user stands.
const other = options.against === undefined ? null : resolve(process.env.INIT_CWD ?? '', options.against);
if (other && !existsSync(join(other, 'dist'))) refuse(`${other} has no dist; run "npm install" there.`);

/** The speed of a machine drifts, so with --pairs two checkouts take turns. */
const rounds = other ? Number(options.pairs ?? 1) : 1;

/** The pairs of one measurement, from a process of its own. */
async function pairsIn(folder, { run, figures }) {
  const how = {
    isShort: options.short,
    isCompared: other !== null,
    pairCount: options.pairs === undefined ? null : Number(options.pairs) / rounds,
  };
  try {
    const { printed } = await measure([join(folder, 'measurement.mjs'), run, JSON.stringify(how)]);
    return JSON.parse(printed);
  } catch (error) {
    console.error(`${figures.map(({ name }) => name).join(', ')}: ${error.message}`);
    process.exitCode = 1;
    return [];
  }
}

const folders = other ? [benchFolder, benchFor(other)] : [benchFolder];
const table = other ? comparedTable : ownTable;
const isWanted = ({ name }) => names.length === 0 || names.includes(name);
const machine = `${availableParallelism()} cores of ${cpus()[0]?.model.trim()}, ${Math.round(totalmem() / 2 ** 30)} GiB`;
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const lessons = readdirSync(join(root, 'scenarios')).filter((name) => name.endsWith('.yaml')).length;
const rows = [];
const obstacles = other ? obstaclesIn(other) : {};
const leftOut = new Map();
for (const measurement of measurements.filter(({ figures }) => figures.some(isWanted))) {
  if (options.short && names.length === 0 && notInShort.includes(measurement.run)) continue;
  const why = obstacles[measurement.needs];
  if (why) {
    leftOut.set(why, [...(leftOut.get(why) ?? []), ...measurement.figures.filter(isWanted).map(({ name }) => name)]);
    continue;
  }
  const results = folders.map(() => []);
  for (let round = 0; round < rounds; round++)
    for (const [side, folder] of folders.entries()) results[side].push(...(await pairsIn(folder, measurement)));
  for (const figure of measurement.figures.filter(isWanted)) {
    const sides = results.map((pairs) => pairs.map((pair) => pair[figure.name]).filter(Boolean));
    rows.push(table.row(figure, ...sides));
    console.error(rows.at(-1).join('  '));
  }
}
console.log(`Version ${version} with ${lessons} lessons; Node ${process.versions.node} on ${type()}, ${machine}.\n`);
console.log(table.text(rows));
for (const [why, left] of leftOut) console.log(`\nLeft out, because ${why}: ${left.join(', ')}.`);
console.log(`\nThe bench took ${(performance.now() / 60_000).toFixed(1)} minutes.`);
