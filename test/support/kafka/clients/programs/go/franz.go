package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

type franzGo struct{}

// Without a logger, franz-go does not tell the errors that it retries.
type warnings struct{}

func (warnings) Level() kgo.LogLevel { return kgo.LogLevelWarn }

func (warnings) Log(_ kgo.LogLevel, message string, details ...any) {
	tell("warning", fmt.Errorf("%s %v", message, details))
}

func (franzGo) options(options ...kgo.Opt) []kgo.Opt {
	options = append(options, kgo.SeedBrokers(brokers), kgo.ClientID(clientID), kgo.WithLogger(warnings{}))
	switch feature {
	case "tls":
		options = append(options, kgo.DialTLSConfig(&tls.Config{}))
	case "sasl":
		options = append(options, kgo.SASL(plain.Auth{User: "user", Pass: "password"}.AsMechanism()))
	case "scram":
		login := scram.Auth{User: credential, Pass: credential}
		options = append(options, kgo.DialTLSConfig(trustingConfig()), kgo.SASL(login.AsSha512Mechanism()))
	case "consumer-protocol":
		options = append(options, kgo.ServerSideBalancer())
	case "transactions":
		options = append(options, kgo.TransactionalID(clientID))
	case "read-committed":
		options = append(options, kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	}
	return options
}

func (f franzGo) open(options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(f.options(options...)...)
	if err != nil {
		panic(err)
	}
	return client
}

func (f franzGo) produce(topic, compression string, records []record) error {
	codecs := map[string]kgo.CompressionCodec{
		"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(),
		"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression(),
	}
	client := f.open(kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.ProducerBatchCompression(codecs[compression]))
	defer client.Close()
	if feature == "transactions" {
		if err := client.BeginTransaction(); err != nil {
			return err
		}
	}
	err := client.ProduceSync(background, messagesOf(topic, records)...).FirstErr()
	if err == nil && feature == "transactions" {
		return client.EndTransaction(background, kgo.TryCommit)
	}
	return err
}

func messagesOf(topic string, records []record) (messages []*kgo.Record) {
	for _, r := range records {
		message := &kgo.Record{Topic: topic, Partition: r.partition, Key: r.key, Value: r.value}
		for _, h := range r.headers {
			message.Headers = append(message.Headers, kgo.RecordHeader{Key: h.name, Value: h.value})
		}
		messages = append(messages, message)
	}
	return messages
}

// Its default balancer is cooperative-sticky.
func memberOptions(topic, group string) []kgo.Opt {
	return []kgo.Opt{kgo.ConsumerGroup(group), kgo.ConsumeTopics(topic), kgo.DisableAutoCommit(),
		kgo.SessionTimeout(session), kgo.HeartbeatInterval(tick), kgo.FetchMaxWait(tick)}
}

func (f franzGo) consume(ctx context.Context, topic, group string) error {
	client := f.open(append(memberOptions(topic, group),
		kgo.OnPartitionsAssigned(tellMoved("assigned")), kgo.OnPartitionsRevoked(tellMoved("revoked")))...)
	defer client.Close()
	for {
		fetches := client.PollFetches(ctx)
		if ctx.Err() != nil {
			return nil
		}
		tell("warning", fetches.Err())
		fetches.EachRecord(func(message *kgo.Record) {
			r := record{partition: message.Partition, key: message.Key, value: message.Value}
			for _, h := range message.Headers {
				r.headers = append(r.headers, header{h.Key, h.Value})
			}
			if show(message.Offset, r) {
				tell("warning", client.CommitRecords(background, message))
			}
		})
	}
}

func (f franzGo) createTopic(topic string, partitions int) error {
	admin := kadm.NewClient(f.open())
	defer admin.Close()
	_, err := admin.CreateTopic(background, int32(partitions), 1, nil, topic)
	return err
}

func (f franzGo) addPartitions(topic string, total int) error {
	admin := kadm.NewClient(f.open())
	defer admin.Close()
	replies, err := admin.UpdatePartitions(background, total, topic)
	return cmp.Or(err, replies.Error())
}

func (f franzGo) deleteTopic(topic string) error {
	admin := kadm.NewClient(f.open())
	defer admin.Close()
	_, err := admin.DeleteTopic(background, topic)
	return err
}

func (f franzGo) topics() (results []string, err error) {
	admin := kadm.NewClient(f.open())
	defer admin.Close()
	topics, err := admin.ListTopics(background)
	for name, topic := range topics {
		results = append(results, pair(name, len(topic.Partitions)))
	}
	return results, err
}

func (f franzGo) groups() ([]string, error) {
	admin := kadm.NewClient(f.open())
	defer admin.Close()
	groups, err := admin.ListGroups(background)
	return groups.Groups(), err
}

func (f franzGo) members(group string) (results []string, err error) {
	admin := kadm.NewClient(f.open())
	defer admin.Close()
	groups, err := admin.DescribeGroups(background, group)
	for _, member := range groups[group].Members {
		results = append(results, member.ClientID)
	}
	return results, err
}

func (f franzGo) offsets(group, topic string) (results []string, err error) {
	admin := kadm.NewClient(f.open())
	defer admin.Close()
	offsets, err := admin.FetchOffsets(background, group)
	for partition, offset := range offsets[topic] {
		results = append(results, pair(partition, offset.At))
	}
	return results, err
}
