import { fileURLToPath } from 'node:url';
import { ModuleFailed } from '../../common/model/program-module.ts';
import { listUserFiles } from '../call-stack.ts';
import { chooseCopies, type Driver, findOwnCopy, loadDriver, readVersion } from './driver-choice.ts';

const toPath = (file: string) => (file.startsWith('file:') ? fileURLToPath(file) : file);

/** The copy of node-postgres that a module's pool comes from. Create it outside the sandbox. */
export class ModuleDriver {
  readonly name: string;
  readonly pg: Driver;
  readonly #candidates: Set<string>;
  readonly #checkedLocations = new Set<string | null>();

  constructor(name: string, file: string | null) {
    this.name = name;
    const copies = chooseCopies(file);
    this.pg = loadDriver(copies[0]);
    this.#candidates = new Set(copies);
  }

  /** Call it when the program uses the pool. Returns a failure if the calling code may expect another copy. */
  checkCaller(location: string | null): ModuleFailed | null {
    if (!this.#checkedLocations.has(location)) {
      this.#checkedLocations.add(location);
      for (const copy of listUserFiles().map(toPath).map(findOwnCopy)) if (copy) this.#candidates.add(copy);
    }
    if (this.#candidates.size === 1) return null;
    const versions = [...this.#candidates].map(readVersion).sort().join(', ');
    const example = '  new pg.Pool({ connectionString })';
    const text = {
      en: `${this.name} has several copies of the package pg (${versions}), and inbox-sim cannot tell which one its pool must come from. Define the function in the package that imports pg, or create the pool inside the function:\n${example}`,
      ru: `${this.name} использует несколько копий пакета pg (${versions}), и inbox-sim не может определить, из какой создать pool. Объявите функцию в пакете, который импортирует pg, или создайте пул внутри неё:\n${example}`,
    };
    return new ModuleFailed(text, 'unsupported');
  }
}
