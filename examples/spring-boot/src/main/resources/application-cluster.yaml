# The profile "cluster": the same settings for every instance. Give the secret as CONCORD_CLUSTER_SECRET.
concord.cluster:
  autopilot: true
  discovery: dns
  dns-name: shop-headless
  bootstrap-expect: 3
  leave-on-stop: true
