// https://github.com/glazkovalex/Rebus.Kafka/issues/6
// The consumer confirms a record as soon as it has received it. If the work is then cut short, the record does not
// come again.
package main

import (
	"context"
	"log"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

type payment struct {
	Invoice string
	Amount  int
}

func book(ctx context.Context, tx pgx.Tx, p payment) error {
	_, err := tx.Exec(ctx, `INSERT INTO invoices VALUES ($1, $2)
		ON CONFLICT (id) DO UPDATE SET paid = invoices.paid + excluded.paid`, p.Invoice, p.Amount)
	return err
}

func main() {
	lib.Connect()
	client := lib.Consumer("invoicing", "payments")
	confirm := func(record *kgo.Record) {
		client.MarkCommitRecords(record)
		if err := client.CommitMarkedOffsets(context.Background()); err != nil {
			log.Print(err)
		}
	}
	lib.Each(client, func(record *kgo.Record) {
		if !lib.Fixed {
			confirm(record)
		}
		lib.Retry(func() error { return lib.Once("invoicing", record, book) })
		if lib.Fixed {
			confirm(record)
		}
	})
}
