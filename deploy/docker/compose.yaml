# Instances of Concord that come and go: the cluster manages its own members.
#   export CONCORD_CLUSTER_SECRET=$(openssl rand -hex 32)    # keep it: every later command needs it
#   docker compose -f deploy/docker/compose.yaml up --detach --scale concord=5
# Other services connect to http://concord:4000.
services:
  concord:
    image: concord:0.2.0
    deploy:
      replicas: 3
    environment:
      CONCORD_CLUSTER_AUTOPILOT: "true"
      CONCORD_CLUSTER_DISCOVERY: dns
      # The name of a service resolves to all its containers.
      CONCORD_CLUSTER_DNS_NAME: concord
      CONCORD_CLUSTER_BOOTSTRAP_EXPECT: "3"
      CONCORD_CLUSTER_LEAVE_ON_STOP: "true"
      CONCORD_CLUSTER_SECRET: ${CONCORD_CLUSTER_SECRET:?set it to 16 or more random characters}
    # Each container gets a free port of the host's loopback address.
    ports: ["127.0.0.1::4000"]
    # Leaving the cluster may take 20 s, and the default is 10 s.
    stop_grace_period: 30s
    restart: on-failure
    mem_limit: 1g
