// Explains setup errors that originate outside the service: a failed helper, a failed input command or a missing saved
// value.

import type { SetupError } from '../model/setup-error.ts';
import { inputText } from './phrases.ts';
import { ellipsize, type ReportView } from './view.ts';

export type InputOrHelperError = Extract<SetupError, { kind: 'helper-failed' | 'command-failed' | 'not-saved' }>;

const displayLimits = { text: 300, lines: 6 };
/** A shell's exit codes for a command that is not executable or not found. */
const cannotRunExitCodes = [126, 127];

export function isInputOrHelperError(setupError: SetupError): setupError is InputOrHelperError {
  return ['helper-failed', 'command-failed', 'not-saved'].includes(setupError.kind);
}

export function explainInputOrHelperError(setupError: InputOrHelperError, view: ReportView) {
  const words = view.words.advice;
  const toExplanation = (summary: string, advice: string, output = '') => {
    const lines = output.split('\n').filter((line) => line.trim() !== '');
    const evidence = lines
      .slice(-displayLimits.lines)
      .flatMap((line) => view.data(ellipsize(line, displayLimits.text), 4));
    return {
      summary,
      evidence: lines.length > 0 ? [...view.prose(words.reply), ...evidence] : [],
      advice: [{ text: advice }],
    };
  };
  if (setupError.kind === 'helper-failed') {
    const { process, status, port } = setupError;
    if (status === null) return toExplanation(words.helperNotListening(process, port), words.helperPort);
    const isNotFound = cannotRunExitCodes.some((code) => status === `exit ${code}`);
    return toExplanation(
      words.helperExits(process, status),
      isNotFound ? words.installProgram : words.helperMustStayInForeground,
    );
  }
  const { status, body, isCommand } = setupError;
  const input = inputText(setupError.input, view);
  if (setupError.kind === 'not-saved') {
    const isRejected = !isCommand && status !== null && status >= 400;
    if (isRejected) return toExplanation(words.requestFailed(input, status), words.checkRequest, body);
    return toExplanation(words.notSaved(input, setupError.from), words.checkSave, body);
  }
  if (status === null) return toExplanation(words.commandFailed(input, body), words.commandMustEnd);
  const command = view.service.input[setupError.input];
  const hasNoTargetProcess = command?.kind === 'run' && command.to.length === 0;
  let advice: string = words.checkCommand;
  if (cannotRunExitCodes.includes(status)) advice = words.installProgram;
  else if (hasNoTargetProcess) advice = words.passProcessAddress(view.service.processes[0]?.name ?? '');
  return toExplanation(words.commandFailed(input, `exit ${status}`), advice, body);
}
