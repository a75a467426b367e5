package server

import (
	"net/http"
	"time"

	"github.com/rs/cors"

	"abad/api"
)

// preflightAge is how long a browser may cache what a page can do. No browser does it for longer.
const preflightAge = 2 * time.Hour

// withCORS lets pages from these origins read answers (Fetch standard, section 3.2). Without origins
// it sends no such header.
func withCORS(origins []string, next http.Handler) http.Handler {
	if len(origins) == 0 {
		return next
	}
	return cors.New(cors.Options{
		AllowedOrigins: origins,
		AllowedMethods: []string{http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodDelete},
		AllowedHeaders: []string{"Authorization", "Content-Type", "Last-Event-ID", api.IDHeader, api.RequestIDHeader},
		ExposedHeaders: []string{"Retry-After", api.IDHeader, api.RequestIDHeader},
		MaxAge:         int(preflightAge.Seconds()),
	}).Handler(next)
}
