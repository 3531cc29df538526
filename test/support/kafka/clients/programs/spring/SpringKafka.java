import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Uses the beans that Spring Boot configures. */
public final class SpringKafka extends Lines {
  @EnableAutoConfiguration
  static class Application {}

  private final ConfigurableApplicationContext context;
  private MessageListenerContainer member;

  private SpringKafka(String[] args) {
    super(args);
    Map<String, Object> properties = new HashMap<>(Map.of(
        "spring.main.banner-mode", "off",
        "logging.level.root", "off",
        "spring.kafka.bootstrap-servers", args[0],
        "spring.kafka.listener.ack-mode", "manual_immediate",
        "spring.kafka.listener.poll-timeout", "100ms",
        "spring.kafka.producer.key-serializer", ByteArraySerializer.class,
        "spring.kafka.producer.value-serializer", ByteArraySerializer.class,
        "spring.kafka.consumer.key-deserializer", ByteArrayDeserializer.class,
        "spring.kafka.consumer.value-deserializer", ByteArrayDeserializer.class));
    config.forEach((name, value) -> properties.put("spring.kafka.properties." + name, value));
    memberConfig.forEach((name, value) -> properties.put("spring.kafka.consumer.properties." + name, value));
    if (feature.equals("transactions")) properties.put("spring.kafka.producer.transaction-id-prefix", clientId);
    var application = new SpringApplication(Application.class);
    application.setDefaultProperties(properties);
    context = application.run();
  }

  public static void main(String[] args) throws Exception {
    new SpringKafka(args).answer();
  }

  @Override
  @SuppressWarnings("unchecked")
  void produce(String compression, List<ProducerRecord<byte[], byte[]>> records) throws Exception {
    ProducerFactory<byte[], byte[]> factory = context.getBean(ProducerFactory.class);
    var template = new KafkaTemplate<>(factory, Map.of("compression.type", compression));
    try {
      if (template.isTransactional()) template.executeInTransaction(inside -> records.stream().map(inside::send).toList());
      else for (var ack : records.stream().map(template::send).toList()) ack.get();
    } finally {
      template.destroy();
    }
  }

  @Override
  void consume(String topic, String group) {
    ConcurrentKafkaListenerContainerFactory<?, ?> factory = context.getBean(ConcurrentKafkaListenerContainerFactory.class);
    var container = factory.createContainer(topic);
    container.setAlwaysClientIdSuffix(false);
    container.getContainerProperties().setGroupId(group);
    container.setupMessageListener((AcknowledgingMessageListener<byte[], byte[]>) (record, acknowledgment) -> {
      if (show(record)) acknowledgment.acknowledge();
    });
    container.setCommonErrorHandler(new DefaultErrorHandler() {
      @Override
      public void handleOtherException(Exception error, Consumer<?, ?> consumer, MessageListenerContainer in, boolean batch) {
        tell("warning", error);
        super.handleOtherException(error, consumer, in, batch);
      }
    });
    container.start();
    member = container;
  }

  @Override
  void createTopic(Admin admin, String topic, int partitions) {
    context.getBean(KafkaAdmin.class).createOrModifyTopics(TopicBuilder.name(topic).partitions(partitions).build());
  }

  @Override
  void addPartitions(Admin admin, String topic, int total) {
    createTopic(admin, topic, total);
  }

  @Override
  void leave() {
    if (member != null) member.stop();
  }
}
