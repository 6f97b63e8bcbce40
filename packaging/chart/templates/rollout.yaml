{{- /*
Two hooks, each with its own service account (docs/adr/0055):

- prepare runs before the manifests are applied, and lets existing StatefulSets change to OnDelete.
- rollout runs after them, and deletes the outdated pods one at a time.

The checksum makes a tool that knows no hooks fail on a finished Job, so it does not silently keep the old pods.
*/}}
{{- if include "heliograph.hasRollout" . }}
{{- $sets := list }}
{{- range $shard := untilStep 1 (int (include "heliograph.shardCount" .)) 1 }}
{{- $sets = append $sets (include "heliograph.shardName" (list $ $shard)) }}
{{- end }}
{{- $sets = append $sets (include "heliograph.name" .) }}
{{- $pods := list }}
{{- range $set := $sets }}
{{- range until (int $.Values.replicas) }}
{{- $pods = append $pods (printf "%s-%d" $set .) }}
{{- end }}
{{- end }}
{{- $args := concat (list "--port=4319" (printf "--timeout-seconds=%d" (int .Values.startTimeoutSeconds))) $sets }}
{{- $common := dict
  "root" .
  "spec" (dict "backoffLimit" 0)
  "annotations" (dict "checksum/servers" (include (print .Template.BasePath "/statefulset.yaml") . | sha256sum))
  "class" "RolloutJob" }}
{{- include "heliograph.hook" (merge (dict
  "job" "prepare"
  "events" "pre-upgrade,pre-rollback"
  "isEarly" true
  "rules" (list
    (dict "apiGroups" (list "apps") "resources" (list "statefulsets") "verbs" (list "patch") "resourceNames" $sets))
  "args" (prepend $args "--prepare")) $common) }}
{{- include "heliograph.hook" (merge (dict
  "job" "rollout"
  "events" "post-upgrade,post-rollback"
  "isEarly" false
  "rules" (list
    (dict "apiGroups" (list "apps") "resources" (list "statefulsets") "verbs" (list "get") "resourceNames" $sets)
    (dict "apiGroups" (list "apps") "resources" (list "controllerrevisions") "verbs" (list "get"))
    (dict "apiGroups" (list "") "resources" (list "pods") "verbs" (list "get" "delete") "resourceNames" $pods))
  "args" $args) $common) }}
{{- end }}
