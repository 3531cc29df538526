// Converts a container's start command and environment for a process on the host.

import { posix, relative, sep } from 'node:path';
import { quoteForPosix } from '../../../common/text/visible.js';
import { AddressMapper, type Network, removedAddress, toName } from './addresses.js';
import { type Container, type DraftHost, readText } from './compose.js';
import { toHostPath } from './dockerfile.js';
import { draftTexts } from './texts.js';
import { conceal, secretPlaceholder } from './variables.js';

export interface DraftCommand {
  run: string;
  cwd?: string;
  port?: number;
  database?: string;
  helper?: true;
  env?: Record<string, string>;
}

/** Stands for a start command that the user has to write. */
export const unknownCommand = 'TODO';

/** An init process, or a wait for servers that are already up under verify. */
const wrapper =
  /^(?:exec |sleep \d+s? *(?:&&|;) *|\S*(?:tini|dumb-init)(?: --)? |(?:(?:ba)?sh )?\S*wait-?for\S* .*?(?: --|&&) )+/;
const waitLoop = /\b(?:until|while +!)\s.*?\bsleep\b.*?\bdone\b\s*(?:;|&&)?\s*/gs;
/** These describe the image, and would break the host's toolchain. */
const imageVariable = /^(?:PATH|HOME|VIRTUAL_ENV|JAVA_HOME|DEBIAN_FRONTEND|(?:PIP|POETRY|UV|CGO)_\w+|GO[A-Z\d]+)$/;
const configFile = /^(?!.*(?:\*|lock|pyproject)).*\.(?:ya?ml|toml|properties|conf|ini|env)$/;
const systemProgram = /^\/(?:usr\/(?:local\/)?)?bin\/(?=(?:(?:ba)?sh|env|node|java|python[\d.]*)$)/;

function toScript(words: readonly string[]): string {
  const shell = words.findIndex(
    (word, index) => /(?:^|\/)(?:ba|a)?sh$/.test(word) && /^-\w*c$/.test(words[index + 1] ?? ''),
  );
  const script = shell < 0 ? words.map(quoteForPosix).join(' ') : (words[shell + 2] ?? '');
  return script.replace(waitLoop, '').trim().replace(wrapper, '');
}

export function draftCommand(container: Container, network: Network, host: DraftHost): DraftCommand {
  const { mounts, workdir, build, ports } = container;
  const name = toName(container.name);
  const mapper = new AddressMapper(container, network);
  const workFolder = toHostPath(workdir, mounts);
  const cwd = workFolder !== undefined && host.readFile.list?.(workFolder) ? workFolder : build?.context;
  const env: Record<string, string> = {};
  for (const [variable, value] of container.env) {
    if (imageVariable.test(variable)) continue;
    const isPath = /^\/\w/.test(value) && /(?:PATH|FILE|DIR|CONFIG|LOCATION)$/i.test(variable);
    const path = isPath ? toHostPath(value, mounts) : undefined;
    if (isPath && path === undefined && /\.\w+$|DIR=/.test(`${variable}=${value}`))
      host.mark(draftTexts.containerPath(name, value));
    if (!/^[A-Za-z_]\w*$/.test(variable)) host.mark(draftTexts.variableName(name, variable));
    else if (path === undefined) env[variable] = mapper.map(variable, value);
    else env[variable] = `\${folder}/${posix.normalize(host.relativePath(path))}`;
  }
  const mapPath = (word: string) => {
    const path = toHostPath(posix.resolve(workdir, word), mounts);
    if (path === undefined && word.startsWith('/')) host.mark(draftTexts.containerPath(name, word));
    if (path === undefined || cwd === undefined) return word;
    if (readText(path, host)?.startsWith('#!') || word.endsWith('.sh'))
      host.mark(draftTexts.script(name, host.relativePath(path)));
    const local = relative(cwd, path).replaceAll(sep, '/');
    return local === word ? word : `./${local}`;
  };
  let previous = '';
  const run = toScript(container.words).replace(/(?:"[^"]*"|'[^']*'|[^\s;&|])+/g, (word) => {
    const [, prefix = '', quote = '', value = ''] = /^(-*[\w.-]+=)?(["']?)(.*?)\2$/s.exec(word) ?? [];
    const option = (prefix || (previous.startsWith('-') ? previous : '')).replace(/^-+|=$/g, '');
    previous = prefix ? '' : word;
    if (systemProgram.test(word)) return word.replace(systemProgram, '');
    const isPath = /^(?:\.{0,2}\/[\w./*-]+|[\w./*-]+\.(?:jar|[cm]?js|ts|py|sh|dll|ya?ml|json|toml))$/.test(value);
    if (isPath && value !== '/dev/null') return prefix + quote + mapPath(value) + quote;
    if (ports.includes(value)) return prefix + mapper.map('PORT', value);
    // A shell variable has been mapped in the environment, and another option is not a value.
    if (/^\$\w+$|^-[\w-]+$/.test(value)) return word;
    if (/^[\w.]*:?\$\{?\w+(?::-\d+)?\}?$/.test(value)) return word.replace('${', () => '$${');
    return prefix + quote + mapper.map(option, conceal(option, value, false)) + quote;
  });
  const hosts = [...network.roles].flatMap(([other, role]) =>
    role === 'process' || role === 'job' ? [] : other.hosts,
  );
  const leftHost = run.match(/(?<=(?:-[hHz]|--host)[ =])[\w.-]+/g)?.find((word) => hosts.includes(word));
  if (leftHost) host.mark(draftTexts.containerPath(name, leftHost));
  for (const { source } of mounts.filter((mount) => configFile.test(mount.source))) {
    const words = readText(source, host)?.match(/[\w.-]+/g);
    if (!words || words.some((word) => hosts.includes(word)))
      host.mark(draftTexts.config(name, host.relativePath(source)));
  }
  // The image may find its programs in the project, as with a Python virtual environment.
  const programFolders = (container.env.get('PATH') ?? '')
    .split(':')
    .flatMap((folder) => toHostPath(folder, mounts) ?? []);
  const searchPath = programFolders
    .map((folder) => `$PWD/${relative(cwd ?? folder, folder).replaceAll(sep, '/')}:`)
    .join('');
  if (run === '') host.mark(draftTexts.noCommand(name));
  const settings = Object.entries({ ...env, run });
  const namesWith = (text: string) => settings.flatMap(([key, value]) => (value.includes(text) ? key : [])).join(', ');
  if (namesWith(secretPlaceholder)) host.mark(draftTexts.secrets(name, namesWith(secretPlaceholder)));
  if (namesWith(removedAddress)) host.mark(draftTexts.addresses(name, namesWith(removedAddress)));
  const [fixedPort] = mapper.ownPort === undefined ? ports : [];
  const otherPorts = ports.filter((port) => port !== (fixedPort ?? mapper.ownPort));
  if (otherPorts.length > 0) host.mark(draftTexts.ports(name, otherPorts.join(', ')));
  const folder = cwd === undefined ? '.' : host.relativePath(cwd);
  return {
    run: (searchPath && `export PATH="${searchPath}$PATH"; `) + (run || unknownCommand),
    ...(folder !== '.' && { cwd: folder }),
    ...(fixedPort !== undefined && { port: Number(fixedPort) }),
    ...(Object.keys(env).length > 0 && { env }),
  };
}
