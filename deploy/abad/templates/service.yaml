# Names for the pods: RELEASE-0-0.RELEASE and so on, the addresses in cluster.toml.
# They must work before a node is ready, because it needs the others for that.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name | quote }}
  labels: {{- include "abad.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "abad.labels" . | nindent 4 }}
  ports:
    - name: peers
      protocol: UDP
      port: 7400
      targetPort: peers
    {{- if .Values.api.tlsSecret }}
    - name: api
      port: 7500
      targetPort: api
    {{- end }}
