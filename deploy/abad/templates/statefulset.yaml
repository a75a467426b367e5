{{- /*
A StatefulSet of one pod for each node: all pods of one set have the same Secrets,
and no node may have another's.
*/}}
{{- $labels := include "abad.labels" . }}
{{- range $i := until (int .Values.nodes) }}
---
{{ include "abad.statefulset" (dict
  "root" $
  "name" (printf "%s-%d" $.Release.Name $i)
  "service" $.Release.Name
  "labels" (printf "%s\nabad/node: \"%d\"" $labels $i)
  "claimLabels" $labels
  "port" 7500
  "tls" $.Values.api.tlsSecret
  "storage" $.Values.storage.size
  "secret" (printf "%s-%d" (include "abad.secretPrefix" $) $i)
  "files" (list "cluster.toml" "node.key" "coin.key")) }}
{{- end }}
