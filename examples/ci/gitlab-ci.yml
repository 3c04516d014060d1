# .gitlab-ci.yml
.ballotproof:
  image: node:24-bookworm # or your own image, with Node, npm and Git
  cache:
    key: ballotproof-$CI_JOB_NAME_SLUG
    when: always
    paths:
      - store/memory
      - store/nights/*/summary.json
  script:
    # Build your system here, if it needs a build.
    - folder=$(mktemp -d)
    - git clone --depth 1 https://github.com/OWNER/ballotproof.git "$folder"
    - node "$folder/bin/ci-job.mjs"
  artifacts:
    when: always
    expire_in: 2 weeks
    paths:
      - store
    reports:
      junit: store/nights/*/junit.xml

hunt:
  extends: .ballotproof
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  timeout: 20 minutes
  variables:
    BALLOTPROOF_COMMAND: hunt --system my-kv-process.yaml --environment sim --time-limit 5m

night:
  extends: .ballotproof
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  timeout: 45 minutes
  variables:
    BALLOTPROOF_COMMAND: nightly nightly.yaml
