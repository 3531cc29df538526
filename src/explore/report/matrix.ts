import { SEARCH_FAULTS } from '../../common/model/fault.ts';
import { type GridRow, tableFits } from '../../common/text/table.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { Exploration } from '../exploration.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import type { CallSite, Cell } from '../search/state-graph.ts';
import type { UntestedLine } from '../untested-lines.ts';
import { listUntestedLines } from './coverage.ts';
import { fitSourceRows } from './source-rows.ts';

/** The fault matrix: which invariants a single fault on each operation can violate. */
export interface Matrix {
  readonly heading: readonly string[];
  readonly rows: readonly {
    readonly cells: readonly string[];
    /** Null in a row that only names the program of the rows below. */
    readonly isViolated: boolean | null;
    /** Whether `ok` means little here: the line never ran or never changed a row, or no invariant was checked. */
    readonly isUntested: boolean;
    /** One verdict per fault; null if the search did not inject that fault here. */
    readonly verdicts: readonly (Cell['verdict'] | null)[];
  }[];
  /** The legend: number N in a cell refers to `invariants[N - 1]`. */
  readonly invariants: readonly string[];
  /** Footnotes that explain labels in the table. */
  readonly notes: readonly string[];
}

/**
 * Builds the fault matrix, with one row per operation and exploration, and one column per fault. If every cell is
 * masked, a note replaces the rows.
 */
export function buildMatrix(
  explorations: readonly { readonly name: string; readonly exploration: Exploration }[],
  { exploration: wording }: ExploreWording,
): Matrix {
  const allCells = explorations.flatMap(({ exploration }) => exploration.callSites);
  if (allCells.length > 0 && allCells.every(({ verdict }) => verdict === 'masked')) {
    return { heading: [], rows: [], invariants: [], notes: [wording.allMasked] };
  }
  const faultKinds = SEARCH_FAULTS.filter((kind) => allCells.some(({ fault }) => fault === kind));
  const invariants = [
    ...new Set(allCells.flatMap(({ verdict, violated }) => (verdict === 'violated' ? violated : []))),
  ];
  const cellText = (cell: Cell | undefined) => {
    if (!cell) return '-';
    if (cell.heldSoFar) return wording.stateless.heldSoFar;
    const numbers = cell.violated.map((name) => invariants.indexOf(name) + 1).toSorted((one, other) => one - other);
    return cell.verdict === 'violated' ? `✗ ${numbers.join(',')}` : wording.cell[cell.verdict];
  };
  const hasSeveralVariants = explorations.length > 1;
  const untestedSites =
    allCells.length === 0 ? [] : listUntestedSites(explorations.map(({ exploration }) => exploration));
  const sites = sitesInOrder(
    explorations.map(({ exploration }) => exploration.callSites),
    untestedSites,
  );
  const heading = [wording.operation, ...(hasSeveralVariants ? [''] : []), ...faultKinds];
  const programRows = (site: CallSite, index: number) => {
    const hasSeveralOwners = sites.some((otherSite) => ownerOf(otherSite) !== ownerOf(site));
    const isFirstOfOwner = ownerOf(sites[index - 1]) !== ownerOf(site);
    if (!hasSeveralOwners || !isFirstOfOwner) return [];
    const cells = heading.map((_, column) => (column === 0 ? `${site.code?.process ?? site.program}:` : ''));
    return [{ cells, isViolated: null, isUntested: false, verdicts: [] }];
  };
  const repeatedSite = sites.find(({ occurrence, step, code }) => occurrence === 2 && !step && !code);
  const stepLineNotes = allCells.flatMap((site) => {
    const name = numberedOperation(site, sites);
    return site.step && isRepeated(site, sites) ? wording.stepLine(site.program, name, site.step.line) : [];
  });
  return {
    heading,
    rows: sites.flatMap((site, siteIndex) => [
      ...programRows(site, siteIndex),
      ...explorations.map(({ name, exploration }, index) => {
        const cells = exploration.callSites.filter((cell) => isSameSite(cell, site));
        const byFault = faultKinds.map((kind) => cells.find(({ fault }) => fault === kind));
        const reason = untestedSites.find((untested) => isSameSite(untested, site))?.reason;
        const label = numberedOperation(site, sites) + (reason ? ` (${wording.untested.marks[reason]})` : '');
        return {
          cells: [index === 0 ? label : '', ...(hasSeveralVariants ? [name] : []), ...byFault.map(cellText)],
          isViolated: cells.some(({ verdict }) => verdict === 'violated'),
          isUntested: reason !== undefined || exploration.coverage.invariants.every(({ isExercised }) => !isExercised),
          verdicts: byFault.map((cell) => cell?.verdict ?? null),
        };
      }),
    ]),
    invariants,
    notes: [
      ...(repeatedSite ? [wording.repeated(repeatedSite.operation)] : []),
      ...new Set(stepLineNotes),
      ...(sites.some(({ code }) => code?.line) ? [wording.codeLines] : []),
      ...(allCells.some(({ heldSoFar }) => heldSoFar) ? [wording.stateless.heldSoFarNote] : []),
      ...(['masked', 'unknown'] as const).flatMap((notedVerdict) =>
        allCells.some(({ verdict, heldSoFar }) => verdict === notedVerdict && !heldSoFar)
          ? [wording.cellNotes[notedVerdict]]
          : [],
      ),
    ],
  };
}

