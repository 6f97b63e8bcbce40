{{- /*
Keys are generated once. Helm reads the existing ones from the cluster, and renders them again. helm template and
Argo CD have no access to the cluster, so keys in their manifests would replace the existing ones at each rendering.
They get a Job instead, which generates only those that the cluster lacks.

With access to the cluster, a list is never an empty map, even if it has no items.
*/}}
{{- if not .Values.keysSecret }}
{{- $name := include "heliograph.keysSecret" . }}
{{- $keys := list "admin.token" "secrets.key" "redaction.key" "cluster.token" }}
{{- if lookup "v1" "Secret" .Release.Namespace "" }}
{{- $kept := dig "data" (dict) (lookup "v1" "Secret" .Release.Namespace $name) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "heliograph.labels" . | nindent 4 }}
  annotations:
    # The volumes outlive the release, and their secrets can't be read without the key.
    helm.sh/resource-policy: keep
data:
  {{- range $keys }}
  {{ . }}: {{ get $kept . | default (randBytes 32 | sha256sum | b64enc) | quote }}
  {{- end }}
{{- else }}
{{- /* A Role cannot restrict create to a name. The finished Job expires, because kubectl apply cannot change it. */}}
{{- include "heliograph.hook" (dict
  "root" .
  "job" "keys"
  "events" "pre-install,pre-upgrade"
  "isEarly" true
  "rules" (list
    (dict "apiGroups" (list "") "resources" (list "secrets") "verbs" (list "create"))
    (dict "apiGroups" (list "") "resources" (list "secrets") "verbs" (list "get" "patch") "resourceNames" (list $name)))
  "spec" (dict "ttlSecondsAfterFinished" 300)
  "class" "KeysJob"
  "args" (prepend $keys (print "--secret=" $name))) }}
{{- end }}
{{- end }}
