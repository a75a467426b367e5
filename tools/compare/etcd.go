package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials/insecure"
)

const etcdName = "etcd"

func newEtcd() *system {
	return &system{
		name: etcdName, nodes: 3, start: startEtcd,
		pinned: "etcd", module: "go.etcd.io/etcd/server/v3", program: "go.etcd.io/etcd/server/v3",
		settings: map[string]string{"log-level": "error"},
		timeouts: func(delay time.Duration) map[string]map[string]string {
			beat := func(ms int64) map[string]string {
				return map[string]string{"heartbeat-interval": fmt.Sprint(ms), "election-timeout": fmt.Sprint(5 * ms)}
			}
			if delay == 0 {
				return map[string]map[string]string{short: beat(5)}
			}
			ms := max(delay.Milliseconds()/2, 5) // with an election timeout of one round trip, nobody is elected
			return map[string]map[string]string{short: beat(ms), medium: beat(2 * ms)}
		},
	}
}

// etcd has a connection to each node. It leaves out etcd's client library, which has its own rules for retries.
type etcd []*grpc.ClientConn

func startEtcd(ctx context.Context, s *system, c *cluster) (service, error) {
	var members []string
	for node := range s.nodes {
		members = append(members, fmt.Sprintf("node%d=http://%s", node, c.peer(node)))
	}
	var e etcd
	for node := range s.nodes {
		api, peer := "http://"+c.api(node), "http://"+c.peer(node)
		args := []string{
			"--name", fmt.Sprint("node", node), "--data-dir", c.home(node), "--initial-cluster", strings.Join(members, ","),
			"--listen-client-urls", api, "--advertise-client-urls", api, "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
		}
		for key, value := range s.settings {
			args = append(args, "--"+key+"="+value)
		}
		if err := c.start(s.program, args...); err != nil {
			return nil, err
		}
		redial := grpc.ConnectParams{Backoff: backoff.Config{BaseDelay: poll, Multiplier: 2, MaxDelay: 10 * poll}, MinConnectTimeout: startLimit}
		conn, err := grpc.NewClient("passthrough:///"+c.api(node), grpc.WithNoProxy(),
			grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithConnectParams(redial))
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, func() { _ = conn.Close() })
		e = append(e, conn)
	}
	return e, nil
}

func (e etcd) put(ctx context.Context, node int, v value) error {
	_, err := pb.NewKVClient(e[node]).Put(ctx, &pb.PutRequest{Key: []byte(v.id), Value: []byte(v.text)})
	return err
}

func (e etcd) leads(ctx context.Context, node int) bool {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	status, err := pb.NewMaintenanceClient(e[node]).Status(ctx, &pb.StatusRequest{})
	return err == nil && status.Leader == status.Header.MemberId
}

func (e etcd) handOver(ctx context.Context, leader, successor int) error {
	status, err := pb.NewMaintenanceClient(e[successor]).Status(ctx, &pb.StatusRequest{})
	if err == nil {
		_, err = pb.NewMaintenanceClient(e[leader]).MoveLeader(ctx, &pb.MoveLeaderRequest{TargetID: status.Header.MemberId})
	}
	return err
}
