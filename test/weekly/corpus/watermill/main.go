// A shop on Watermill. Events go into an SQL table in the transaction of the work, and the forwarder sends them to Kafka.
package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"log"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"
	"github.com/ThreeDotsLabs/watermill"
	"github.com/ThreeDotsLabs/watermill-kafka/v3/pkg/kafka"
	wsql "github.com/ThreeDotsLabs/watermill-sql/v4/pkg/sql"
	"github.com/ThreeDotsLabs/watermill/components/forwarder"
	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/message/router/plugin"
	_ "github.com/jackc/pgx/v5/stdlib"
)

const outboxTopic = "outbox"

var logger = watermill.NewStdLogger(false, false)

type order struct {
	ID       string `json:"id"`
	Customer string `json:"customer"`
	Total    int    `json:"total"`
}

type orderPlaced struct {
	Order    order     `json:"order"`
	PlacedAt time.Time `json:"placed_at"`
}

type payment struct {
	Customer string `json:"customer"`
	Amount   int    `json:"amount"`
}

type shop struct{ db *sql.DB }

func main() {
	s := shop{must(sql.Open("pgx", os.Getenv("DATABASE_URL")))}
	brokers := strings.Split(os.Getenv("KAFKA_BROKERS"), ",")
	router := must(message.NewRouter(message.RouterConfig{}, logger))
	router.AddPlugin(plugin.SignalsHandler)

	outbox := must(wsql.NewSubscriber(wsql.BeginnerFromStdSQL(s.db), wsql.SubscriberConfig{
		SchemaAdapter:    wsql.DefaultPostgreSQLSchema{},
		OffsetsAdapter:   wsql.DefaultPostgreSQLOffsetsAdapter{},
		InitializeSchema: true,
		PollInterval:     200 * time.Millisecond,
		ResendInterval:   200 * time.Millisecond,
	}, logger))
	byCustomer := kafka.NewWithPartitioningMarshaler(func(_ string, msg *message.Message) (string, error) {
		return msg.Metadata.Get("customer"), nil
	})
	producer := must(kafka.NewPublisher(kafka.PublisherConfig{Brokers: brokers, Marshaler: byCustomer}, logger))
	must(forwarder.NewForwarder(outbox, producer, logger, forwarder.Config{ForwarderTopic: outboxTopic, Router: router}))

	config := kafka.DefaultSaramaSubscriberConfig()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	consumer := must(kafka.NewSubscriber(kafka.SubscriberConfig{
		Brokers:               brokers,
		Unmarshaler:           kafka.DefaultMarshaler{},
		OverwriteSaramaConfig: config,
		ConsumerGroup:         "shop",
	}, logger))
	router.AddConsumerHandler("credit", "payments", consumer, s.credit)

	go func() {
		// The outbox table exists once the router has subscribed.
		<-router.Running()
		http.HandleFunc("POST /orders", s.place)
		log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
	}()
	if err := router.Run(context.Background()); err != nil {
		log.Fatal(err)
	}
}

func (s shop) place(w http.ResponseWriter, r *http.Request) {
	var o order
	if err := json.NewDecoder(r.Body).Decode(&o); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	err := s.once(func(tx *sql.Tx) error { return publish(tx, "orders-placed", o.Customer, orderPlaced{o, time.Now()}) },
		`INSERT INTO orders VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`, o.ID, o.Customer, o.Total)
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.WriteHeader(http.StatusCreated)
}

func (s shop) credit(msg *message.Message) error {
	var p payment
	if err := json.Unmarshal(msg.Payload, &p); err != nil {
		return err
	}
	return s.once(func(tx *sql.Tx) error {
		_, err := tx.Exec(`
			INSERT INTO accounts VALUES ($1, $2)
			ON CONFLICT (customer) DO UPDATE SET balance = accounts.balance + excluded.balance`, p.Customer, p.Amount)
		if err != nil {
			return err
		}
		return publish(tx, "accounts-credited", p.Customer, p)
	}, `INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING`, msg.UUID)
}

// once does the work in the transaction of the insert, and only if that adds a row.
func (s shop) once(work func(*sql.Tx) error, insert string, args ...any) error {
	tx, err := s.db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	result, err := tx.Exec(insert, args...)
	if err != nil {
		return err
	}
	if added, err := result.RowsAffected(); err != nil || added == 0 {
		return err
	}
	if err := work(tx); err != nil {
		return err
	}
	return tx.Commit()
}

func publish(tx *sql.Tx, topic, customer string, event any) error {
	table, err := wsql.NewPublisher(wsql.TxFromStdSQL(tx), wsql.PublisherConfig{SchemaAdapter: wsql.DefaultPostgreSQLSchema{}}, logger)
	if err != nil {
		return err
	}
	msg := message.NewMessage(watermill.NewUUID(), must(json.Marshal(event)))
	msg.Metadata.Set("customer", customer)
	return forwarder.NewPublisher(table, forwarder.PublisherConfig{ForwarderTopic: outboxTopic}).Publish(topic, msg)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
