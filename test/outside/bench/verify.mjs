// `inbox-sim verify` on the example services, each beside its own clean runs or its own start.
import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { temporaryFolder } from './checkouts.mjs';
import { bin, median, pathOf } from './process.mjs';

const patience = 70_000;

/** A built copy of an example. Each edit is a file, a text in it, and what replaces that. */
function built(example, build, edits) {
  const folder = temporaryFolder();
  cpSync(pathOf(`../../../examples/${example}`), folder, { recursive: true });
  for (const [file, from, to] of edits) {
    const text = readFileSync(join(folder, file), 'utf8');
    if (!text.includes(from)) throw new Error(`${file} no longer has ${from}`);
    writeFileSync(
      join(folder, file),
      text.replace(from, () => to),
    );
  }
  execSync(build, { cwd: folder, stdio: ['ignore', 2, 2] });
  return folder;
}

const goService = (seconds, ...edits) =>
  built('service-go', 'go build -o bin/shop', [
    ['relay.go', '"log/slog"', '"log/slog"\n\t"time"'],
    ['relay.go', 'for wait(ctx) {', `for tick := time.Tick(${seconds} * time.Second); ctx.Err() == nil; <-tick {`],
    ...edits,
  ]);

/** The milliseconds until the clean runs have ended, until the first sign of a bug, the first finding, and the end. */
async function verify(folder, exitCode, ...flags) {
  const [begun, times, lines] = [performance.now(), {}, []];
  const env = { ...process.env, XDG_STATE_HOME: folder };
  const args = [bin, 'verify', 'service.yaml', '--yes', '--lang', 'en', ...flags];
  const child = spawn(process.execPath, args, { cwd: folder, env, stdio: ['ignore', 'pipe', 'ignore'] });
  // "The input causes" is the wording of 0.4.0, for --against.
  const marks = { clean: /^(?:The baseline has|The input causes)/, sign: /^[○✗] /, finding: /^✗ / };
  createInterface(child.stdout).on('line', (line) => {
    lines.push(line);
    for (const [name, mark] of Object.entries(marks)) if (mark.test(line)) times[name] ??= performance.now() - begun;
  });
  const [code] = await once(child, 'close');
  if (code !== exitCode) throw new Error(`verify exited with ${code}:\n${lines.join('\n')}`);
  return { ...times, whole: performance.now() - begun };
}

/** The wrong twin does not look at the result of its inbox, and goes on after an error. */
export function verifyGo({ repeat }) {
  const right = goService(1);
  const wrong = goService(
    1,
    ['payments.go', 'if err != nil || inserted.RowsAffected() == 0 {', 'if _ = inserted; err != nil {'],
    ['payments.go', '\t\twait(ctx)\n', '\t\treturn true\n'],
  );
  return repeat(async () => {
    const [all, quick, bugs] = [await verify(right, 0), await verify(right, 0, '--quick'), await verify(wrong, 1)];
    return {
      verify: [all.whole, all.clean],
      'verify-quick': [quick.whole, quick.clean],
      'verify-suspicion': [bugs.sign - bugs.clean, bugs.clean],
      'verify-finding': [bugs.finding - bugs.clean, bugs.clean],
      'verify-wrong': [bugs.whole, all.whole + patience],
    };
  });
}

export function verifyIsolated({ repeat }) {
  const ports = 'isolate: true\npostgres: { port: 5432 }\nkafka: { port: 9092 }\n';
  const folder = goService(
    5,
    ['service.yaml', 'shop: { run: ./bin/shop }', 'shop: { run: ./bin/shop, port: 8080 }'],
    ['service.yaml', '\ninput:', `\n${ports}\ninput:`],
  );
  return repeat(async () => {
    const { whole, clean } = await verify(folder, 0);
    return { 'verify-isolated': [whole, clean] };
  });
}

/** Spring tells how long it has taken to start. Here nothing runs beside it. */
async function springStart(folder) {
  const file = readFileSync(join(folder, 'service.yaml'), 'utf8');
  writeFileSync(join(folder, 'service.yaml'), file.replace('shop.jar', 'shop.jar >>starts.log'));
  await verify(folder, 0, '--list', '--workers', '1').finally(() => writeFileSync(join(folder, 'service.yaml'), file));
  const seconds = readFileSync(join(folder, 'starts.log'), 'utf8').match(/(?<=process running for )[\d.]+/g);
  return 1000 * median(seconds.map(Number));
}

export function verifySpring({ repeat }) {
  const folder = built('service-spring', 'mvn -q -B package', []);
  return repeat(async () => {
    const start = await springStart(folder);
    const [all, quick] = [await verify(folder, 0), await verify(folder, 0, '--quick')];
    return { 'spring-verify': [all.whole, start], 'spring-quick': [quick.whole, start] };
  });
}
