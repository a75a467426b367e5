# The four nodes of compose.yaml, with TLS, and a read-only follower. In this directory:
#
#   docker build -t abad ..
#   docker run --rm -u "$(id -u):$(id -g)" -v "$PWD:/w" abad init --dir /w/cluster --hosts node0,node1,node2,node3 --tls
#   mkdir -m 700 cluster/follower
#   . cluster/operator/env
#   export COMPOSE_FILE=compose.follower.yaml UID_GID="$(id -u):$(id -g)"
#   docker compose up -d
#   docker compose exec follower /abad submit hello
#   docker compose exec follower /abad log --fresh --api http://127.0.0.1:7700
#
# This gives the follower the clients' token. In production, give it a read-only token.
name: abad

include: [compose.yaml]

services:
  follower:
    image: abad
    user: ${UID_GID:-65532:65532}
    command: [follow]
    environment:
      ABAD_HOME: /home
      ABAD_KEY: /operator/cluster.toml
      ABAD_CA: /operator/ca.crt
      ABAD_API: # from the shell
      ABAD_TOKEN:
    volumes: ["./cluster/follower:/home", "./cluster/operator:/operator:ro"]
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
