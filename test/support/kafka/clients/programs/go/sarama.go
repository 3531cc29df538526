package main

import (
	"context"
	"errors"

	"github.com/IBM/sarama"
	"github.com/xdg-go/scram"
)

// sarama leaves SCRAM to the application.
type scramClient struct{ *scram.ClientConversation }

func (c *scramClient) Begin(user, password, identity string) error {
	client, err := scram.SHA512.NewClient(user, password, identity)
	if err == nil {
		c.ClientConversation = client.NewConversation()
	}
	return err
}

type ibmSarama struct{}

func (ibmSarama) config() *sarama.Config {
	config := sarama.NewConfig()
	config.ClientID = clientID
	switch feature {
	case "tls":
		config.Net.TLS.Enable = true
	case "sasl":
		config.Net.SASL.Enable, config.Net.SASL.User, config.Net.SASL.Password = true, "user", "password"
	case "scram":
		config.Net.TLS.Enable, config.Net.TLS.Config = true, trustingConfig()
		config.Net.SASL.Enable, config.Net.SASL.User, config.Net.SASL.Password = true, credential, credential
		config.Net.SASL.Mechanism = sarama.SASLTypeSCRAMSHA512
		config.Net.SASL.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &scramClient{} }
	case "transactions":
		config.Producer.Transaction.ID = clientID
	}
	return config
}

func (s ibmSarama) produce(topic, compression string, records []record) error {
	config := s.config()
	config.Producer.Idempotent, config.Producer.RequiredAcks, config.Net.MaxOpenRequests = true, sarama.WaitForAll, 1
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewManualPartitioner
	if err := config.Producer.Compression.UnmarshalText([]byte(compression)); err != nil {
		return err
	}
	producer, err := sarama.NewSyncProducer([]string{brokers}, config)
	if err != nil {
		return err
	}
	defer producer.Close()
	var messages []*sarama.ProducerMessage
	for _, r := range records {
		message := &sarama.ProducerMessage{
			Topic: topic, Partition: r.partition, Key: sarama.ByteEncoder(r.key), Value: sarama.ByteEncoder(r.value),
		}
		for _, h := range r.headers {
			message.Headers = append(message.Headers, sarama.RecordHeader{Key: []byte(h.name), Value: h.value})
		}
		messages = append(messages, message)
	}
	if !producer.IsTransactional() {
		return producer.SendMessages(messages)
	}
	return errors.Join(producer.BeginTxn(), producer.SendMessages(messages), producer.CommitTxn())
}

func (s ibmSarama) consume(ctx context.Context, topic, group string) error {
	config := s.config()
	config.Consumer.Offsets.Initial, config.Consumer.Offsets.AutoCommit.Enable = sarama.OffsetOldest, false
	config.Consumer.Group.Session.Timeout, config.Consumer.Group.Heartbeat.Interval = session, tick
	config.Consumer.MaxWaitTime = tick
	member, err := sarama.NewConsumerGroup([]string{brokers}, group, config)
	if err != nil {
		return err
	}
	defer member.Close()
	for ctx.Err() == nil {
		tell("warning", member.Consume(ctx, []string{topic}, s))
	}
	return nil
}

func (ibmSarama) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (ibmSarama) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (ibmSarama) ConsumeClaim(generation sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		r := record{partition: message.Partition, key: message.Key, value: message.Value}
		for _, h := range message.Headers {
			r.headers = append(r.headers, header{string(h.Key), h.Value})
		}
		if show(message.Offset, r) {
			generation.MarkMessage(message, "")
			generation.Commit()
		}
	}
	return nil
}

func (s ibmSarama) admin() sarama.ClusterAdmin {
	admin, err := sarama.NewClusterAdmin([]string{brokers}, s.config())
	if err != nil {
		panic(err)
	}
	return admin
}

func (s ibmSarama) createTopic(topic string, partitions int) error {
	admin := s.admin()
	defer admin.Close()
	return admin.CreateTopic(topic, &sarama.TopicDetail{NumPartitions: int32(partitions), ReplicationFactor: 1}, false)
}

func (s ibmSarama) addPartitions(topic string, total int) error {
	admin := s.admin()
	defer admin.Close()
	return admin.CreatePartitions(topic, int32(total), nil, false)
}

func (s ibmSarama) deleteTopic(topic string) error {
	admin := s.admin()
	defer admin.Close()
	return admin.DeleteTopic(topic)
}

func (s ibmSarama) topics() (results []string, err error) {
	admin := s.admin()
	defer admin.Close()
	topics, err := admin.ListTopics()
	for name, topic := range topics {
		results = append(results, pair(name, topic.NumPartitions))
	}
	return results, err
}

func (s ibmSarama) groups() (results []string, err error) {
	admin := s.admin()
	defer admin.Close()
	groups, err := admin.ListConsumerGroups()
	for name := range groups {
		results = append(results, name)
	}
	return results, err
}

func (s ibmSarama) members(group string) (results []string, err error) {
	admin := s.admin()
	defer admin.Close()
	groups, err := admin.DescribeConsumerGroups([]string{group})
	if err != nil {
		return nil, err
	}
	for _, member := range groups[0].Members {
		results = append(results, member.ClientId)
	}
	return results, nil
}

func (s ibmSarama) offsets(group, topic string) (results []string, err error) {
	admin := s.admin()
	defer admin.Close()
	reply, err := admin.ListConsumerGroupOffsets(group, map[string][]int32{topic: {0, 1, 2}})
	if err != nil {
		return nil, err
	}
	for partition := range int32(3) {
		results = append(results, pair(partition, reply.GetBlock(topic, partition).Offset))
	}
	return results, nil
}
