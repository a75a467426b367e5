# Allows UDP between nodes, DNS, and the API if it is open. Nothing else.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name | quote }}
  labels: {{- include "abad.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "abad.labels" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "abad.labels" . | nindent 14 }}
      ports:
        - {protocol: UDP, port: 7400}
    {{- if .Values.api.tlsSecret }}
    - from: {{- toYaml .Values.api.from | nindent 8 }}
        {{- if (.Values.follower).enabled }}
        - podSelector:
            matchLabels: {{- include "abad.followerLabels" . | nindent 14 }}
        {{- end }}
      ports:
        - {protocol: TCP, port: 7500}
    {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "abad.labels" . | nindent 14 }}
      ports:
        - {protocol: UDP, port: 7400}
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
