import { join } from 'node:path';
import { Bug } from '../../common/base/assert.js';
import type { Service } from '../service-file/service.js';
import type { Addresses } from './addresses.js';
import { PortPool, type PortRange, quietRange } from './ports.js';
import { openRunFolder } from './run-folder.js';
import { type CopyListener, ServiceCopy } from './service-copy.js';

/** Creates service instances. No process or file is left behind after {@link close}, or if this process dies. */
export interface Launcher {
  /**
   * Allocates ports and writes the files for an instance, but does not start it.
   * @throws CannotVerify
   */
  prepare(service: Service, addresses: Addresses, listener: CopyListener): Promise<ServiceCopy>;
  close(): Promise<void>;
}

export interface LauncherOptions {
  /** The range from which `${port}` is allocated. */
  readonly ports?: PortRange;
  /** The user's environment. */
  readonly env?: NodeJS.ProcessEnv;
}

/** @throws CannotVerify if the temporary folder cannot be created. */
export async function openLauncher({
  ports = quietRange(),
  env = process.env,
}: LauncherOptions = {}): Promise<Launcher> {
  const { folder: runFolder, keeper } = openRunFolder();
  const pool = new PortPool(ports);
  const copies = new Set<ServiceCopy>();
  let count = 0;
  let closed: Promise<void> | null = null;
  return {
    async prepare(service, addresses, listener) {
      if (closed) throw new Bug('the launcher is closed');
      const folder = join(runFolder, String(++count));
      const onClosed = () => void copies.delete(copy);
      const copy: ServiceCopy = new ServiceCopy(service, listener, { folder, keeper, pool, userEnv: env, onClosed });
      copies.add(copy);
      try {
        await copy.prepare(addresses);
      } catch (error) {
        await copy.close();
        throw error;
      }
      return copy;
    },
    close() {
      closed ??= Promise.all([...copies].map((copy) => copy.close())).then(() => keeper.close());
      return closed;
    },
  };
}
