{{/* What nodes and the follower have in config.toml. It takes root, port, tls, retain and headers. */}}
{{- define "abad.config" -}}
api = "{{ if not .tls }}127.0.0.1{{ end }}:{{ .port }}"

[log]
level = {{ .root.Values.log.level | quote }}
format = {{ .root.Values.log.format | quote }}

[store]
{{- /* A number from a file is a float, and would be printed like 1e+06. */}}
retain = {{ int64 .retain }}
{{- if .headers }}
retain_headers = {{ int64 .headers }}
{{- end }}
{{- if .tls }}

[access]
certificate = "/tls/tls.crt"
key = "/tls/tls.key"
{{- end }}
{{- end }}
