/**
 * `export`: one archive of a run, for people who do not have Ballotproof. docs/contributing/export.md explains it.
 *
 * Entry point: `exportRun`.
 *
 * Invariant: the stored run is only read, and each member of the archive is searched for private text after it has been made.
 */

export { type ExportedRun, exportRun } from './export-run.ts';
export { exportedText } from './exported-text.ts';
