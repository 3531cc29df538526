import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import type { LoadedEntry } from './loaded-entry.js';

/** Loads a CommonJS service. */
export async function loadEntry(path: string): Promise<LoadedEntry> {
  const file = resolve(path);
  const compiled = new Map<string, ReturnType<typeof compileFunction>>();
  const evaluate = (filename: string, modules: Map<string, { exports: unknown }>): unknown => {
    const known = modules.get(filename);
    if (known) return known.exports;
    const module = { exports: {} };
    modules.set(filename, module);
    const requireHere = createRequire(filename);
    const load = (name: string) =>
      name.startsWith('.') ? evaluate(requireHere.resolve(name), modules) : requireHere(name);
    const parameters = ['require', 'module', 'exports', '__dirname'];
    const code = compiled.get(filename) ?? compileFunction(readFileSync(filename, 'utf8'), parameters, { filename });
    compiled.set(filename, code);
    code(load, module, module.exports, dirname(filename));
    return module.exports;
  };
  return {
    file,
    createStart(defaults) {
      const realEnv = process.env;
      const env = { ...defaults, ...realEnv };
      return {
        evaluate: async () => void evaluate(file, new Map()),
        enterTurn() {
          process.env = env;
          return () => {
            process.env = realEnv;
          };
        },
      };
    },
    close() {},
  };
}
