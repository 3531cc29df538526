// https://github.com/Particular/NServiceBus.NHibernate/pull/135
// Two subscribers to one event keep their handled ids in the same table, without their own name in the key. The
// slower one takes the event for a duplicate.
package main

import (
	"context"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

type purchase struct {
	Customer string
	Total    int
}

func bill(ctx context.Context, tx pgx.Tx, p purchase) error {
	_, err := tx.Exec(ctx, `INSERT INTO balances VALUES ($1, $2)
		ON CONFLICT (customer) DO UPDATE SET due = balances.due + excluded.due`, p.Customer, p.Total)
	return err
}

func reward(ctx context.Context, tx pgx.Tx, p purchase) error {
	_, err := tx.Exec(ctx, `INSERT INTO loyalty VALUES ($1, $2)
		ON CONFLICT (customer) DO UPDATE SET points = loyalty.points + excluded.points`, p.Customer, p.Total/10)
	return err
}

func subscribe(group string, handle lib.Handler[purchase]) {
	subscriber := ""
	if lib.Fixed {
		subscriber = group
	}
	client := lib.Consumer(group, "purchases")
	lib.Each(client, func(record *kgo.Record) {
		lib.Retry(func() error { return lib.Once(subscriber, record, handle) })
		client.MarkCommitRecords(record)
	})
}

func main() {
	lib.Connect()
	go subscribe("billing", bill)
	subscribe("loyalty", reward)
}
