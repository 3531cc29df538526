import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.internals.AsyncKafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A consumer with its thread. It stays in poll after a fetch that found nothing, and its partitions are paused until
 * the next fetch, so that the schedule alone says when records are taken.
 */
final class ConsumerActor {
  /** How long a fetch waits at least, and how long for an answer about every partition, before it finds nothing. */
  private static final long PATIENCE_MILLISECONDS = 2_000;
  private static final long ANSWER_MILLISECONDS = 12_000;

  private interface Call {
    String answer() throws Exception;
  }

  private final BlockingQueue<Runnable> calls = new LinkedBlockingQueue<>();
  private final KafkaConsumer<String, String> consumer;
  private final List<String> topics;
  /** What the schedule has paused, as far as the client still has it paused. */
  private final Set<TopicPartition> paused = new HashSet<>();
  /** What the group has given the member and taken from it, in order. */
  private final List<String> assignments;
  private final CountDownLatch thaw = new CountDownLatch(1);
  private boolean waitsInPoll;
  private RuntimeException thrown;

  ConsumerActor(Map<String, Object> config, List<String> topics, List<String> assignments) {
    this.consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    this.topics = topics;
    this.assignments = assignments;
    Thread thread = new Thread(this::work, "consumer");
    thread.setDaemon(true);
    thread.start();
  }

  private void work() {
    while (true) {
      try {
        Runnable call = waitsInPoll ? calls.poll() : calls.take();
        if (call == null) consumer.poll(Duration.ofMillis(100));
        else call.run();
      } catch (InterruptedException | RuntimeException error) {
        waitsInPoll = false;
        thrown = error instanceof RuntimeException told ? told : new IllegalStateException(error);
      }
    }
  }

