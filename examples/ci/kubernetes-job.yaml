# Four parts of a night side by side, on simulated nodes and processes. The image has your checkout and its packages. Collect the volume, and
# join the parts with "npx --no ballotproof nightly merge night/0 night/1 night/2 night/3".
apiVersion: batch/v1
kind: Job
metadata:
  name: ballotproof-nightly
spec:
  completions: 4
  parallelism: 4
  completionMode: Indexed
  backoffLimitPerIndex: 0 # a red part is not repeated, and does not stop the others
  activeDeadlineSeconds: 2400
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: night
          image: registry.example/your-checkout:latest
          command: ['/bin/sh', '-c']
          args:
            - npx --no ballotproof nightly nightly.yaml --shard "$((JOB_COMPLETION_INDEX + 1))/4" --store "/night/$JOB_COMPLETION_INDEX"
          resources:
            requests:
              cpu: '2'
              memory: 4Gi
          volumeMounts:
            - name: night
              mountPath: /night
      volumes:
        - name: night
          persistentVolumeClaim:
            claimName: night
