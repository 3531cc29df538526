export const root: string;
export const smallJvm: readonly string[];
export function kafkaClassPath(): string;
export function runJava(classPath: string, file: URL, input?: string): string[];
