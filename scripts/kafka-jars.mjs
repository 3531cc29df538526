import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('..', import.meta.url));
export const smallJvm = ['-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

/** Lets Maven fetch the Kafka release of the recordings, and returns its class path. */
export function kafkaClassPath() {
  const folder = join(root, 'node_modules/.cache/real-kafka');
  const file = join(folder, 'classpath.txt');
  mkdirSync(folder, { recursive: true });
  const goal = ['dependency:build-classpath', `-Dmdep.outputFile=${file}`];
  execFileSync('mvn', ['-q', '-f', join(root, 'scripts/kafka-recorder/pom.xml'), ...goal], { stdio: 'inherit' });
  return readFileSync(file, 'utf8').trim();
}

/** Runs the Java source file at a URL, and returns the lines that it prints. */
export function runJava(classPath, file, input = '') {
  const options = { input, encoding: 'utf8', maxBuffer: 2 ** 28, stdio: ['pipe', 'pipe', 'inherit'] };
  return execFileSync('java', [...smallJvm, '-cp', classPath, fileURLToPath(file)], options)
    .trim()
    .split(/\r?\n/);
}
