// A tailnet for tests: Tailscale's own test control server and a DERP server, at one address. Upstream's command for it listens
// only on 127.0.0.1, and offers neither of the two settings of the admin console that are needed here.
package main

import (
	"flag"
	"log"
	"net/http"
	"slices"
	"testing"
	"time"

	"tailscale.com/tailcfg"
	"tailscale.com/tstest/integration"
	"tailscale.com/tstest/integration/testcontrol"
	"tailscale.com/types/dnstype"
	"tailscale.com/types/logger"
)

// outsideTest lets a helper for tests run for as long as the process does.
type outsideTest struct{ testing.TB }

func (outsideTest) Helper()                         {}
func (outsideTest) Cleanup(func())                  {}
func (outsideTest) Fatal(args ...any)               { log.Fatal(args...) }
func (outsideTest) Fatalf(text string, args ...any) { log.Fatalf(text, args...) }
func (outsideTest) Logf(text string, args ...any)   { log.Printf(text, args...) }

// approveRoutes does what an administrator does for each subnet router.
func approveRoutes(control *testcontrol.Server) {
	var approved []tailcfg.NodeID
	for range time.Tick(time.Second) {
		for _, node := range control.AllNodes() {
			if node.Hostinfo.Valid() && node.Hostinfo.RoutableIPs().Len() > 0 && !slices.Contains(approved, node.ID) {
				control.SetSubnetRoutes(node.Key, node.Hostinfo.RoutableIPs().AsSlice())
				approved = append(approved, node.ID)
			}
		}
	}
}

func main() {
	address := flag.String("address", "", "IPv4 address to listen on, at port 9911")
	domain := flag.String("domain", "", "domain for split DNS")
	nameserver := flag.String("nameserver", "", "address of its DNS server")
	flag.Parse()

	control := &testcontrol.Server{
		DERPMap:         integration.RunDERPAndSTUN(outsideTest{}, logger.Discard, *address),
		ExplicitBaseURL: "http://" + *address + ":9911",
		AllOnline:       true,
		MagicDNSDomain:  "tailnet.test",
		DNSConfig: &tailcfg.DNSConfig{
			Proxied: true,
			Domains: []string{"tailnet.test"},
			Routes:  map[string][]*dnstype.Resolver{*domain: {{Addr: *nameserver}}},
		},
	}
	go approveRoutes(control)
	log.Fatal(http.ListenAndServe(*address+":9911", control))
}
