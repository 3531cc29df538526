export function prepareKafka(folder: string): Promise<() => Promise<{ brokers: string; stop(): Promise<void> }>>;
