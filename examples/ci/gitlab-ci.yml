# .gitlab-ci.yml, for a runner with a shell and Docker
nightly:
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  parallel: 2
  timeout: 40 minutes
  cache: # earlier nights tell what is new
    key: nights-$CI_NODE_INDEX
    when: always
    paths:
      - store/nights/*/summary.json
      - store/memory
  script:
    - npm ci
    - npx --no ballotproof nightly nightly.yaml --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL"
  artifacts:
    when: always
    expire_in: 2 weeks
    paths:
      - store
    reports:
      junit: store/nights/*/junit.xml