/** The lines that none of the explorations tested, as rows of the matrix. */
function listUntestedSites(explorations: readonly Exploration[]): (CallSite & Pick<UntestedLine, 'reason'>)[] {
  const [first = [], ...others] = explorations.map(listUntestedLines);
  return first
    .filter(({ process, line }) =>
      others.every((lines) => lines.some((other) => other.process === process && other.line === line)),
    )
    .map(({ process, line, label, reason }) => ({
      program: process,
      operation: label,
      occurrence: 1,
      code: { process, line, label },
      reason,
    }));
}

/** Returns the legend for the invariant numbers, followed by the notes. */
export function buildFootnotes({ invariants, notes }: Matrix, { exploration }: ExploreWording): string[] {
  const legend = invariants.map((invariant, index) => `${index + 1} ${invariant}`).join(', ');
  return [...(legend === '' ? [] : [`✗ ${exploration.violated}: ${legend}`]), ...notes];
}

/**
 * Fits the matrix to the width by wrapping the fault names first, and then by shortening a module's labels. If that is
 * not enough, a dot marks the start of each row, because a wrapped name such as `INSERT orders` looks like two rows.
 */
export function fitMatrix(rows: readonly GridRow[], indent: number, columns: number): readonly GridRow[] {
  const [heading, ...body] = rows;
  if (!heading || tableFits(rows, indent, columns)) return rows;
  const narrowHeading = { ...heading, cells: heading.cells.map((cell) => cell.replace('-', '-\n')) };
  if (tableFits([narrowHeading, ...body], indent, columns)) return [narrowHeading, ...body];
  const shortened = fitSourceRows([narrowHeading, ...body], indent, columns);
  if (shortened) return shortened;
  const namesCanWrap = body.some(({ cells }) => cells[0]?.includes(' '));
  return namesCanWrap ? [narrowHeading, ...body.map((row) => ({ ...row, sign: '·' }))] : rows;
}

/** `begin 1` if the program repeats that operation in a unit of work, otherwise `begin`. */
export function numberedOperation(target: CallSite, sites: readonly CallSite[]): string {
  if (target.code) return `${target.code.line ?? ''} ${escapeControlChars(target.code.label)}`.trim();
  const name = escapeControlChars(target.step?.label ?? target.operation);
  return isRepeated(target, sites) ? `${name} ${target.occurrence}` : name;
}

/** Whether the program or actor has several rows with the name of `target`. */
function isRepeated(target: CallSite, sites: readonly CallSite[]): boolean {
  return sites.some((site) => hasSameName(site, target) && site.occurrence > 1);
}

function hasSameName(one: CallSite, other: CallSite): boolean {
  return ownerOf(one) === ownerOf(other) && one.operation === other.operation && one.step?.label === other.step?.label;
}

/**
 * Identifies the program or actor of a call site. Actors get a prefix, because an actor and a program may share a name.
 */
function ownerOf(site: CallSite | undefined): string | undefined {
  if (site?.code) return `process ${site.code.process}`;
  return site?.step ? `actor ${site.program}` : site?.program;
}

/**
 * Orders call sites, grouped by program. The variant with the most operations sets the order, so that `begin 2` does
 * not come last.
 */
function sitesInOrder(variants: readonly (readonly CallSite[])[], untested: readonly CallSite[]): CallSite[] {
  const allSites = [...variants.toSorted((one, other) => other.length - one.length).flat(), ...untested];
  const sites = allSites.filter(
    (site, index) => allSites.findIndex((candidate) => isSameSite(candidate, site)) === index,
  );
  sites.sort((one, other) => (one.step?.number ?? 0) - (other.step?.number ?? 0));
  const owners = sites.map(ownerOf);
  sites.sort((one, other) => positionOf(one) - positionOf(other));
  return sites.toSorted((one, other) => owners.indexOf(ownerOf(one)) - owners.indexOf(ownerOf(other)));
}

function positionOf({ step, code, operation }: CallSite): number {
  if (!code) return step?.number ?? 0;
  return code.line ?? (operation === 'fetch' ? 0 : Number.MAX_SAFE_INTEGER);
}

function isSameSite(one: CallSite, other: CallSite): boolean {
  if (one.code || other.code) return JSON.stringify(one.code) === JSON.stringify(other.code);
  return hasSameName(one, other) && one.occurrence === other.occurrence;
}