  /** What the call answers, or the name of what the client throws. */
  private String ask(Call call) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    calls.add(() -> {
      try {
        answer.complete(call.answer());
      } catch (Exception error) {
        answer.complete(error.getClass().getSimpleName());
      }
    });
    return answer.join();
  }

  void assign(List<TopicPartition> partitions) {
    ask(() -> {
      consumer.assign(partitions);
      return "ok";
    });
  }

  /** Subscribes, and stays in poll until the group has an assignment. */
  void join() {
    ask(() -> {
      consumer.subscribe(topics, new AssignmentListener());
      waitsInPoll = true;
      return "ok";
    });
  }

  void joinAnew() {
    ask(() -> {
      consumer.enforceRebalance();
      return "ok";
    });
  }

  /** What a poll since the last call has thrown, or {@code ok}. */
  String polled() {
    return ask(() -> {
      throwHeld();
      return "ok";
    });
  }

  private void throwHeld() {
    RuntimeException error = thrown;
    thrown = null;
    if (error != null) throw error;
  }

  /** A poll gets records of one segment. With {@code crossesSegments} the fetch goes on to the end of the log. */
  String fetch(boolean crossesSegments) {
    return ask(() -> {
      waitsInPoll = false;
      throwHeld();
      consumer.resume(consumer.paused().stream().filter(partition -> !paused.contains(partition)).toList());
      long began = System.currentTimeMillis();
      List<ConsumerRecord<String, String>> records = new ArrayList<>();
      do consumer.poll(Duration.ofMillis(100)).forEach(records::add);
      while (records.isEmpty() ? isWorthWaiting(System.currentTimeMillis() - began) : crossesSegments && !isAtEnd());
      consumer.pause(consumer.assignment());
      waitsInPoll = records.isEmpty();
      return records.isEmpty() ? "nothing" : textOf(records);
    });
  }

  private boolean isWorthWaiting(long milliseconds) {
    return milliseconds < PATIENCE_MILLISECONDS || (!isAtEnd() && milliseconds < ANSWER_MILLISECONDS);
  }

  private boolean isAtEnd() {
    return consumer.assignment().stream()
        .allMatch(partition -> paused.contains(partition) || consumer.currentLag(partition).orElse(1) == 0);
  }

  private static String textOf(List<ConsumerRecord<String, String>> records) {
    return records.stream()
        .sorted(Comparator.<ConsumerRecord<String, String>, String>comparing(ConsumerRecord::topic)
            .thenComparingInt(ConsumerRecord::partition)
            .thenComparingLong(ConsumerRecord::offset))
        .map(record -> Names.ofRecord(record.topic(), record.partition(), record.offset(), record.value()))
        .collect(Collectors.joining(", "));
  }

  String commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
    return ask(() -> {
      consumer.commitSync(offsets);
      return "ok";
    });
  }

  /** Completes when a later call of the consumer has got the answer. */
  CompletableFuture<String> commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    ask(() -> {
      // An asynchronous commit does not wait until the client has found its coordinator; this question does.
      if (consumer.subscription().isEmpty()) consumer.committed(offsets.keySet());
      consumer.commitAsync(offsets, (committed, error) ->
          answer.complete(error == null ? "ok" : error.getClass().getSimpleName()));
      return "ok";
    });
    return answer;
  }

  /** A synchronous commit of nothing waits for the asynchronous ones before it, and calls them back. */
  void awaitCommits() {
    commitSync(Map.of());
  }

  String seek(TopicPartition partition, long offset) {
    return ask(() -> {
      consumer.seek(partition, offset);
      return "ok";
    });
  }

  /** Null stands for all assigned partitions. The next fetch resumes those that the schedule has not paused. */
  String setPaused(TopicPartition partition, boolean isPaused) {
    return ask(() -> {
      Set<TopicPartition> partitions = partition == null ? consumer.assignment() : Set.of(partition);
      if (isPaused) paused.addAll(partitions);
      else paused.removeAll(partitions);
      consumer.pause(partitions);
      return "ok";
    });
  }

  ConsumerGroupMetadata groupMetadata() {
    CompletableFuture<ConsumerGroupMetadata> metadata = new CompletableFuture<>();
    calls.add(() -> metadata.complete(consumer.groupMetadata()));
    return metadata.join();
  }

  /** Who it is to the coordinator; empty while it is no member. */
  String memberId() {
    return ask(() -> consumer.groupMetadata().memberId());
  }

  int generation() {
    return Integer.parseInt(ask(() -> String.valueOf(consumer.groupMetadata().generationId())));
  }

  String close() {
    return ask(() -> {
      waitsInPoll = false;
      consumer.close();
      return "ok";
    });
  }

  /** The process stands still: it neither polls nor sends heartbeats, because both need the lock that is held here. */
  void freeze() {
    CountDownLatch still = new CountDownLatch(1);
    calls.add(() -> {
      try {
        synchronized (heartbeatLock()) {
          still.countDown();
          thaw.await();
        }
      } catch (InterruptedException | ReflectiveOperationException error) {
        throw new IllegalStateException(error);
      }
    });
    try {
      still.await();
    } catch (InterruptedException error) {
      throw new IllegalStateException(error);
    }
  }

  void thaw() {
    thaw.countDown();
  }

  /** With group.protocol=consumer, the network thread reads the subscription for each heartbeat. */
  private Object heartbeatLock() throws ReflectiveOperationException {
    Object delegate = read(consumer, "delegate");
    return read(delegate, delegate instanceof AsyncKafkaConsumer ? "subscriptions" : "coordinator");
  }

  private static Object read(Object object, String name) throws ReflectiveOperationException {
    Field field = object.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(object);
  }

  private final class AssignmentListener implements ConsumerRebalanceListener {
    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      paused.retainAll(consumer.paused());
      if (waitsInPoll) consumer.pause(partitions);
      tell("given", partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      tell("gives up", partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
      tell("has lost", partitions);
    }

    private void tell(String what, Collection<TopicPartition> partitions) {
      if (!partitions.isEmpty()) assignments.add(what + " " + Names.ofAssignment(partitions, topics.size()));
    }
  }
}
