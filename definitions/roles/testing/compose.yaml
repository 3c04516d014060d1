services:
  db:
    build: &build { context: ., args: [BASE] }
    command: python3 -S stack.py db 7000 /data
    volumes: ["data:/data"]
  api:
    build: *build
    command: python3 -S stack.py api 8000 db:7000
    expose: [8000]
    depends_on: [db]
    deploy: { replicas: 2 }
  worker:
    build: *build
    command: python3 -S stack.py worker api:8000
    depends_on: [api]
    restart: on-failure
volumes:
  data:
