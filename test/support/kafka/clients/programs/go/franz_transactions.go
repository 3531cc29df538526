package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

// The producer of `begin` and `end`.
var transactional *kgo.Client

func (f franzGo) begin(id, topic string, records []record) error {
	if transactional == nil {
		transactional = f.open(kgo.TransactionalID(id), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	}
	if err := transactional.BeginTransaction(); err != nil {
		return err
	}
	return transactional.ProduceSync(background, messagesOf(topic, records)...).FirstErr()
}

func (franzGo) end(commits bool) error {
	return transactional.EndTransaction(background, kgo.TransactionEndTry(commits))
}

func (f franzGo) copy(ctx context.Context, id, from, to, group string) error {
	own := append(memberOptions(from, group), kgo.TransactionalID(id), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	copier, err := kgo.NewGroupTransactSession(f.options(own...)...)
	if err != nil {
		return err
	}
	defer copier.Close()
	hasAborted := false
	for ctx.Err() == nil {
		for _, message := range copier.PollRecords(ctx, 1).Records() {
			if err := copier.Begin(); err != nil {
				return err
			}
			copied := &kgo.Record{Topic: to, Key: message.Key, Value: message.Value, Headers: message.Headers}
			if err := copier.ProduceSync(ctx, copied).FirstErr(); err != nil {
				return err
			}
			aborts := len(message.Headers) > 0 && !hasAborted
			hasAborted = hasAborted || aborts
			if _, err := copier.End(background, kgo.TransactionEndTry(!aborts)); err != nil {
				return err
			}
		}
	}
	return nil
}

func tellMoved(kind string) func(context.Context, *kgo.Client, map[string][]int32) {
	return func(_ context.Context, _ *kgo.Client, moved map[string][]int32) {
		for _, numbers := range moved {
			if len(numbers) > 0 {
				sorted := strings.Trim(fmt.Sprint(slices.Sorted(slices.Values(numbers))), "[]")
				fmt.Println(kind, strings.ReplaceAll(sorted, " ", ","))
			}
		}
	}
}
