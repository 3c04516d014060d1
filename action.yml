# docs/ci.md describes this action, and the scripts bin/ci-*.mjs have its logic.
# Paths come from variables, because in a container an expression such as github.action_path gives a path of the host.
name: Ballotproof
description: Tests a distributed system under faults, writes the job summary, and keeps the results.

inputs:
  command:
    description: The words after "ballotproof", such as "hunt --system my-kv.yaml --environment sim" or "nightly nightly.yaml".
    required: true
  working-directory:
    description: The folder in which the command runs. Its results go to "store" in this folder.
    default: .
  name:
    description: Names the caches and the artifacts of this job. It may have letters, digits, dots, dashes and underscores.
    default: ${{ github.job }}-${{ strategy.job-index }}

outputs:
  status:
    description: The exit status of the command. 0 means passed, 1 a violation, and 2 that nothing was proved.
    value: ${{ steps.job.outputs.status }}
  new-bugs:
    description: The bugs that this nightly run has seen first, or again after their fix. It is a JSON list of objects with "id", "fingerprint" and "sentence".
    value: ${{ steps.job.outputs.new-bugs }}
  open-bugs:
    description: All bugs that are neither fixed nor known, in the same form. A re-run of an old job does not set it.
    value: ${{ steps.job.outputs.open-bugs }}
  fixed-bugs:
    description: The bugs that this nightly run has shown to be fixed, in the same form. It is empty unless the job runs on the default branch.
    value: ${{ steps.job.outputs.fixed-bugs }}

runs:
  using: composite
  steps:
    # The cache refuses a path with ".." or an inner ".". Other paths stay as they are, because a cache is found only under the same path.
    - name: Find the working directory
      id: folder
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        FOLDER: ${{ inputs.working-directory }}
      run: |
        case "$FOLDER/" in ../* | */../* | */./*) FOLDER=$(pwd -P) ;; esac
        case "$FOLDER" in *[[:cntrl:]]*) echo 'The input "working-directory" must be one line.'; exit 254 ;; esac
        echo "path=${FOLDER:-.}" >> "$GITHUB_OUTPUT"

    # A job without a memory of its own, as in a new pull request, begins with that of another job. Each system has its own file there.
    - name: Restore the memory of hunts
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.folder.outputs.path }}/store/memory
        key: ballotproof-memory:${{ inputs.name }}:${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: |
          ballotproof-memory:${{ inputs.name }}:
          ballotproof-memory:

    # The summaries have the ledger of bugs, so a night must never get the nights of another job.
    - name: Restore earlier nights
      id: nights
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.folder.outputs.path }}/store/nights/*/summary.json
        key: ballotproof-nights:${{ inputs.name }}:${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: |
          ballotproof-nights:${{ inputs.name }}:

    # A cache may be dropped at any time, so an artifact has the ledger too. Only this step gets the token.
    - name: Restore the ledger of bugs
      id: ledger
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        BALLOTPROOF_COMMAND: ${{ inputs.command }}
        BALLOTPROOF_JOB_NAME: ${{ inputs.name }}
        BALLOTPROOF_DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}
        BALLOTPROOF_CACHE_KEY: ${{ steps.nights.outputs.cache-matched-key }}
        BALLOTPROOF_TOKEN: ${{ github.token }}
      run: node "$GITHUB_ACTION_PATH/bin/ci-ledger.mjs" restore

    # With "exec", the script gets the signals of a cancelled job. It then has ten seconds, and the later steps have five minutes.
    - name: Run Ballotproof
      id: job
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        BALLOTPROOF_COMMAND: ${{ inputs.command }}
        BALLOTPROOF_JOB_NAME: ${{ inputs.name }}
        # A schedule always runs on the default branch.
        BALLOTPROOF_IS_DEFAULT_BRANCH: ${{ github.event_name == 'schedule' || github.ref == format('refs/heads/{0}', github.event.repository.default_branch) }}
        BALLOTPROOF_IS_OUTDATED: ${{ steps.ledger.outputs.is-outdated }}
      run: exec node "$GITHUB_ACTION_PATH/bin/ci-job.mjs"

    - name: Save the memory of hunts
      if: always() && steps.job.outputs.has-memory == 'true'
      uses: actions/cache/save@v5
      with:
        path: ${{ steps.folder.outputs.path }}/store/memory
        key: ballotproof-memory:${{ inputs.name }}:${{ github.run_id }}-${{ github.run_attempt }}

    - name: Save the nights
      if: always() && steps.job.outputs.has-nights == 'true' && steps.ledger.outputs.saves-cache == 'true'
      uses: actions/cache/save@v5
      with:
        path: ${{ steps.folder.outputs.path }}/store/nights/*/summary.json
        key: ballotproof-nights:${{ inputs.name }}:${{ github.run_id }}-${{ github.run_attempt }}

    - name: Pack the ledger of bugs
      id: next-ledger
      if: always() && steps.job.outputs.has-nights == 'true' && steps.ledger.outputs.saves-artifact == 'true'
      continue-on-error: true
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        BALLOTPROOF_JOB_NAME: ${{ inputs.name }}
      run: node "$GITHUB_ACTION_PATH/bin/ci-ledger.mjs" pack

    # The ledger is small, and stays as long as the repository allows.
    - name: Upload the ledger of bugs
      id: ledger-upload
      if: always() && steps.next-ledger.outputs.file != ''
      continue-on-error: true
      uses: actions/upload-artifact@v7
      with:
        name: ballotproof-ledger-${{ inputs.name }}
        path: ${{ steps.next-ledger.outputs.file }}
        overwrite: true

    # It follows the caches, because a large archive may use up the disk or the time.
    - name: Pack the pages and the runs
      id: pack
      if: always() && steps.job.outputs.has-started == 'true'
      continue-on-error: true
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        BALLOTPROOF_JOB_NAME: ${{ inputs.name }}
        BALLOTPROOF_JOB_STATUS: ${{ job.status }}
      run: node "$GITHUB_ACTION_PATH/bin/ci-archive.mjs"

    - name: Upload the pages and the runs
      id: archive-upload
      if: always() && steps.pack.outputs.archive != ''
      continue-on-error: true
      uses: actions/upload-artifact@v7
      with:
        path: ${{ steps.pack.outputs.archive }}
        archive: false
        retention-days: 14

    - name: Report the uploads
      if: always() && steps.job.outputs.has-started == 'true'
      shell: bash
      env:
        BALLOTPROOF_ARCHIVE: ${{ steps.pack.outputs.archive }}
        BALLOTPROOF_HAS_ARCHIVE_FAILED: ${{ steps.pack.outcome == 'failure' || steps.archive-upload.outcome == 'failure' }}
        BALLOTPROOF_HAS_LEDGER_FAILED: ${{ steps.next-ledger.outcome == 'failure' || steps.ledger-upload.outcome == 'failure' }}
      run: node "$GITHUB_ACTION_PATH/bin/ci-uploads.mjs"
