import { relative } from 'node:path';
import { UsageError } from '../../../app/errors.js';
import type { View } from '../../../report/verify/view.js';
import type { Danger } from '../../../verify/launch/dangers.js';
import { writeStderr } from '../../stderr.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';

const serverNames = { postgres: 'PostgreSQL', kafka: 'Kafka' };

/** Returns only if there is no danger, or the user has said yes. @throws UsageError, PromptCancelled */
export async function confirmDangers(dangers: readonly Danger[], view: View): Promise<void> {
  if (dangers.length === 0) return;
  const words = view.words.dangers;
  const texts = dangers.map((danger) =>
    danger.kind === 'env-file'
      ? words.envFile(relative('.', danger.path))
      : words.listener(danger.port, serverNames[danger.server]),
  );
  const lines = [
    ...view.prose(words.heading, 0),
    ...texts.flatMap((text) => view.item(text)),
    ...view.prose(words.why, 0),
  ];
  writeStderr(`${lines.join('\n')}\n`);
  if (!process.stdin.isTTY || !process.stdout.isTTY) throw new UsageError(words.needsYes);
  const { createPrompter } = await import('../../terminal/prompter.js');
  const answer = await createPrompter(false)
    .input(words.question)
    .catch((error: unknown) => {
      // The end of the input is a no, and must not look like a pass.
      if (error instanceof PromptCancelled && error.exitCode === 0) return '';
      throw error;
    });
  if (!/^(?:y|yes|д|да)$/i.test(answer.trim())) throw new UsageError(words.declined);
}
