// `inbox-sim verify` on the example services and on small kafkajs consumers.
import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { benchFolder, buildCommit, root, temporaryFolder } from './checkouts.mjs';

/** Release 0.5.0, to which the limits refer. */
const referenceCommit = 'cd7b61d';
/** Release 0.11.0, whose stubs have only one error. */
const apiReferenceCommit = 'f00252ae';

/** Builds a copy of a checkout's example. Each edit is a file, a text in it, and its replacement. */
function buildExample(checkout, example, command, edits = [], folder = temporaryFolder()) {
  cpSync(join(checkout, 'examples', example), folder, { recursive: true });
  for (const [file, from, to] of edits) {
    const text = readFileSync(join(folder, file), 'utf8');
    if (!text.includes(from)) throw new Error(`${file} no longer has ${from}`);
    writeFileSync(
      join(folder, file),
      text.replace(from, () => to),
    );
  }
  execSync(command, { cwd: folder, stdio: ['ignore', 2, 2] });
  return { checkout, folder };
}

const buildGo = (checkout, edits, folder) =>
  buildExample(checkout, 'service-go', 'go build -o bin/shop', edits, folder);
const buildSpring = (checkout) => buildExample(checkout, 'service-spring', 'mvn -q -B package');

const pollEvery = (seconds) => [
  ['relay.go', '"log/slog"', '"log/slog"\n\t"time"'],
  ['relay.go', 'for wait(ctx) {', `for tick := time.Tick(${seconds} * time.Second); ctx.Err() == nil; <-tick {`],
];
const ignoreInbox = ['payments.go', 'if err != nil || inserted.RowsAffected() == 0 {', 'if _ = inserted; err != nil {'];

/** Returns the times of the baseline and of the whole run. */
async function verify({ checkout, folder }, exitCode, ...flags) {
  const startedAt = performance.now();
  const env = { ...process.env, XDG_STATE_HOME: folder };
  const args = [join(checkout, 'bin/inbox-sim.js'), 'verify', 'service.yaml', '--yes', '--lang', 'en', ...flags];
  const child = spawn(process.execPath, args, { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const lines = [];
  for (const stream of [child.stdout, child.stderr])
    createInterface(stream).on('line', (text) => lines.push({ text, at: performance.now() - startedAt }));
  const [code] = await once(child, 'close');
  if (code !== exitCode) throw new Error(`verify exited with ${code}:\n${lines.map(({ text }) => text).join('\n')}`);
  const whole = performance.now() - startedAt;
  // "The input causes" is the wording of 0.4.0.
  const baseline = lines.find(({ text }) => /^(?:The baseline has|The input causes)/.test(text))?.at;
  return { baseline, whole };
}

export function verifyGo({ repeat, isCompared }) {
  const reference = isCompared ? null : buildGo(buildCommit(referenceCommit), pollEvery(1));
  const correct = buildGo(root, pollEvery(1));
  const slow = buildGo(root, pollEvery(5));
  return repeat(async () => {
    const before = reference && (await verify(reference, 0));
    const full = await verify(correct, 0);
    const quick = await verify(correct, 0, '--quick');
    const slowPoll = await verify(slow, 0);
    const buggy = buildGo(root, [...pollEvery(1), ignoreInbox]);
    const failing = await verify(buggy, 1);
    const fixed = await verify(buildGo(root, pollEvery(1), buggy.folder), 0, '--failed');
    return {
      verify: [full.whole, before?.whole],
      'verify-quick': [quick.whole, full.whole],
      'verify-slow-poll': [slowPoll.whole, full.whole],
      'verify-wrong': [failing.whole],
      'verify-failed': [fixed.whole, before?.baseline],
    };
  });
}

function copyConsumer(name, checkout = root) {
  const folder = temporaryFolder();
  cpSync(join(benchFolder, name), folder, { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  return { checkout, folder };
}

export function verifyApi({ repeat, isCompared }) {
  const reference = isCompared ? null : copyConsumer('api-consumer', buildCommit(apiReferenceCommit));
  const consumer = copyConsumer('api-consumer');
  const measure = async (...flags) => {
    const before = reference && (await verify(reference, 0, ...flags));
    const now = await verify(consumer, 0, ...flags);
    return [now.whole, before?.whole];
  };
  return repeat(async () => ({ 'api-verify': await measure(), 'api-quick': await measure('--quick') }));
}

export function verifyKafkajs({ repeat }) {
  const consumer = copyConsumer('kafkajs-consumer');
  return repeat(async () => {
    const full = await verify(consumer, 0);
    const quick = await verify(consumer, 0, '--quick');
    return { 'kafkajs-quick': [quick.whole, full.whole] };
  });
}

export function verifySpring({ repeat, isCompared }) {
  const reference = isCompared ? null : buildSpring(buildCommit(referenceCommit));
  const service = buildSpring(root);
  return repeat(async () => {
    const before = reference && (await verify(reference, 0));
    const full = await verify(service, 0);
    const quick = await verify(service, 0, '--quick');
    return { 'spring-verify': [full.whole, before?.whole], 'spring-quick': [quick.whole, full.whole] };
  });
}
