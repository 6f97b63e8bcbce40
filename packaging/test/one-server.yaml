# Values for the server that runc.sh runs. It is short-lived, and may share its processors with other tests.
objectStore: { url: /mnt/archive }
extraVolumes:
  - { name: archive, nfs: { server: files.example, path: /archive } }
extraVolumeMounts:
  - { name: archive, mountPath: /mnt/archive }
javaOptions: -XX:TieredStopAtLevel=1
config:
  warm-up: false
  query: { strong-read-timeout: 100s, timeout: 100s }
  traces: { max-size: 5GiB }
