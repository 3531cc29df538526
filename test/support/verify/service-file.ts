import { join } from 'node:path';
import { parseServiceFile } from '../../../src/verify/api/load-service.ts';
import type { LoadedService } from '../../../src/verify/service-file/load.ts';
import { inFolder } from '../../support/cli.ts';
import { toForwardSlashes } from '../../support/paths.ts';
import { writeFiles } from '../../support/write-files.ts';

const smallest = { processes: 'processes: {api: ./api}', input: 'input: [{http: {get: /}}]' };

/** Adds the required keys that `part` lacks, after it. */
export function serviceAround(part: string): string {
  const lacking = Object.entries(smallest).filter(([key]) => !new RegExp(`^${key}:`, 'm').test(part));
  return `${[part, ...lacking.map(([, line]) => line)].join('\n')}\n`;
}

/** Loads `shop/service.yaml` among other files. In the result, their temporary folder is `/root`. */
export function loadAmong(
  text: string,
  files: Readonly<Record<string, string | Uint8Array>> = {},
): Promise<LoadedService> {
  return inFolder(async (root) => {
    writeFiles(root, { 'shop/service.yaml': text, ...files });
    const loaded = parseServiceFile({ path: join(root, 'shop/service.yaml'), text }, 'run');
    return replaceRoot(loaded, root);
  });
}

/** Copies `data`, with `/root` in place of the folder `root` and with forward slashes in the paths below it. */
export function replaceRoot<T>(data: T, root: string): T {
  return JSON.parse(JSON.stringify(data), (_, value) =>
    typeof value === 'string' && value.includes(root) ? toForwardSlashes(value.replaceAll(root, '/root')) : value,
  );
}
