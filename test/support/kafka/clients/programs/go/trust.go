package main

import (
	"crypto/tls"
	"crypto/x509"
	"os"
)

const credential = "inbox_sim"

func trustingConfig() *tls.Config {
	pem, err := os.ReadFile(os.Getenv("TLS_CA"))
	if err != nil {
		panic(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)
	return &tls.Config{RootCAs: roots}
}
