// Runs the clusters of etcd's tests as processes, through the script in ETCD_EXAMINED (server.sh).
// build.sh adds this file to etcd's package.
package integration

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/pkg/transport"
	"go.etcd.io/etcd/pkg/types"
)

var examinedCommand = os.Getenv("ETCD_EXAMINED")

func examined() bool { return examinedCommand != "" }

type examinedMember struct {
	dir     string
	index   int
	address string
	socket  net.Listener
}

var examinedMembers = map[*member]*examinedMember{}

func examine(t testing.TB, cfg *ClusterConfig, words ...string) string {
	cmd := exec.Command(examinedCommand, words...)
	cmd.Env = os.Environ()
	if cfg != nil && cfg.ClientTLS != nil {
		tls := cfg.ClientTLS
		cmd.Env = append(cmd.Env, "SERVER_CERT="+tls.CertFile, "SERVER_KEY="+tls.KeyFile)
	}
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s %v: %v", examinedCommand, words, err)
	}
	return string(out)
}

// Translates a test's configuration into server flags.
func examinedFlags(cfg *ClusterConfig) []string {
	flags := []string{}
	add := func(name string, value int64) {
		if value != 0 {
			flags = append(flags, fmt.Sprintf("--%s=%d", name, value))
		}
	}
	add("quota-backend-bytes", cfg.QuotaBackendBytes)
	add("max-txn-ops", int64(cfg.MaxTxnOps))
	add("max-request-bytes", int64(cfg.MaxRequestBytes))
	add("snapshot-count", int64(cfg.SnapshotCount))
	add("auth-token-ttl", int64(cfg.AuthTokenTTL))
	if cfg.WatchProgressNotifyInterval != 0 {
		flags = append(flags, "--experimental-watch-progress-notify-interval="+cfg.WatchProgressNotifyInterval.String())
	}
	if cfg.AuthToken != "" {
		flags = append(flags, "--auth-token="+cfg.AuthToken)
	}
	return flags
}

func newExaminedClusterV3(t testing.TB, cfg *ClusterConfig) *ClusterV3 {
	dir, err := os.MkdirTemp("", "examined")
	if err != nil {
		t.Fatal(err)
	}
	clus := &ClusterV3{cluster: &cluster{cfg: cfg}}
	words := append([]string{"start", dir + "/cluster", strconv.Itoa(cfg.Size)}, examinedFlags(cfg)...)
	for i, address := range strings.Fields(examine(t, cfg, words...)) {
		m := &member{
			ClientTLSInfo:            cfg.ClientTLS,
			clientMaxCallSendMsgSize: cfg.ClientMaxCallSendMsgSize,
			clientMaxCallRecvMsgSize: cfg.ClientMaxCallRecvMsgSize,
		}
		m.ElectionTicks = int(500 * time.Millisecond / tickDuration) // the timeout in server.sh
		m.Name = fmt.Sprintf("%d%05d%05d", i, os.Getpid(), len(examinedMembers))
		m.ClientURLs = types.MustNewURLs([]string{schemeOf(cfg) + "://" + address})
		examinedMembers[m] = &examinedMember{dir: dir + "/cluster", index: i, address: address}
		m.listenExamined(t)
		clus.Members = append(clus.Members, m)
		if !cfg.SkipCreatingClient {
			client, err := NewClientV3(m)
			if err != nil {
				t.Fatalf("cannot create client: %v", err)
			}
			clus.clients = append(clus.clients, client)
		}
	}
	return clus
}

func schemeOf(cfg *ClusterConfig) string {
	if cfg.ClientTLS != nil {
		return "https"
	}
	return "http"
}

// Puts the package's bridge, which tests use to cut connections, in front of the process.
func (m *member) listenExamined(t testing.TB) {
	host := "localhost:"
	if m.useIP {
		host = "127.0.0.1:"
	}
	it := examinedMembers[m]
	inner := host + m.Name
	l, err := transport.NewUnixListener(inner)
	if err != nil {
		t.Fatal(err)
	}
	it.socket = l
	go func() {
		for {
			in, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				out, err := net.Dial("tcp", it.address)
				if err != nil {
					in.Close()
					return
				}
				go func() { io.Copy(out, in); out.Close(); in.Close() }()
				io.Copy(in, out)
				in.Close()
				out.Close()
			}()
		}
	}()
	if m.grpcBridge, err = newBridge(inner); err != nil {
		t.Fatal(err)
	}
	m.grpcAddr = schemeFromTLSInfo(m.ClientTLSInfo) + "://" + m.grpcBridge.inaddr
}

func (m *member) closeExamined() {
	if m.grpcBridge != nil {
		examinedMembers[m].socket.Close()
		m.grpcBridge.Close()
		m.grpcBridge = nil
	}
}

func (m *member) stopExamined(t testing.TB) {
	it := examinedMembers[m]
	m.closeExamined()
	examine(t, nil, "stop", it.dir, strconv.Itoa(it.index))
}

func (m *member) restartExamined(t testing.TB) {
	it := examinedMembers[m]
	examine(t, &ClusterConfig{ClientTLS: m.ClientTLSInfo}, "start-one", it.dir, strconv.Itoa(it.index))
	m.listenExamined(t)
}

func (c *cluster) terminateExamined(t testing.TB) {
	for _, m := range c.Members {
		m.closeExamined()
	}
	if len(c.Members) > 0 {
		dir := examinedMembers[c.Members[0]].dir
		examine(t, nil, "kill", dir)
	}
}

func (m *member) statusExamined() (*clientv3.StatusResponse, error) {
	client, err := NewClientV3(m)
	if err != nil {
		return nil, err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	return client.Status(ctx, m.grpcAddr)
}

func (m *member) idExamined() types.ID {
	status, err := m.statusExamined()
	if err != nil {
		return 0
	}
	return types.ID(status.Header.MemberId)
}

func (m *member) awaitExamined(t testing.TB) {
	for i := 0; i < 200; i++ {
		if status, err := m.statusExamined(); err == nil && status.Leader != 0 {
			return
		}
		time.Sleep(50 * time.Millisecond)
	}
	t.Fatal("no leader")
}

func leaderExamined(t testing.TB, members []*member) int {
	for try := 0; try < 200; try++ {
		for i, m := range members {
			if status, err := m.statusExamined(); err == nil && status.Leader == status.Header.MemberId {
				return i
			}
		}
		time.Sleep(50 * time.Millisecond)
	}
	t.Fatal("no leader")
	return -1
}
