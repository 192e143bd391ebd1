# Prometheus configuration for Lockstep. Enter your own addresses; all nodes of a cluster need the same `cluster` label.
# `lockstep cluster init` writes this file with the addresses of a new cluster.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files:
  - alerts.yml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]
scrape_configs:
  - job_name: lockstep            # exchanges and nodes
    static_configs:
      - targets: ["127.0.0.1:8080"]
        labels: {cluster: A}
  # - job_name: lockstep-standby  # standbys, with the label of the cluster that they follow
  #   static_configs:
  #     - targets: ["10.1.0.1:8080"]
  #       labels: {cluster: A}
  - job_name: lockstep-services   # Auth services, Coordinators and edges
    static_configs:
      - targets: []
  - job_name: machines            # prometheus-node-exporter on each machine: disks, memory, CPUs
    static_configs:
      - targets: ["127.0.0.1:9100"]
