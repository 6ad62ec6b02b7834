# Prometheus for a Concord cluster. Fill in the members' addresses.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: concord
    static_configs:
      - targets: ["10.0.0.1:9568", "10.0.0.2:9568", "10.0.0.3:9568"]
        labels: {cluster: concord} # a different name for each cluster
