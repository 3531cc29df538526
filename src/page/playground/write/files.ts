import { limits } from '../../../common/base/limits.ts';
import type { Notice } from './labels.ts';

export async function readScenarioFile(file: Blob): Promise<{ readonly text: string } | Notice> {
  if (file.size > limits.scenarioBytes) return 'tooLarge';
  const bytes = await file.arrayBuffer().catch(() => null);
  if (!bytes) return 'unreadable';
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return text.includes('\0') ? 'notText' : { text };
  } catch {
    return 'notText';
  }
}

const revokeDelayMilliseconds = 60_000;
const scenarioIdLine = /^id: *["']?([a-z0-9][a-z0-9-]{0,63})/m;

/** Downloads the scenario as a YAML file named after its id. */
export function downloadScenario(text: string): void {
  const [, id = 'scenario'] = scenarioIdLine.exec(text) ?? [];
  downloadYaml(`${id}.yaml`, text);
}

export function downloadYaml(name: string, text: string): void {
  const link = document.createElement('a');
  link.download = name;
  link.href = URL.createObjectURL(new Blob([text], { type: 'application/yaml' }));
  link.click();
  // Safari reads the URL only after the user confirms the download.
  window.setTimeout(() => URL.revokeObjectURL(link.href), revokeDelayMilliseconds);
}
