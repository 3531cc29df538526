// The line protocol in ../README.md for three libraries. The first argument names the library.
package main

import (
	"bufio"
	"context"
	"encoding/hex"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	session = 6 * time.Second
	tick    = 100 * time.Millisecond
)

var (
	brokers, clientID, feature = os.Args[2], os.Args[3], os.Args[4]
	background                 = context.Background()
)

type header struct {
	name  string
	value []byte
}

type record struct {
	partition  int32
	key, value []byte
	headers    []header
}

type library interface {
	produce(topic, compression string, records []record) error
	// consume returns when ctx has ended and the member has left, or when the library gives up.
	consume(ctx context.Context, topic, group string) error
	createTopic(topic string, partitions int) error
	addPartitions(topic string, total int) error
	deleteTopic(topic string) error
	topics() ([]string, error)
	groups() ([]string, error)
	members(group string) ([]string, error)
	offsets(group, topic string) ([]string, error)
}

func bytesOf(text string) []byte {
	if text == "-" {
		return nil
	}
	bytes, _ := hex.DecodeString(text)
	return append([]byte{}, bytes...)
}

func textOf(bytes []byte) string {
	if bytes == nil {
		return "-"
	}
	return hex.EncodeToString(bytes)
}

func number(text string) int {
	value, _ := strconv.Atoi(text)
	return value
}

func pair(name, value any) string {
	return fmt.Sprintf("%v:%v", name, value)
}

func parse(words []string) (records []record) {
	for _, word := range words {
		fields := strings.Split(word, ":")
		each := record{partition: int32(number(fields[0])), key: bytesOf(fields[1]), value: bytesOf(fields[2])}
		for _, text := range strings.Split(fields[3], ",") {
			if name, value, found := strings.Cut(text, "="); found {
				each.headers = append(each.headers, header{name, bytesOf(value)})
			}
		}
		records = append(records, each)
	}
	return records
}

// show prints a record, and tells whether to commit after it.
func show(offset int64, r record) (commits bool) {
	var headers []string
	for _, h := range r.headers {
		headers = append(headers, h.name+"="+textOf(h.value))
		commits = commits || h.name == "commit"
	}
	fmt.Printf("record %d %d:%s:%s:%s\n", offset, r.partition, textOf(r.key), textOf(r.value), strings.Join(headers, ","))
	return commits
}

func tell(kind string, err error) {
	if err != nil {
		fmt.Println(kind, strings.Join(strings.Fields(err.Error()), " "))
	}
}

func main() {
	client := map[string]library{"franz-go": franzGo{}, "kafka-go": kafkaGo{}, "sarama": ibmSarama{}}[os.Args[1]]
	ctx, leave := context.WithCancel(background)
	var member sync.WaitGroup
	input := bufio.NewScanner(os.Stdin)
	input.Buffer(nil, 16<<20)
	for input.Scan() {
		var results []string
		var err error
		switch words := strings.Fields(input.Text()); words[0] {
		case "produce":
			err = client.produce(words[1], words[2], parse(words[3:]))
		case "consume":
			member.Go(func() { tell("stopped", client.consume(ctx, words[1], words[2])) })
		case "begin":
			err = client.(franzGo).begin(words[1], words[2], parse(words[3:]))
		case "end":
			err = client.(franzGo).end(words[1] == "commit")
		case "copy":
			member.Go(func() { tell("stopped", client.(franzGo).copy(ctx, words[1], words[2], words[3], words[4])) })
		case "create-topic":
			err = client.createTopic(words[1], number(words[2]))
		case "add-partitions":
			err = client.addPartitions(words[1], number(words[2]))
		case "delete-topic":
			err = client.deleteTopic(words[1])
		case "topics":
			results, err = client.topics()
		case "groups":
			results, err = client.groups()
		case "members":
			results, err = client.members(words[1])
		case "offsets":
			results, err = client.offsets(words[1], words[2])
		default:
			err = fmt.Errorf("unknown command %s", words[0])
		}
		if tell("failed", err); err == nil {
			fmt.Println("ok", strings.Join(results, " "))
		}
	}
	leave()
	member.Wait()
}
