import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The line protocol in ../README.md, and the settings and admin commands that the Java client and Spring share. */
abstract class Lines {
  final String clientId;
  final String feature;
  final Map<String, Object> config = new HashMap<>();
  final Map<String, Object> memberConfig = new HashMap<>();

  Lines(String[] args) {
    clientId = args[1];
    feature = args[2];
    config.putAll(Map.of("bootstrap.servers", args[0], "client.id", clientId));
    if (feature.equals("tls")) config.put("security.protocol", "SSL");
    if (feature.equals("sasl")) {
      String login = "org.apache.kafka.common.security.plain.PlainLoginModule required username=user password=password;";
      config.putAll(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", login));
    }
    if (feature.equals("scram")) {
      String login = "org.apache.kafka.common.security.scram.ScramLoginModule required username=inbox_sim password=inbox_sim;";
      config.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config", login));
      config.putAll(Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", System.getenv("TLS_CA")));
    }
    memberConfig.putAll(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", false, "fetch.max.wait.ms", 100));
    if (feature.equals("read-committed")) memberConfig.put("isolation.level", "read_committed");
    if (feature.equals("cooperative"))
      memberConfig.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
    if (feature.equals("consumer-protocol")) memberConfig.put("group.protocol", "consumer");
    else memberConfig.putAll(Map.of("session.timeout.ms", 6000, "heartbeat.interval.ms", 100));
  }

  abstract void produce(String compression, List<ProducerRecord<byte[], byte[]>> records) throws Exception;

  abstract void consume(String topic, String group);

  abstract void leave() throws Exception;

  /** The commands `begin`, `end` and `copy`. */
  void transact(String[] words) throws Exception {
    throw new IllegalArgumentException("unknown command " + words[0]);
  }

  void createTopic(Admin admin, String topic, int partitions) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
  }

  void addPartitions(Admin admin, String topic, int total) throws Exception {
    admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(total))).all().get();
  }

  /** Answers each command until the input ends. */
  void answer() throws Exception {
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      List<String> results = new ArrayList<>(List.of("ok"));
      String[] words = line.split(" ");
      try {
        switch (words[0]) {
          case "produce" -> produce(words[2], recordsOf(words[1], words));
          case "consume" -> consume(words[1], words[2]);
          case "begin", "end", "copy" -> transact(words);
          default -> administer(words, results);
        }
        System.out.println(String.join(" ", results));
      } catch (Exception error) {
        tell("failed", error);
      }
    }
    leave();
    System.exit(0);
  }

  private void administer(String[] words, List<String> results) throws Exception {
    try (Admin admin = Admin.create(config)) {
      switch (words[0]) {
        case "create-topic" -> createTopic(admin, words[1], Integer.parseInt(words[2]));
        case "add-partitions" -> addPartitions(admin, words[1], Integer.parseInt(words[2]));
        case "delete-topic" -> admin.deleteTopics(List.of(words[1])).all().get();
        case "topics" -> admin.describeTopics(admin.listTopics().names().get()).allTopicNames().get()
            .forEach((name, topic) -> results.add(name + ":" + topic.partitions().size()));
        case "groups" -> admin.listGroups().all().get().forEach(group -> results.add(group.groupId()));
        case "members" -> admin.describeConsumerGroups(List.of(words[1])).all().get().get(words[1]).members()
            .forEach(member -> results.add(member.clientId()));
        case "offsets" -> admin.listConsumerGroupOffsets(words[1]).partitionsToOffsetAndMetadata().get()
            .forEach((place, committed) -> results.add(place.partition() + ":" + committed.offset()));
        default -> throw new IllegalArgumentException("unknown command " + words[0]);
      }
    }
  }

  /** The records of a command start at its fourth word. */
  static List<ProducerRecord<byte[], byte[]>> recordsOf(String topic, String[] words) {
    return List.of(words).stream().skip(3).map(word -> parse(topic, word)).toList();
  }

  private static ProducerRecord<byte[], byte[]> parse(String topic, String word) {
    String[] fields = word.split(":", -1);
    var record = new ProducerRecord<>(topic, Integer.valueOf(fields[0]), bytesOf(fields[1]), bytesOf(fields[2]));
    for (String header : fields[3].split(",")) {
      String[] pair = header.split("=", -1);
      if (pair.length == 2) record.headers().add(pair[0], bytesOf(pair[1]));
    }
    return record;
  }

  /** Prints a record, and tells whether to commit after it. */
  static boolean show(ConsumerRecord<byte[], byte[]> record) {
    List<String> headers = new ArrayList<>();
    record.headers().forEach(header -> headers.add(header.key() + "=" + textOf(header.value())));
    System.out.println("record %d %d:%s:%s:%s".formatted(
        record.offset(), record.partition(), textOf(record.key()), textOf(record.value()), String.join(",", headers)));
    return record.headers().lastHeader("commit") != null;
  }

  static void tell(String kind, Throwable error) {
    List<String> messages = new ArrayList<>();
    for (Throwable each = error; each != null; each = each.getCause()) messages.add(each.toString());
    System.out.println(kind + " " + String.join(" < ", messages).replaceAll("\\s+", " "));
  }

  private static byte[] bytesOf(String text) {
    return text.equals("-") ? null : HexFormat.of().parseHex(text);
  }

  private static String textOf(byte[] bytes) {
    return bytes == null ? "-" : HexFormat.of().formatHex(bytes);
  }
}
