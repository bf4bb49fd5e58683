// Writes and reads with go-redis. Applications.java explains the arguments.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"strings"

	"github.com/redis/go-redis/v9"
)

func main() {
	ctx := context.Background()
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(must(os.ReadFile(os.Args[1])))
	for _, way := range os.Args[2:] {
		parts := strings.Split(way, ":")
		client := connect(trusted, parts[0], parts[1], parts[2])
		for i := range 10 {
			value := fmt.Sprintf("%s:%d", way, i)
			must(client.Set(ctx, "go-redis:"+value, value, 0).Result())
			fmt.Println(must(client.Get(ctx, "go-redis:"+value).Result()))
		}
		client.Close()
	}
}

func connect(trusted *x509.CertPool, mode, port, user string) redis.UniversalClient {
	if mode == "uri" {
		options := must(redis.ParseURL(binding("uri")))
		options.TLSConfig.RootCAs = trusted
		return redis.NewClient(options)
	}
	return redis.NewUniversalClient(&redis.UniversalOptions{
		Addrs:         []string{binding("host") + ":" + port},
		IsClusterMode: mode == "cluster",
		Username:      user,
		Password:      binding("password"),
		TLSConfig:     &tls.Config{RootCAs: trusted},
	})
}

func binding(key string) string {
	return string(must(os.ReadFile("/binding/" + key)))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
