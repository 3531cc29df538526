// Takes one measurement of figures.mjs and prints its pairs as JSON: `node measurement.mjs RUN OPTIONS_AS_JSON`.
import { measurements } from './figures.mjs';

const { file, run, seconds } = measurements.find((measurement) => measurement.run === process.argv[2]);
const { isShort, isCompared, pairCount } = JSON.parse(process.argv[3]);
const fewestPairs = pairCount ?? 1;
const mostPairs = pairCount ?? (isShort ? 1 : 15);

/** Calls `takePair` `fewestPairs` times, and again while another call fits into the time of the measurement. */
async function repeat(takePair) {
  const begun = performance.now();
  const pairs = [];
  const fitsAnother = () => ((performance.now() - begun) / pairs.length) * (pairs.length + 1) <= seconds * 1000;
  do pairs.push(await takePair());
  while (pairs.length < fewestPairs || (pairs.length < mostPairs && fitsAnother()));
  return pairs;
}

const module = await import(`./${file}`);
process.stdout.write(JSON.stringify(await module[run]({ isShort, isCompared, repeat })), () => process.exit(0));
