import { requestTargets } from '../model/inputs.ts';
import type { Service } from '../service-file/service.ts';
import type { Journal } from './journal.ts';
import { awaitedDatabase } from './set-up.ts';
import { missingSubscription, type Subscriptions } from './subscriptions.ts';

export interface ReadinessProblem {
  readonly what: 'process' | 'login' | 'listener' | 'topic' | 'group' | 'slot';
  readonly name: string;
}

interface RunningService {
  readonly service: Service;
  readonly journal: Journal;
  readonly subscriptions: Subscriptions;
  readonly instances: { isListening(process: string): Promise<boolean> };
}

/** Returns the first login, subscription or listener that a running service still lacks. */
export async function findMissingConnection(running: RunningService): Promise<ReadinessProblem | null> {
  const database = awaitedDatabase(running.service, running.journal);
  return database === null ? findMissingReceiver(running) : { what: 'login', name: database };
}

/** Returns the first subscription or listener that the service lacks to receive its inputs. */
export async function findMissingReceiver(running: RunningService): Promise<ReadinessProblem | null> {
  const { service, journal, subscriptions } = running;
  const inputTopics = service.input.flatMap((input) => (input.kind === 'send' ? [input.topic] : []));
  const missing = missingSubscription(subscriptions, inputTopics, journal);
  if (missing) return missing;
  for (const name of requestTargets(service))
    if (!(await running.instances.isListening(name))) return { what: 'listener', name };
  return null;
}
