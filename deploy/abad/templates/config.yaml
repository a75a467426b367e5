apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-config
  labels: {{- include "abad.labels" . | nindent 4 }}
data:
  config.toml: |
    listen = ":7400"
    {{- include "abad.config" (dict "root" . "port" 7500 "tls" .Values.api.tlsSecret "retain" .Values.retain "headers" .Values.retainHeaders) | nindent 4 }}
    {{- if or (.Values.peers).noDuplicates (.Values.peers).noWindowFloor }}

    [peers]
    {{- if .Values.peers.noDuplicates }}
    no_duplicates = true
    {{- end }}
    {{- if .Values.peers.noWindowFloor }}
    no_window_floor = true
    {{- end }}
    {{- end }}
