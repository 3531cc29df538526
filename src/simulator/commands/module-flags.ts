export interface ModuleFlags {
  /** The path of each module, as the user typed it. */
  readonly module?: readonly string[] | undefined;
  readonly entry?: readonly (readonly [process: string, path: string])[] | undefined;
}
