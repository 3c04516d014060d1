services:
  hub:
    build: &build { context: ., args: [BASE] }
    command: python3 -S news.py hub 7000 7001
    expose: [7000]
  api:
    build: *build
    command: python3 -S news.py api 8000 hub:7000 hub:7001 ${NEWS_BUG}
    expose: [8000]
    depends_on: [hub]
