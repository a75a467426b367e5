# Four nodes on one machine, each in its own container. In this directory:
#
#   docker build -t abad ..
#   docker run --rm -u "$(id -u):$(id -g)" -v "$PWD:/w" abad init --dir /w/cluster --hosts node0,node1,node2,node3
#   UID_GID="$(id -u):$(id -g)" docker compose up -d
#   docker compose exec node0 /abad submit hello
#   docker compose exec node3 /abad log
#
# The APIs can only be reached from inside the containers. To expose one, give it a
# TLS certificate and a token: docs/api.md#remote-access. compose.follower.yaml adds a follower.
name: abad

x-node: &node
  image: abad
  user: ${UID_GID:-65532:65532}
  command: [start, --home, /home]
  environment:
    ABAD_HOME: /home
  restart: unless-stopped
  stop_grace_period: 30s
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  healthcheck:
    test: [CMD, /abad, health]
    interval: 15s
    timeout: 10s
    start_period: 60s

services:
  node0:
    <<: *node
    volumes: ["./cluster/node0:/home"]
  node1:
    <<: *node
    volumes: ["./cluster/node1:/home"]
  node2:
    <<: *node
    volumes: ["./cluster/node2:/home"]
  node3:
    <<: *node
    volumes: ["./cluster/node3:/home"]
