{{- if (.Values.follower).enabled }}
{{- $follower := .Values.follower }}
{{- $name := printf "%s-follower" .Release.Name }}
{{- $labels := include "abad.followerLabels" . }}
{{- $env := dict "ABAD_KEY" "/bundle/cluster.toml" "ABAD_CA" "/bundle/ca.crt" }}
{{- $_ := set $env "ABAD_API" (printf "https://%s:7500" (include "abad.hosts" . | replace "," ":7500,https://")) }}
{{- $files := list "cluster.toml" "ca.crt" }}
{{- if or $follower.origin $follower.policy }}
{{- $_ = set $env "ABAD_TILES" "/var/lib/abad/tiles" }}
{{- end }}
{{- with $follower.origin }}
{{- $_ = set $env "ABAD_ORIGIN" . }}
{{- end }}
{{- with $follower.witnessIntervalSeconds }}
{{- $_ = set $env "ABAD_WITNESS_INTERVAL" (printf "%ds" (int .)) }}
{{- end }}
{{- if $follower.policy }}
{{- $_ = set $env "ABAD_POLICY" "/bundle/policy" }}
{{- $files = concat $files (list "tlog.key" "cosigner.key") }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-config
  labels: {{- $labels | nindent 4 }}
data:
  config.toml: |
    {{- include "abad.config" (dict "root" . "port" 7700 "tls" $follower.tlsSecret "retain" $follower.retain "headers" $follower.retainHeaders) | nindent 4 }}
  {{- with $follower.policy }}
  policy: {{ toJson . }}
  {{- end }}
---
# Its name leads to the follower only while that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- $labels | nindent 4 }}
  {{- if $follower.tlsSecret }}
  ports:
    - name: api
      port: 7700
      targetPort: api
  {{- end }}
---
# Allows DNS, the nodes' API, its own if that is open, and with a policy the cosigners, wherever they are.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- $labels | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- if $follower.tlsSecret }}
  ingress:
    - from: {{- toYaml ($follower.from | default .Values.api.from) | nindent 8 }}
      ports:
        - {protocol: TCP, port: 7700}
  {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "abad.labels" . | nindent 14 }}
      ports:
        - {protocol: TCP, port: 7500}
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP{{ if not $follower.policy }}, port: 53{{ end }}}
---
{{ include "abad.statefulset" (dict
  "root" .
  "follower" true
  "name" $name
  "service" $name
  "labels" $labels
  "claimLabels" $labels
  "port" 7700
  "tls" $follower.tlsSecret
  "storage" ($follower.storageSize | default .Values.storage.size)
  "env" $env
  "secret" (printf "%s-follower" (include "abad.secretPrefix" .))
  "files" $files) }}
{{- end }}
