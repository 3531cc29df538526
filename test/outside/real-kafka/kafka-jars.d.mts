export const here: string;
export const root: string;
export const smallJvm: readonly string[];
export function kafkaClassPath(): string;
export function runJava(classPath: string, file: string, input?: string): string[];
