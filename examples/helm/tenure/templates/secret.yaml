{{- /*
Helm does not manage a hook after creating it, so no upgrade, rollback or uninstall changes the key,
even if an operator has rotated it.
*/}}
{{- $name := include "tenure.keySecret" . }}
{{- if not .Values.clusterKey.existingSecret }}
{{- if not (lookup "v1" "Secret" .Release.Namespace $name) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ quote $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "tenure.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
data:
  cluster.key: {{ randBytes 32 | sha256sum | printf "%s\n" | b64enc | quote }}
{{- end }}
{{- end }}
