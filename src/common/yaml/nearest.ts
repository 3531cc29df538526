import { distance } from 'fastest-levenshtein';

/** A suggestion may differ by this share of the longer name's length, or by 2 edits if that is more. */
const maxDistanceRatio = 0.34;

/** Bounds the cost if there are very many names. */
const maxCandidates = 1000;
const maxSuggestions = 3;
const minSubstringLength = 3;

/** Up to three suggestions for a mistyped name, nearest first. */
export function findSimilarNames(name: string, knownNames: readonly string[]): string[] {
  const typed = name.toLowerCase();
  return knownNames
    .slice(0, maxCandidates)
    .map((candidate) => ({
      candidate,
      containsName: typed.length >= minSubstringLength && candidate.toLowerCase().includes(typed),
    }))
    .filter(({ candidate, containsName }) => {
      // The length difference is a cheap lower bound on the edit distance.
      return containsName || Math.abs(typed.length - candidate.length) <= maxDistance(typed, candidate);
    })
    .map(({ candidate, containsName }) => ({
      candidate,
      containsName,
      edits: distance(typed, candidate.toLowerCase()),
    }))
    .filter(({ candidate, containsName, edits }) => {
      const length = Math.max(typed.length, candidate.length);
      return containsName || (edits < length && edits <= maxDistance(typed, candidate));
    })
    .sort((first, second) => first.edits - second.edits || first.candidate.localeCompare(second.candidate, 'en'))
    .slice(0, maxSuggestions)
    .map(({ candidate }) => candidate);
}

function maxDistance(typed: string, candidate: string): number {
  return Math.max(2, Math.floor(Math.max(typed.length, candidate.length) * maxDistanceRatio));
}
