// https://github.com/getlago/lago/pull/499
// When a passing database error makes the work fail, the consumer logs it and still commits the record.
package main

import (
	"context"
	"log"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

type usage struct {
	Customer string
	Units    int
}

func meter(ctx context.Context, tx pgx.Tx, u usage) error {
	_, err := tx.Exec(ctx, `INSERT INTO meters VALUES ($1, $2)
		ON CONFLICT (customer) DO UPDATE SET units = meters.units + excluded.units`, u.Customer, u.Units)
	return err
}

func main() {
	lib.Connect()
	client := lib.Consumer("metering", "usage")
	lib.Each(client, func(record *kgo.Record) {
		work := func() error { return lib.Once("metering", record, meter) }
		if lib.Fixed {
			lib.Retry(work)
		} else if err := work(); err != nil {
			log.Print(err)
		}
		client.MarkCommitRecords(record)
	})
}
