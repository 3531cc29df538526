import { formatDuration } from '../base/time.ts';
import { type Arrival, type Fault, outlastsRetries } from './fault.ts';

/** Formats a fault in the scenario language: `lost-reply`, `error: 53300`, `lost-request, noticed: later`. */
export function faultText(fault: Fault): string {
  return outlastsRetries(fault) ? `${firstAttemptText(fault)}, retries: fail` : firstAttemptText(fault);
}

function firstAttemptText(fault: Fault): string {
  if ('code' in fault) return `${fault.kind}: ${fault.code}`;
  if ('until' in fault) return `${fault.kind}: ${arrivalText(fault.until)}`;
  if ('connection' in fault && fault.connection) return `${fault.kind}, connection: kept`;
  return 'noticed' in fault && fault.noticed ? `${fault.kind}, noticed: ${arrivalText(fault.noticed)}` : fault.kind;
}

function arrivalText(arrival: Arrival): string {
  if (arrival.at === 'step') return arrival.label;
  return arrival.at === 'after' ? formatDuration(arrival.milliseconds) : 'later';
}
