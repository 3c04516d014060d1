compose: shop/compose.yaml
profiles: [cluster]
needs: majority
ready: GET /health
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
  cas: PUT /kv/{key}?from={from} {to}
fail: [503]
