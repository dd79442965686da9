// Package ext has the types by which other editions of Traefik add fields to its configuration.
package ext

type HTTP struct{}

type Router struct{}
