// The type byte of each message: https://www.postgresql.org/docs/18/protocol-message-formats.html

/** The messages that a client sends. */
export const requestType = {
  bind: 'B',
  close: 'C',
  copyData: 'd',
  copyDone: 'c',
  copyFail: 'f',
  describe: 'D',
  execute: 'E',
  flush: 'H',
  functionCall: 'F',
  parse: 'P',
  password: 'p',
  query: 'Q',
  sync: 'S',
  terminate: 'X',
} as const;

/** The messages that a server sends. */
export const replyType = {
  authentication: 'R',
  backendKeyData: 'K',
  commandComplete: 'C',
  copyBothResponse: 'W',
  copyData: 'd',
  copyInResponse: 'G',
  dataRow: 'D',
  error: 'E',
  negotiateProtocolVersion: 'v',
  notice: 'N',
  notification: 'A',
  parseComplete: '1',
  portalSuspended: 's',
  readyForQuery: 'Z',
} as const;
