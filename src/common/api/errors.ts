/** The scenario cannot be run. As on the command line, the message says what is wrong and how to fix it. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
}

/** The service cannot be verified. As on the command line, the message says what is wrong and how to fix it. */
export class ServiceError extends Error {
  override readonly name = 'ServiceError';
}
