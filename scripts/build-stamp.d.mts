export const buildInputs: readonly string[];
/** `build` returns false if it fails, and so does this function. */
export function buildWithStamp(root: string, build: () => boolean): boolean;
export function isBuildFresh(root: string): boolean;
