# A web service that counts visits and keeps notes in another service. The variable BASE replaces the base image of the Dockerfile.
x-python: &python
  build: { context: ., args: [BASE] }
  init: true
  environment: { BUG: "${BUG:-none}" }

services:
  web:
    <<: *python
    command: python3 /web.py
    ports: ["8000:8000"]
    depends_on: [counter]
    healthcheck:
      test: ["CMD", "python3", "-c", "from urllib.request import urlopen; urlopen('http://localhost:8000/health')"]
  counter:
    <<: *python
    command: python3 /counter.py
    restart: unless-stopped
    volumes: ["notes:/data"]

volumes:
  notes:
