// Calls the Conn API of kafka-go 0.4.47, which sends most requests in a fixed version, and prints the results.
// Usage: conn BROKER TOPIC GROUP
package main

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/segmentio/kafka-go"
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func main() {
	broker, topic, group := os.Args[1], os.Args[2], os.Args[3]
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()

	admin := must(kafka.Dial("tcp", broker))
	must(admin.ApiVersions())
	must(admin.Controller())
	fmt.Println("brokers", len(must(admin.Brokers())))
	config := kafka.TopicConfig{Topic: topic, NumPartitions: 2, ReplicationFactor: 1}
	config.ConfigEntries = []kafka.ConfigEntry{{ConfigName: "retention.ms", ConfigValue: "3600000"}}
	check(admin.CreateTopics(config))
	// The library ignores TOPIC_ALREADY_EXISTS.
	check(admin.CreateTopics(config))
	fmt.Println("partitions", len(must(admin.ReadPartitions(topic))))

	leader := must(kafka.DialLeader(ctx, "tcp", broker, topic, 0))
	check(leader.SetDeadline(time.Now().Add(time.Minute)))
	must(leader.WriteMessages(kafka.Message{Value: []byte("plain")}))
	must(leader.WriteCompressedMessages(kafka.Gzip.Codec(), kafka.Message{Value: []byte("gzip")}))
	fmt.Println("offsets", must(leader.ReadFirstOffset()), must(leader.ReadLastOffset()))
	fmt.Println("by time", must(leader.ReadOffset(time.Unix(1, 0))))
	must(leader.Seek(1, kafka.SeekAbsolute))
	fmt.Println("read", string(must(leader.ReadMessage(1000)).Value))

	// A Reader sends the group requests through a Conn. The second one resumes at the first one's commit.
	for range 2 {
		reader := kafka.NewReader(kafka.ReaderConfig{
			Brokers: []string{broker}, Topic: topic, GroupID: group,
			MaxWait: 200 * time.Millisecond, HeartbeatInterval: 50 * time.Millisecond,
		})
		fmt.Println("consumed", string(must(reader.ReadMessage(ctx)).Value))
		check(reader.Close())
	}

	check(admin.DeleteTopics(topic))
	fmt.Println("deleted", admin.DeleteTopics(topic) == kafka.UnknownTopicOrPartition)
}
