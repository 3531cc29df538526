import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Prints batches that Kafka's classes have built: a name and base64 on each line. The tests expect these records. */
public class Batches {
  private static final long TIME = 1_700_000_000_000L;

  public static void main(String[] args) {
    Header[] headers = {new RecordHeader("\u0442\u0438\u043f", bytes("paid")), new RecordHeader("empty", null)};
    SimpleRecord[] small = {
      new SimpleRecord(TIME, bytes("order-1"), bytes("{\"total\":900}"), headers),
      new SimpleRecord(TIME - 5_000_000_000L, null, new byte[] {0, -1, -128}),
      new SimpleRecord(TIME + 1, new byte[0], null),
    };
    // Longer than a block of any compression.
    SimpleRecord[] large = new SimpleRecord[3];
    for (int index = 0; index < large.length; index++)
      large[index] = new SimpleRecord(TIME, null, bytes(("record " + index + " ").repeat(5000)));
    for (String name : new String[] {"none", "gzip", "snappy", "lz4", "zstd"}) {
      Compression compression = Compression.of(name).build();
      print(name, MemoryRecords.withIdempotentRecords(40L, compression, 5_000_000_000L, (short) 2, 7, 0, small));
      if (!name.equals("none")) print(name + " large", MemoryRecords.withRecords(compression, large));
    }
    var appended = MemoryRecords.builder(
        ByteBuffer.allocate(256), (byte) 2, Compression.NONE, TimestampType.LOG_APPEND_TIME, 0L, TIME, 0);
    appended.append(TIME, null, bytes("late"));
    print("log append time", appended.build());
    print("format v0", MemoryRecords.withRecords((byte) 0, Compression.NONE, small[1]));
    print("format v1", MemoryRecords.withRecords((byte) 1, Compression.NONE, small[1]));
    print("transactional", MemoryRecords.withTransactionalRecords(Compression.NONE, 1L, (short) 0, 0, small));
    var marker = new EndTransactionMarker(ControlRecordType.COMMIT, 0);
    print("control", MemoryRecords.withEndTransactionMarker(0L, TIME, 0, 1L, (short) 0, marker));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static void print(String name, MemoryRecords records) {
    System.out.println(name + ": " + Base64.getEncoder().encodeToString(Utils.toArray(records.buffer())));
  }
}
