import type { Call } from './state.ts';

/** SOAP 1.2 moved `SOAPAction` into the content type. */
const actionParameter = /;\s*action=("[^"]*"|[^;\s]*)/i;
/** The operation is the last part of a name such as `DynamoDB_20120810.GetItem` or `"urn:shop#GetOrder"`. */
const lastName = /(?:^|[./#:"])([\w-]{1,100})"?$/;

/** Returns the operation that a header names. RPC protocols such as AWS JSON and SOAP post all operations to one path. */
export function findOperation({ headers }: Pick<Call, 'headers'>): string | undefined {
  const contentType = headers['content-type'] ?? '';
  const soapAction = contentType.startsWith('application/soap+xml')
    ? actionParameter.exec(contentType)?.[1]
    : undefined;
  return lastName.exec(headers['x-amz-target'] ?? headers.soapaction ?? soapAction ?? '')?.[1];
}

/** Appends the operation, if there is one, to a text such as `POST /`. */
export const withOperation = (request: string, operation: string | undefined): string =>
  operation === undefined ? request : `${request} ${operation}`;
