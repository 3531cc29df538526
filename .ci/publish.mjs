// `node .ci/publish.mjs TAG [--dry-run]` checks the release in the current folder, and stages its tarball on npm.
// It becomes public when the owner approves it with a second factor.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

const [tag, ...flags] = process.argv.slice(2);
if (!tag?.startsWith('v') || flags.some((flag) => flag !== '--dry-run')) {
  console.error('Usage: node .ci/publish.mjs vVERSION [--dry-run]');
  process.exit(2);
}

const { version, repository } = JSON.parse(readFileSync('package.json', 'utf8'));
const tarball = `./inbox-sim-${version}.tgz`;
const [heading = ''] = /^## .*/m.exec(readFileSync('CHANGELOG.md', 'utf8')) ?? [];

const problems = [];
if (tag !== `v${version}`) problems.push(`The tag is ${tag}, but package.json has the version ${version}.`);
if (heading.replace(/\d{4}-\d\d-\d\d/, 'DATE') !== `## ${version} (DATE)`)
  problems.push(`CHANGELOG.md must start with the release "## ${version} (YYYY-MM-DD)".`);
if (!repository) problems.push('package.json has no "repository", which provenance needs.');
if (!existsSync(tarball)) problems.push(`There is no ${tarball}. Run "npm pack" first.`);
if (problems.length > 0) {
  console.error(problems.join('\n'));
  process.exit(1);
}

// npm publishes a prerelease only with a tag, which keeps it from becoming `latest`.
if (/^[\d.]+-/.test(version)) flags.push('--tag next');

// npm creates provenance for a new package only with explicit public access.
const command = ['npm stage publish', tarball, '--provenance --access public', ...flags].join(' ');
process.exitCode = spawnSync(command, { shell: true, stdio: 'inherit', timeout: 10 * 60_000 }).status ?? 1;
