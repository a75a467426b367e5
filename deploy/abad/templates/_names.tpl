{{- define "abad.labels" -}}
app.kubernetes.io/name: abad
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Another name, so that the nodes' Service and disruption budget do not count it. */}}
{{- define "abad.followerLabels" -}}
app.kubernetes.io/name: abad-follower
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "abad.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{- define "abad.secretPrefix" -}}
{{ .Values.secretPrefix | default .Release.Name }}
{{- end }}

{{/* The nodes' host names, with commas. */}}
{{- define "abad.hosts" -}}
{{ range $i := until (int .Values.nodes) }}{{ if $i }},{{ end }}{{ $.Release.Name }}-{{ $i }}-0.{{ $.Release.Name }}{{ end }}
{{- end }}

{{/* f: how many nodes may be faulty. */}}
{{- define "abad.faulty" -}}
{{ div (sub (int .Values.nodes) 1) 3 }}
{{- end }}
