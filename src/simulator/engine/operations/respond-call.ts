import { Bug } from '../../../common/base/assert.ts';
import { type Response, responseText } from '../../../common/model/response.ts';
import { type ServerCall, successResult } from './server-call.ts';

/**
 * An endpoint's response. Here the endpoint is the server, so `lost-reply` means that its client gets nothing. The
 * endpoint does not notice that.
 */
export function respondCall(response: Response): ServerCall {
  const throwUnsupportedFault = () => {
    throw new Bug('a response can only be lost');
  };
  return {
    name: 'respond',
    subject: responseText(response),
    client: { errorFor: throwUnsupportedFault, noReply: () => ({ value: undefined }) },
    isServerDown: () => false,
    apply: async () => successResult({ kind: 'response', ...response }),
    refuse: throwUnsupportedFault,
    loseConnection: async () => {},
    setInFlight: throwUnsupportedFault,
  };
}
