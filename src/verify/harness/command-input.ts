import { readOutput } from '../launch/output-file.ts';
import type { ServiceInstance } from '../launch/service-instance.ts';
import { timing } from '../model/timing.ts';
import type { SavedValues } from '../service-file/saved.ts';
import type { RunInput, Service } from '../service-file/service.ts';
import { type FullReply, maxExcerptChars, maxReplyBytes } from './reply.ts';

/** Runs an input command once, in the environment of this service instance. */
export async function runCommand(
  input: RunInput,
  saved: SavedValues,
  instance: ServiceInstance,
  { service, signal }: { readonly service: Service; readonly signal: AbortSignal },
): Promise<FullReply> {
  signal.throwIfAborted();
  const lookup = (name: string) =>
    name.startsWith('saved.') ? saved.get(name.slice('saved.'.length))?.text : undefined;
  const port = instance.portOf(service.processes[0]?.name ?? '');
  const command = instance.runAuxiliary(input, port, lookup, { separatesStdout: true });
  const kill = () => void command?.running.kill();
  const deadline = setTimeout(kill, Math.max(timing.request, service.startTimeout));
  signal.addEventListener('abort', kill);
  const exitStatus = (await command?.running.ended)?.status ?? 'timeout';
  clearTimeout(deadline);
  signal.removeEventListener('abort', kill);
  const { output = '' } = command ?? {};
  const status = /^exit \d+$/.test(exitStatus) ? Number(exitStatus.slice('exit '.length)) : null;
  const text = readOutput(`${output}.out`, 'start', maxReplyBytes);
  // A failing command usually prints the reason last.
  const outputTail =
    readOutput(output, 'end', maxExcerptChars).trim() || readOutput(`${output}.out`, 'end', maxExcerptChars);
  let body: string = outputTail;
  if (status === null) body = exitStatus;
  else if (status === 0) body = text.slice(0, maxExcerptChars);
  return { reply: { status, body, isCommand: true }, text, headers: {} };
}
