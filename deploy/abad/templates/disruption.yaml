# Maintenance may stop f nodes at a time. The rest still form a quorum, but cannot
# tolerate another failure. With f = 0, no node may be stopped.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name | quote }}
  labels: {{- include "abad.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ include "abad.faulty" . }}
  selector:
    matchLabels: {{- include "abad.labels" . | nindent 6 }}
