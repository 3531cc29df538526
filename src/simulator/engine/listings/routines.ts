import { type Code, CodeProblem, parseCode } from '../../programs/inline/code.ts';
import type { Listing } from './find-listings.ts';

/** The position of a comment that follows a blank line. */
const headingPattern = /(?<=\n\n)(?=--)/;

/**
 * Parses a listing. An actor that serves several kinds of request has a routine for each, under a comment. A routine
 * keeps the line numbers of the whole listing.
 */
export function parseRoutines({ text, role, source }: Listing): Code[] {
  const whole = [parseCode(text, role)];
  if (source !== 'actor' || role === 'handler' || !text.startsWith('--')) return whole;
  const parts = text.split(headingPattern);
  try {
    return parts.map((part, index) => parseCode(parts.slice(0, index).join('').replace(/[^\n]/g, '') + part, role));
  } catch (error) {
    // The comment is inside a block or a transaction.
    if (error instanceof CodeProblem) return whole;
    throw error;
  }
}
