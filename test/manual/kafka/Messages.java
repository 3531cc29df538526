import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** Reads one task a line as JSON, and prints the frame that Kafka's classes make of it, without its size, in base64. */
public class Messages {
  public static void main(String[] args) throws Exception {
    var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var json = new ObjectMapper();
    for (String line; (line = lines.readLine()) != null; )
      System.out.println(Base64.getEncoder().encodeToString(Utils.toArray(frameOf(json.readTree(line)))));
  }

  private static ByteBuffer frameOf(JsonNode task) throws Exception {
    ApiKeys api = ApiKeys.forId(task.get("key").asInt());
    short version = (short) task.get("version").asInt();
    var header = new RequestHeader(api, version, task.get("clientId").asText(), task.get("correlationId").asInt());
    if (task.has("failed")) {
      ByteBuffer frame = ByteBuffer.wrap(task.get("failed").binaryValue());
      RequestHeader.parse(frame);
      AbstractRequest request = AbstractRequest.parseRequest(api, version, new ByteBufferAccessor(frame)).request;
      return reply(header, request.getErrorResponse(0, Errors.INVALID_REQUEST.exception("no")).data());
    }
    boolean isRequest = task.get("side").asText().equals("request");
    ApiMessage body = isRequest ? api.messageType.newRequest() : api.messageType.newResponse();
    if (task.has("body")) {
      Class<?> converter = Class.forName(body.getClass().getName() + "JsonConverter");
      body = (ApiMessage) converter.getMethod("read", JsonNode.class, short.class).invoke(null, task.get("body"), version);
    }
    return isRequest ? RequestUtils.serialize(header.data(), header.headerVersion(), body, version) : reply(header, body);
  }

  private static ByteBuffer reply(RequestHeader request, ApiMessage body) {
    var header = new ResponseHeaderData().setCorrelationId(request.correlationId());
    return RequestUtils.serialize(header, request.toResponseHeader().headerVersion(), body, request.apiVersion());
  }
}
