// Explains setup errors that originate outside the service: a failed helper, a failed input command or a missing saved
// value.

import type { Obstacle } from '../../../verify/result.js';
import { inputText } from './phrases.js';
import { cut, type View } from './view.js';

export type OfClient = Extract<Obstacle, { kind: 'helper-failed' | 'command-failed' | 'not-saved' }>;

const shown = { text: 300, lines: 6 };

export function isOfClient(obstacle: Obstacle): obstacle is OfClient {
  return ['helper-failed', 'command-failed', 'not-saved'].includes(obstacle.kind);
}

export function explainClient(obstacle: OfClient, view: View) {
  const words = view.words.advice;
  const explanation = (what: string, advice: string, said = '') => {
    const lines = said.split('\n').filter((line) => line.trim() !== '');
    const evidence = lines.slice(-shown.lines).flatMap((line) => view.data(cut(line, shown.text), 4));
    return {
      what,
      evidence: lines.length > 0 ? [...view.prose(words.reply), ...evidence] : [],
      advice: [[advice] as const],
    };
  };
  if (obstacle.kind === 'helper-failed') {
    const { process, status, port } = obstacle;
    if (status === null) return explanation(words.helperNotListening(process, port), words.helperPort);
    const isNotFound = status === 'exit 126' || status === 'exit 127';
    return explanation(words.helperExits(process, status), isNotFound ? words.installProgram : words.helperStays);
  }
  const { status, body, isCommand } = obstacle;
  const input = inputText(obstacle.input, view);
  if (obstacle.kind === 'not-saved') {
    const isRefused = !isCommand && status !== null && status >= 400;
    if (isRefused) return explanation(words.requestFailed(input, status), words.checkRequest, body);
    return explanation(words.notSaved(input, obstacle.from), words.checkSave, body);
  }
  const command = view.service.input[obstacle.input];
  const namesNoProcess = command?.kind === 'run' && command.to.length === 0;
  const advice =
    status === null
      ? words.commandMustEnd
      : status === 126 || status === 127
        ? words.installProgram
        : namesNoProcess
          ? words.nameProcess(view.service.processes[0]?.name ?? '')
          : words.checkCommand;
  return explanation(
    words.commandFailed(input, status === null ? body : `exit ${status}`),
    advice,
    status === null ? '' : body,
  );
}
