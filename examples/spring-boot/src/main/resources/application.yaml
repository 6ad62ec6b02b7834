spring:
  application.name: shop
  config.import: "concord:"

concord:
  serve: true # for `concord put` and the console, on 127.0.0.1:4000
  cache.ttl: 10m

server.address: 127.0.0.1

management:
  endpoints.web.exposure.include: health, metrics
  endpoint.health.show-details: always
