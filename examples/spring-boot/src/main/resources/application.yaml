concord:
  cache.ttl: 10m

server.address: 127.0.0.1

management:
  endpoints.web.exposure.include: health, metrics
  endpoint.health.show-details: always
