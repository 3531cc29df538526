import java.nio.ByteBuffer;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** What a broker would answer that refuses a request with an error. */
final class ErrorReplies {
  private ErrorReplies() {}

  static ByteBuffer to(ByteBuffer frame, String errorName) {
    ByteBuffer buffer = frame.duplicate();
    RequestHeader header = RequestHeader.parse(buffer);
    short version = header.apiVersion();
    ApiKeys key = header.apiKey();
    AbstractRequest request = AbstractRequest.parseRequest(key, version, new ByteBufferAccessor(buffer)).request;
    Errors error = Errors.valueOf(errorName);
    Message reply = request instanceof FetchRequest fetch
        ? refusedFetch(fetch, error)
        : request.getErrorResponse(0, error.exception()).data();
    ResponseHeader replyHeader = header.toResponseHeader();
    return RequestUtils.serialize(replyHeader.data(), replyHeader.headerVersion(), reply, version);
  }

  /** A broker refuses single partitions, while {@code getErrorResponse} refuses the whole request. */
  private static FetchResponseData refusedFetch(FetchRequest fetch, Errors error) {
    FetchResponseData reply = new FetchResponseData();
    for (var topic : fetch.data().topics()) {
      var refused = new FetchResponseData.FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId());
      for (var partition : topic.partitions())
        refused.partitions().add(FetchResponse.partitionResponse(partition.partition(), error));
      reply.responses().add(refused);
    }
    return reply;
  }
}
