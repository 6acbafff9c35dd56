{{- $drainSeconds := ternary (int .Values.service.drainSeconds) 0 (gt (int .Values.service.port) 0) }}
{{- $guard := .Values.crashGuard | default dict }}
{{- $annotations := deepCopy (.Values.podAnnotations | default dict) }}
{{- if $guard.enabled }}
{{- $_ := merge $annotations (dict "kubectl.kubernetes.io/default-container" "member") }}
{{- end }}
{{- range $label, $_ := include "tenure.labels" . | fromYaml }}
{{- if hasKey $.Values.podLabels $label }}
{{- fail (printf "podLabels: %s is set by the chart: use another label" $label) }}
{{- end }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "tenure.metadata" . | nindent 2 }}
spec:
  {{- if not (kindIs "invalid" .Values.replicas) }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  # An old pod leaves only after its replacement is up, so even a single replica hands over.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      {{- include "tenure.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "tenure.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with $annotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ .Release.Name | quote }}
      # A Service named tenure-* would add variables that look like settings.
      enableServiceLinks: false
      # The extra 10 s let the supervisor kill an overdue member and release its leases.
      terminationGracePeriodSeconds: {{ add $drainSeconds .Values.shutdownTimeoutSeconds 10 }}
      securityContext:
        runAsNonRoot: true
        {{- with include "tenure.userId" . }}
        runAsUser: {{ . }}
        runAsGroup: {{ . }}
        fsGroup: {{ . }}
        {{- end }}
        seccompProfile:
          type: RuntimeDefault
      {{- if $guard.enabled }}
      initContainers:
        # A sidecar. It has no probe, because a failed one would take a healthy member out of its Service.
        - name: crash-guard
          restartPolicy: Always
          args: [python, -m, node, crash-guard{{ include "tenure.nameFlag" . }}]
          {{- include "tenure.container" . | nindent 10 }}
          {{- /* --reuse-values ignores a new chart's defaults, and autoscalers need the requests. */}}
          {{- $requests := dict "requests" (dict "cpu" "50m" "memory" "64Mi") }}
          resources:
            {{- toYaml (dig "resources" $requests $guard) | nindent 12 }}
      {{- end }}
      containers:
        - name: member
          # `command` would replace the image's init.
          args: [python, -m, node, --processes, "1"{{ include "tenure.nameFlag" . }}]
          {{- include "tenure.container" . | nindent 10 }}
          ports:
            - { name: control, containerPort: 25520 }
            - { name: data, containerPort: 25521 }
            - { name: management, containerPort: {{ include "tenure.httpPort" . }} }
            {{- if and .Values.service.port (eq (include "tenure.servicePortName" .) "app") }}
            - { name: app, containerPort: {{ .Values.service.port }} }
            {{- end }}
          startupProbe:
            httpGet: { path: /health/live, port: management }
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 120
          readinessProbe:
            httpGet: { path: /health/ready, port: management }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 2
          # The cluster replaces a hung member's actors long before this probe restarts it.
          livenessProbe:
            httpGet: { path: /health/live, port: management }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          {{- if $drainSeconds }}
          lifecycle:
            preStop:
              sleep:
                seconds: {{ $drainSeconds }}
          {{- end }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
      volumes:
        - name: cluster-key
          secret:
            secretName: {{ include "tenure.keySecret" . | quote }}
            defaultMode: 288 # 0440
        - name: http-token
          secret:
            secretName: {{ include "tenure.tokenSecret" . | quote }}
            defaultMode: 288
        {{- with (.Values.databasePassword).existingSecret }}
        - name: tenure-database
          secret:
            secretName: {{ quote . }}
            defaultMode: 288
        {{- end }}
        - name: tmp
          emptyDir: {}
        {{- if include "tenure.guardDir" . }}
        # In memory, because the node's disk may be full or have a file system that gives no proof.
        - name: tenure-guard
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- $own := dict "matchLabels" (include "tenure.selector" . | fromYaml) }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        {{- $counted := dict "labelSelector" $own "matchLabelKeys" (list "pod-template-hash") }}
        - {{ ternary . (merge (deepCopy .) $counted) (hasKey . "labelSelector") | toJson }}
        {{- end }}
      {{- end }}
      {{- /* The constraints ignore nodes without a zone label, so this also separates the pods. */}}
      {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $own }}
      {{- $apart := dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 1 "podAffinityTerm" $term)) }}
      {{- $affinity := deepCopy (.Values.affinity | default dict) }}
      {{- if not (hasKey $affinity "podAntiAffinity") }}{{ $_ := set $affinity "podAntiAffinity" $apart }}{{ end }}
      affinity:
        {{- toYaml $affinity | nindent 8 }}
      {{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" }}
      {{- with get $.Values $field }}
      {{ $field }}:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
