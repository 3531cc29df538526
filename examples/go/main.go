// Reads one record per line from standard input and prints one outcome for each.
package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"

	_ "github.com/lib/pq"
)

func main() {
	// The pool replaces a lost connection automatically.
	db, err := sql.Open("postgres", os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	defer db.Close()

	for input := json.NewDecoder(os.Stdin); input.More(); {
		var record struct{ Value json.RawMessage }
		if err := input.Decode(&record); err != nil {
			log.Fatal(err)
		}
		if outcome, err := handle(db, record.Value); err != nil {
			fmt.Printf("%s: %v\n", outcome, err)
		} else {
			fmt.Println(outcome)
		}
	}
}

func handle(db *sql.DB, value []byte) (Outcome, error) {
	var e Event
	if err := json.Unmarshal(value, &e); err != nil {
		return OutcomeUnknown, err
	}
	if e.EventID == "" || e.TicketID == "" || e.FromStatus == "" || e.ToStatus == "" || e.ChangedAt.IsZero() {
		return OutcomeUnknown, errors.New("the value is not a ticket event")
	}
	return ProcessHistoryOnce(context.Background(), &sqlRepository{db: db}, e)
}
