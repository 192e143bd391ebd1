# Three nodes and an Auth service on one machine: docker compose up (README.md)
name: lockstep

x-node: &node
  image: lockstep
  command: node --config /etc/lockstep/node.toml
  depends_on: {secret: {condition: service_completed_successfully}}
  restart: unless-stopped # with on-failure, Docker does not start a container after a reboot
  stop_grace_period: 30s # the leader hands over before it exits
  shm_size: 256m
  ulimits: {nice: 40, nofile: 131072} # a node raises the priority of its consensus threads

services:
  # Creates the feed secret that the Auth service and all nodes share.
  secret:
    image: lockstep
    entrypoint: [sh, -c, "[ -e feed.secret ] || lockstep auth feed-secret feed.secret"]
    volumes: ["secret:/var/lib/lockstep"]

  lockstep-auth:
    image: lockstep
    command: auth --data /var/lib/lockstep/auth serve --listen :8070 --feed-secret /run/lockstep/feed.secret --changes-per-hour 1000 --disk-reserve-mib 1024 --require-signed-routes --separate-duties --internal-addresses 127.0.0.1
    environment: # users and keys live in the nodes' log
      LOCKSTEP_AUTH_HOME: "${LOCKSTEP_AUTH_HOME-lockstep-0.lockstep:8080,lockstep-1.lockstep:8080,lockstep-2.lockstep:8080}"
      LOCKSTEP_AUTH_HOME_SECRET: /run/lockstep/feed.secret
    depends_on: {secret: {condition: service_completed_successfully}}
    restart: unless-stopped
    volumes: ["auth:/var/lib/lockstep", "secret:/run/lockstep:ro"]

  lockstep-0:
    <<: *node
    hostname: lockstep-0
    networks: {default: {aliases: [lockstep-0.lockstep]}}
    volumes: ["node0:/var/lib/lockstep", "secret:/run/lockstep:ro", "./node.toml:/etc/lockstep/node.toml:ro"]

  lockstep-1:
    <<: *node
    hostname: lockstep-1
    networks: {default: {aliases: [lockstep-1.lockstep]}}
    volumes: ["node1:/var/lib/lockstep", "secret:/run/lockstep:ro", "./node.toml:/etc/lockstep/node.toml:ro"]

  lockstep-2:
    <<: *node
    hostname: lockstep-2
    networks: {default: {aliases: [lockstep-2.lockstep]}}
    volumes: ["node2:/var/lib/lockstep", "secret:/run/lockstep:ro", "./node.toml:/etc/lockstep/node.toml:ro"]

  # A single address for external clients: http://127.0.0.1:8080 forwards to the leader.
  proxy:
    image: haproxy:2.6
    restart: unless-stopped
    ports: ["127.0.0.1:8080:8000", "127.0.0.1:9001:9000"]
    volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]

volumes: {secret: {}, auth: {}, node0: {}, node1: {}, node2: {}}
