{{- define "tenure.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "tenure.labels" -}}
{{ include "tenure.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{- define "tenure.metadata" -}}
name: {{ .Release.Name | quote }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "tenure.labels" . | nindent 2 }}
{{- end }}

{{- define "tenure.keySecret" -}}
{{ .Values.clusterKey.existingSecret | default (printf "%s-cluster-key" .Release.Name) }}
{{- end }}

{{/* With --reuse-values, a release of an older chart has no httpToken. */}}
{{- define "tenure.tokenSecret" -}}
{{ (.Values.httpToken).existingSecret | default (printf "%s-http-token" .Release.Name) }}
{{- end }}

{{/*
The id of the pod's user and group, or nothing if the platform assigns them. OpenShift takes them
from the namespace's range, and refuses other values.
*/}}
{{- define "tenure.userId" -}}
{{- $id := .Values.userId | default "auto" }}
{{- if not (kindIs "string" $id) }}
{{- int64 $id }}
{{- else if and (eq $id "auto") (not (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
{{- 10001 }}
{{- end }}
{{- end }}

{{/*
A value as the text of an environment variable. toJson keeps a large number out of exponent form,
and $$ keeps the kubelet from expanding $(NAME).
*/}}
{{- define "tenure.text" -}}
{{- $text := toJson . }}
{{- if kindIs "string" . }}{{ $text = . }}{{ else if kindIs "slice" . }}{{ $text = join "," . }}{{ end }}
{{- $text | replace "$" "$$" | quote }}
{{- end }}

{{/* The address of the HTTP API, which the kubelet must be able to probe. */}}
{{- define "tenure.http" -}}
{{- $http := toString (dig "http" "0.0.0.0:8550" .Values.settings) }}
{{- if not (regexMatch `^(0\.0\.0\.0|\[::\]):[1-9][0-9]*$` $http) }}
{{- fail (printf "settings.http=%s cannot be reached by the kubelet's probes: use 0.0.0.0:PORT or [::]:PORT" $http) }}
{{- end }}
{{- $http }}
{{- end }}

{{- define "tenure.httpPort" -}}
{{ include "tenure.http" . | splitList ":" | last }}
{{- end }}

{{/* The name of the Service's container port. A container must not list a port twice. */}}
{{- define "tenure.servicePortName" -}}
{{- $names := dict "25520" "control" "25521" "data" (include "tenure.httpPort" .) "management" }}
{{- get $names (toString (int .Values.service.port)) | default "app" }}
{{- end }}

{{/*
The path of the crash guard's volume, or nothing if the guard is off or the user names a directory.
With --reuse-values, a release of an older chart has no crashGuard.
*/}}
{{- define "tenure.guardDir" -}}
{{- $isNamed := hasKey .Values.settings "crash_guard_dir" }}
{{- range .Values.extraEnv }}
{{- if eq .name "TENURE_CRASH_GUARD_DIR" }}{{ $isNamed = true }}{{ end }}
{{- end }}
{{- if and (.Values.crashGuard).enabled (not $isNamed) }}/run/tenure-guard{{ end }}
{{- end }}

{{/* A variable takes only a plain cluster name, and a flag overrides it. */}}
{{- define "tenure.nameFlag" -}}
{{- if not (regexMatch "^[A-Za-z0-9._-]*$" (.Values.clusterName | default "")) -}}
, {{ include "tenure.text" (print "--cluster-name=" .Values.clusterName) }}
{{- end }}
{{- end }}

{{/* The member's settings, as environment variables. */}}
{{- define "tenure.settings" -}}
{{- $managed := dict
  "app" .Values.app
  "cluster_name" (.Values.clusterName | default .Release.Name)
  "protection" .Values.protection
  "downing" .Values.downing
  "shutdown_timeout_s" .Values.shutdownTimeoutSeconds
  "cluster_key" "/etc/tenure/cluster.key"
  "port" 25520
  "data_port" 25521
}}
{{- range $name, $_ := .Values.settings }}
{{- if or (hasKey $managed $name) (has $name (list "host" "name" "journal")) }}
{{- fail (printf "settings.%s is set by the chart: remove it, and see values.yaml for the value that controls it" $name) }}
{{- end }}
{{- end }}
{{- range $name := list "protection" "downing" }}
{{- if not (get $managed $name) }}{{ $_ := unset $managed $name }}{{ end }}
{{- end }}
{{- if eq (lower (toString .Values.downing)) "none" }}
{{- fail "downing=none is not possible at the chart's protection levels: remove it, or name a strategy" }}
{{- end }}
{{- /* `kubectl port-forward` connects to the pod's loopback address, so members bind every one. */}}
{{- $defaults := dict
  "bind_host" (ternary "::" "0.0.0.0" (hasPrefix "[" (include "tenure.http" .)))
  "store" (printf "kubernetes://%s" .Release.Namespace)
  "discovery" "lease"
  "http" (include "tenure.http" .)
  "http_token_file" "/etc/tenure-http/token"
  "log" "json"
}}
{{- with include "tenure.guardDir" . }}{{ $_ := set $defaults "crash_guard_dir" . }}{{ end }}
{{- if and (hasKey .Values.settings "http_token_file") (not .Values.settings.http_token_file) }}
{{- fail "settings.http_token_file is empty, so a sidecar would let any pod stop a member: remove it" }}
{{- end }}
{{- range .Values.extraEnv }}
{{- if eq .name "TENURE_BIND_HOST" }}{{ $_ := unset $defaults "bind_host" }}{{ end }}
{{- if eq .name "TENURE_HTTP_TOKEN_FILE" }}{{ $_ := unset $defaults "http_token_file" }}{{ end }}
{{- end }}
- name: TENURE_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: TENURE_HOST
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
{{- range $name, $value := mergeOverwrite $defaults .Values.settings $managed }}
- name: TENURE_{{ upper $name }}
  value: {{ include "tenure.text" $value }}
{{- end }}
{{- with .Values.journal.existingSecret }}
- name: TENURE_JOURNAL
  valueFrom:
    secretKeyRef:
      name: {{ quote . }}
      key: {{ quote $.Values.journal.key }}
{{- end }}
{{- end }}

{{/* What the member and its crash guard share, so that both reach the same store with the same keys. */}}
{{- define "tenure.container" -}}
{{- $repository := required "image.repository is empty: build examples/docker/Dockerfile, push the image and set its name" .Values.image.repository }}
{{- $tag := required "image.tag is empty: set the tag of your image" .Values.image.tag }}
{{- $tag = ternary $tag (toJson $tag) (kindIs "string" $tag) -}}
image: {{ print $repository (ternary "@" ":" (hasPrefix "sha256:" $tag)) $tag | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
env:
  {{- include "tenure.settings" . | trim | nindent 2 }}
  {{- with .Values.extraEnv }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
volumeMounts:
  # Without subPath, so that the kubelet passes a rotated key or password on.
  - { name: cluster-key, mountPath: /etc/tenure, readOnly: true }
  - { name: http-token, mountPath: /etc/tenure-http, readOnly: true }
  {{- if (.Values.databasePassword).existingSecret }}
  - { name: tenure-database, mountPath: /etc/tenure-database, readOnly: true }
  {{- end }}
  - { name: tmp, mountPath: /tmp }
  {{- with include "tenure.guardDir" . }}
  - { name: tenure-guard, mountPath: {{ . }} }
  {{- end }}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
