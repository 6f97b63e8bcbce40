{{- /*
Two hooks, each with its own service account (docs/adr/0055):

- prepare runs before the manifests are applied, and lets existing StatefulSets change to OnDelete.
- rollout runs after them, and deletes the outdated pods one at a time.

Their names are fixed, so the Job of a later upgrade replaces one that is still running.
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
{{- $tag := dig "imageTag" "" (.Values.rollout | default dict) }}
{{- range $job := list "prepare" "rollout" }}
{{- with $ }}
{{- $isPreparation := eq $job "prepare" }}
{{- $name := printf "%s-%s" (include "heliograph.name" .) $job }}
{{- /* Argo CD's PostSync would wait for healthy pods, and so never repair a broken one. */}}
{{- $hook := dict
  "helm.sh/hook" (ternary "pre-upgrade,pre-rollback" "post-upgrade,post-rollback" $isPreparation)
  "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded"
  "argocd.argoproj.io/hook" (ternary "PreSync" "Sync" $isPreparation)
  "argocd.argoproj.io/hook-delete-policy" "BeforeHookCreation,HookSucceeded" }}
{{- $metadata := dict "name" $name "labels" (include "heliograph.labels" . | fromYaml) }}
{{- $access := deepCopy $metadata }}
{{- if $isPreparation }}
{{- $_ := set $access "annotations" (merge (dict "helm.sh/hook-weight" "-1") $hook) }}
{{- end }}
{{- $_ := set $metadata "annotations" (merge (dict "helm.sh/hook-output-log-policy" "hook-failed") $hook) }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- toYaml $access | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- toYaml $access | nindent 2 }}
rules:
  {{- if $isPreparation }}
  - { apiGroups: [apps], resources: [statefulsets], verbs: [patch], resourceNames: {{ toJson $sets }} }
  {{- else }}
  - { apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ toJson $sets }} }
  - { apiGroups: [apps], resources: [controllerrevisions], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [get, delete], resourceNames: {{ toJson $pods }} }
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- toYaml $access | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }} }
---
apiVersion: batch/v1
kind: Job
metadata: {{- toYaml $metadata | nindent 2 }}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: heliograph-rollout
        app.kubernetes.io/instance: {{ quote .Release.Name }}
        {{- with include "heliograph.podLabels" . }}
        {{- . | nindent 8 }}
        {{- end }}
      annotations:
        # A tool that knows no hooks then fails on a finished Job, and does not silently keep the old pods.
        checksum/servers: {{ include (print .Template.BasePath "/statefulset.yaml") . | sha256sum | quote }}
    spec:
      {{- include "heliograph.podSettings" . | nindent 6 }}
      restartPolicy: Never
      serviceAccountName: {{ $name }}
      containers:
        - name: {{ $job }}
          image: {{ if $tag }}{{ printf "%s:%s" .Values.image.repository $tag | quote }}{{ else }}{{ include "heliograph.image" . }}{{ end }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command:
            - /opt/heliograph/runtime/bin/java
            - -XX:+UseSerialGC
            - -XX:TieredStopAtLevel=1
            - -XX:-UsePerfData
            - -Xmx64m
            - -cp
            - /opt/heliograph/lib/*
            - io.heliograph.cli.rollout.RolloutJob
          args:
            {{- if $isPreparation }}
            - --prepare
            {{- end }}
            - --port=4319
            - --timeout-seconds={{ int .Values.startTimeoutSeconds }}
            {{- toYaml $sets | nindent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
{{- end }}
{{- end }}
{{- end }}
