{{/* The server's settings that follow from values, as a map from key to value. */}}
{{- define "heliograph.settings" -}}
auth.enabled: {{ .Values.auth.enabled }}
auth.admin-token-file: /etc/heliograph/keys/admin.token
secrets.key-file: /etc/heliograph/keys/secrets.key
redaction.key-file: /etc/heliograph/keys/redaction.key
{{- with .Values.externalUrl }}
external-url: {{ quote . }}
{{- end }}
{{- if .Values.tls.secret }}
tls.certificate-file: /etc/heliograph/tls/tls.crt
tls.key-file: /etc/heliograph/tls/tls.key
{{- if .Values.tls.hasAuthority }}
tls.ca-file: /etc/heliograph/tls/ca.crt
{{- end }}
{{- end }}
{{- if .Values.kafka.brokers }}
ingest-log.kafka.brokers: {{ join "," .Values.kafka.brokers | quote }}
ingest-log.kafka.topic: {{ quote .Values.kafka.topic }}
{{- if .Values.kafka.secret }}
ingest-log.kafka.properties-file: /etc/heliograph/kafka/client.properties
{{- end }}
{{- if include "heliograph.isSharded" . }}
cluster.token-file: /etc/heliograph/keys/cluster.token
{{- end }}
{{- else if include "heliograph.isSharded" . }}
{{- fail (printf "shards: %d (expected: 1, or set kafka.brokers)" (int .Values.shards)) }}
{{- else if gt (int .Values.replicas) 1 }}
{{- fail (printf "replicas: %d (expected: 1, or set kafka.brokers so that servers share their data)" (int .Values.replicas)) }}
{{- end }}
{{- if .Values.objectStore.url }}
object-store.url: {{ quote .Values.objectStore.url }}
{{- with .Values.objectStore.endpoint }}
object-store.endpoint: {{ quote . }}
{{- end }}
{{- with .Values.objectStore.region }}
object-store.region: {{ quote . }}
{{- end }}
{{- if .Values.objectStore.secret }}
object-store.access-key-id-file: /etc/heliograph/object-store/access-key-id
object-store.secret-key-file: /etc/heliograph/object-store/secret-key
{{- end }}
{{- end }}
{{- if include "heliograph.restores" . }}
{{- if .Values.kafka.brokers }}
{{- fail "restore.enabled: true (expected: no kafka.brokers; the servers of a cluster restore themselves, see docs/object-store.md)" }}
{{- end }}
{{- if .Values.restore.takeOver }}
object-store.take-over: true
{{- end }}
{{- end }}
{{- end }}

{{/*
Adds the entries of the map .values to the map .flat by their full keys, such as traces.max-size, which
start with .prefix.
*/}}
{{- define "heliograph.flatten" -}}
{{- range $name, $value := .values }}
{{- $key := print $.prefix $name }}
{{- $_ := set $.flat $key $value }}
{{- if kindIs "map" $value }}
{{- include "heliograph.flatten" (dict "flat" $.flat "prefix" (print $key ".") "values" $value) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The file heliograph.yaml has those settings and config, which must not name one of them again. */}}
{{- define "heliograph.config" -}}
{{- $managed := include "heliograph.settings" . | fromYaml }}
{{- $variables := list "data-dir" "otlp-grpc-address" "otlp-http-address" "query-address" "cluster.server-name" "cluster.address" "cluster.shard" }}
{{- $config := dict }}
{{- $nested := dict }}
{{- range $key, $value := .Values.config }}
{{- if kindIs "map" $value }}
{{- include "heliograph.flatten" (dict "flat" $nested "prefix" (print $key ".") "values" $value) }}
{{- end }}
{{- end }}
{{- range $key, $value := .Values.config }}
{{- if kindIs "invalid" $value }}
{{- else if not (hasKey $nested $key) }}
{{- $_ := set $config $key $value }}
{{- else }}
{{- fail (printf "config: %s is defined twice (expected: either its full key or nested keys)" $key) }}
{{- end }}
{{- end }}
{{- range $key := keys $config $nested }}
{{- if or (hasKey $managed $key) (has $key $variables) }}
{{- fail (printf "config: %s (expected: a setting that the chart does not manage)" $key) }}
{{- end }}
{{- end }}
{{- if include "heliograph.restores" . }}
{{- $isReadOnly := get $nested "object-store.read-only" | default (get $config "object-store.read-only") | toString | eq "true" }}
{{- if eq $isReadOnly (.Values.restore.takeOver | default false) }}
{{- fail "restore.enabled: true (expected: either restore.takeOver=true to replace the original server, or object-store.read-only: true in config to run beside it)" }}
{{- end }}
{{- end }}
{{- range $key, $value := $managed }}
{{- $_ := set $config $key $value }}
{{- end }}
{{- toYaml $config }}
{{- end }}
