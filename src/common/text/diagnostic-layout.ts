export interface DiagnosticLayout {
  readonly columns: number;
  /** Whether to wrap messages at `columns`. True on a terminal; other tools need each message on one line. */
  readonly wraps: boolean;
}
