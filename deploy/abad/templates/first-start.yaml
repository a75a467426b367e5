# Says whether a node with an empty volume is new. Only an installation can say so. As a hook,
# this is no part of a revision, so a rollback to the first one does not say it again.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-first-start
  labels: {{- include "abad.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
{{- if and .Values.firstStart .Release.IsInstall }}
data:
  new: This node has never run. Its first start removes this file.
{{- end }}
