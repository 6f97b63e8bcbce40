{{/*
A hook Job with its own service account. Its name is fixed, so the Job of a later upgrade replaces one that is
still running. Takes a map with:

- root: the root context
- job: the end of its name, and the name of its container
- events, isEarly: when Helm runs it, and whether that is before the manifests are applied
- rules: those of its Role
- spec, annotations: the Job's fields besides its template, and the annotations of its pod
- class, args: its program in the package io.heliograph.cli.rollout
*/}}
{{- define "heliograph.hook" -}}
{{- with .root }}
{{- $name := printf "%s-%s" (include "heliograph.name" .) $.job }}
{{- $tag := dig "imageTag" "" (.Values.rollout | default dict) }}
{{- /* Argo CD's PostSync would wait for healthy pods, and so never repair a broken one. */}}
{{- $hook := dict
  "helm.sh/hook" $.events
  "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded"
  "argocd.argoproj.io/hook" (ternary "PreSync" "Sync" $.isEarly)
  "argocd.argoproj.io/hook-delete-policy" "BeforeHookCreation,HookSucceeded" }}
{{- $metadata := dict "name" $name "labels" (include "heliograph.labels" . | fromYaml) }}
{{- $access := deepCopy $metadata }}
{{- if $.isEarly }}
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
rules: {{- toYaml $.rules | nindent 2 }}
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
  {{- toYaml $.spec | nindent 2 }}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: heliograph-rollout
        app.kubernetes.io/instance: {{ quote .Release.Name }}
        {{- with include "heliograph.podLabels" . }}
        {{- . | nindent 8 }}
        {{- end }}
      {{- with $.annotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "heliograph.podSettings" . | nindent 6 }}
      restartPolicy: Never
      serviceAccountName: {{ $name }}
      containers:
        - name: {{ $.job }}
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
            - io.heliograph.cli.rollout.{{ $.class }}
          args: {{- toYaml $.args | nindent 12 }}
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
