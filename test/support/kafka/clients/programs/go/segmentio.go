package main

import (
	"context"
	"crypto/tls"

	"github.com/segmentio/kafka-go"
	"github.com/segmentio/kafka-go/sasl/plain"
	"github.com/segmentio/kafka-go/sasl/scram"
)

type kafkaGo struct{}

func (kafkaGo) transport() *kafka.Transport {
	transport := &kafka.Transport{ClientID: clientID}
	switch feature {
	case "tls":
		transport.TLS = &tls.Config{}
	case "sasl":
		transport.SASL = plain.Mechanism{Username: "user", Password: "password"}
	case "scram":
		transport.TLS = trustingConfig()
		transport.SASL, _ = scram.Mechanism(scram.SHA512, credential, credential)
	}
	return transport
}

func (k kafkaGo) dialer() *kafka.Dialer {
	transport := k.transport()
	return &kafka.Dialer{ClientID: clientID, TLS: transport.TLS, SASLMechanism: transport.SASL}
}

func (k kafkaGo) admin() *kafka.Client {
	return &kafka.Client{Addr: kafka.TCP(brokers), Transport: k.transport()}
}

func (k kafkaGo) produce(topic, compression string, records []record) error {
	writer := &kafka.Writer{
		Addr: kafka.TCP(brokers), Transport: k.transport(), Topic: topic, RequiredAcks: kafka.RequireAll, BatchTimeout: tick,
		Balancer: kafka.BalancerFunc(func(message kafka.Message, _ ...int) int { return message.WriterData.(int) }),
	}
	defer writer.Close()
	if err := writer.Compression.UnmarshalText([]byte(compression)); err != nil {
		return err
	}
	var messages []kafka.Message
	for _, r := range records {
		message := kafka.Message{WriterData: int(r.partition), Key: r.key, Value: r.value}
		for _, h := range r.headers {
			message.Headers = append(message.Headers, kafka.Header{Key: h.name, Value: h.value})
		}
		messages = append(messages, message)
	}
	return writer.WriteMessages(background, messages...)
}

func (k kafkaGo) consume(ctx context.Context, topic, group string) error {
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers: []string{brokers}, Dialer: k.dialer(), GroupID: group, Topic: topic,
		SessionTimeout: session, HeartbeatInterval: tick, MaxWait: 5 * tick,
	})
	defer reader.Close()
	for {
		message, err := reader.FetchMessage(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if tell("warning", err); err != nil {
			continue
		}
		r := record{partition: int32(message.Partition), key: message.Key, value: message.Value}
		for _, h := range message.Headers {
			r.headers = append(r.headers, header{h.Key, h.Value})
		}
		if show(message.Offset, r) {
			tell("warning", reader.CommitMessages(background, message))
		}
	}
}

func (k kafkaGo) createTopic(topic string, partitions int) error {
	topics := []kafka.TopicConfig{{Topic: topic, NumPartitions: partitions, ReplicationFactor: 1}}
	reply, err := k.admin().CreateTopics(background, &kafka.CreateTopicsRequest{Topics: topics})
	if err != nil {
		return err
	}
	return reply.Errors[topic]
}

func (k kafkaGo) addPartitions(topic string, total int) error {
	topics := []kafka.TopicPartitionsConfig{{Name: topic, Count: int32(total)}}
	reply, err := k.admin().CreatePartitions(background, &kafka.CreatePartitionsRequest{Topics: topics})
	if err != nil {
		return err
	}
	return reply.Errors[topic]
}

func (k kafkaGo) deleteTopic(topic string) error {
	reply, err := k.admin().DeleteTopics(background, &kafka.DeleteTopicsRequest{Topics: []string{topic}})
	if err != nil {
		return err
	}
	return reply.Errors[topic]
}

func (k kafkaGo) topics() (results []string, err error) {
	reply, err := k.admin().Metadata(background, &kafka.MetadataRequest{})
	if err != nil {
		return nil, err
	}
	for _, topic := range reply.Topics {
		results = append(results, pair(topic.Name, len(topic.Partitions)))
	}
	return results, nil
}

func (k kafkaGo) groups() (results []string, err error) {
	reply, err := k.admin().ListGroups(background, &kafka.ListGroupsRequest{})
	if err != nil {
		return nil, err
	}
	for _, group := range reply.Groups {
		results = append(results, group.GroupID)
	}
	return results, reply.Error
}

func (k kafkaGo) members(group string) (results []string, err error) {
	reply, err := k.admin().DescribeGroups(background, &kafka.DescribeGroupsRequest{GroupIDs: []string{group}})
	if err != nil {
		return nil, err
	}
	for _, member := range reply.Groups[0].Members {
		results = append(results, member.ClientID)
	}
	return results, reply.Groups[0].Error
}

func (k kafkaGo) offsets(group, topic string) (results []string, err error) {
	request := &kafka.OffsetFetchRequest{GroupID: group, Topics: map[string][]int{topic: {0, 1, 2}}}
	reply, err := k.admin().OffsetFetch(background, request)
	if err != nil {
		return nil, err
	}
	for _, offset := range reply.Topics[topic] {
		results = append(results, pair(offset.Partition, offset.CommittedOffset))
	}
	return results, reply.Error
}
