services:
  one:
    environment: { PEERS: 'second:8000,three:8000' }
  two:
    environment: { PEERS: 'shop-one-1.shop_store:8000,three:8000' }
  three:
    environment: { PEERS: 'shop-one-1.shop_store:8000,second:8000' }
