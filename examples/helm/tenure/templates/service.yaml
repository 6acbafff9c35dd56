{{- if .Values.service.port }}
apiVersion: v1
kind: Service
metadata:
  {{- include "tenure.metadata" . | nindent 2 }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "tenure.selector" . | nindent 4 }}
  ports:
    - { name: app, port: {{ .Values.service.port }}, targetPort: {{ include "tenure.servicePortName" $ }} }
{{- end }}
