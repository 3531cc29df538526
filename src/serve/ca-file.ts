import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { UsageError } from '../common/model/errors.ts';
import type { ProcessReaper } from '../common/processes/process-reaper.ts';
import { loadCertificates } from '../servers/wire/tls/authority.ts';
import type { ServeWording } from './messages/serve.en.ts';

/** The certificate of the servers' authority in a temporary file, which is removed however this process ends. */
export class CaFile {
  private readonly words: Pick<ServeWording, 'noCaFile'>;
  #path: Promise<string> | null = null;
  #reaper: ProcessReaper | null = null;

  constructor(words: Pick<ServeWording, 'noCaFile'>) {
    this.words = words;
  }

  /**
   * Writes the file on first use, and returns its path.
   * @throws UsageError
   */
  open(): Promise<string> {
    this.#path ??= this.#write();
    return this.#path;
  }

  async close(): Promise<void> {
    await this.#path?.catch(() => {});
    await this.#reaper?.close();
  }

  async #write(): Promise<string> {
    const [{ ca }, { ProcessReaper }] = await Promise.all([
      loadCertificates(),
      import('../common/processes/process-reaper.ts'),
    ]);
    try {
      const folder = mkdtempSync(resolve(tmpdir(), 'inbox-sim-tls-'));
      this.#reaper = new ProcessReaper({ folder });
      const path = join(folder, 'ca.pem');
      writeFileSync(path, ca);
      return path;
    } catch (error) {
      throw new UsageError(this.words.noCaFile((error as Error).message));
    }
  }
}
