{{- /* What values.schema.json cannot check. This file renders nothing. */}}
{{- $release := .Release.Name }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,41}[a-z0-9])?$" $release) }}
{{- if or .Release.IsInstall (.Values.follower).enabled }}
{{- fail (printf "the release's name %q becomes part of host names: use a letter followed by up to 42 letters, digits and dashes" $release) }}
{{- end }}
{{- end }}
{{- if and (.Values.follower).enabled (not .Values.api.tlsSecret) }}
{{- fail "follower.enabled needs api.tlsSecret: without it, no other pod can reach the API of a node" }}
{{- end }}

{{- /* Server-side apply cannot remove the default for rolling updates that chart 0.1.0 got. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-0" $release) }}
{{- if and .spec.updateStrategy.rollingUpdate (contains `"operation":"Apply"` (toJson .metadata.managedFields)) }}
{{- $names := list }}
{{- range $i := until (int $.Values.nodes) }}{{ $names = append $names (printf "%s-%d" $release $i) }}{{ end }}
{{- fail (printf `Helm cannot turn off the rolling updates of the earlier chart. Run this command first; it does not restart any pod: kubectl patch --namespace %s statefulset %s --patch '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'` $.Release.Namespace (join " " $names)) }}
{{- end }}
{{- end }}

{{- /* An upgrade with --set or --values forgets all earlier values. Compare with what runs. */}}
{{- if and .Release.IsUpgrade (ne (int .Values.confirm) (int .Release.Revision)) }}
{{- $lost := list }}
{{- if lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-%d" $release (int .Values.nodes)) }}
{{- $lost = append $lost (printf "leave only %d nodes" (int .Values.nodes)) }}
{{- end }}
{{- if and (not (.Values.follower).enabled) (lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-follower" $release)) }}
{{- $lost = append $lost "remove the follower" }}
{{- end }}
{{- if (.Values.follower).enabled }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-follower" $release) }}
{{- if and (contains `"ABAD_TILES"` (toJson .spec.template.spec)) (not (or $.Values.follower.origin $.Values.follower.policy)) }}
{{- $lost = append $lost "stop the transparency log" }}
{{- end }}
{{- end }}
{{- end }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-0" $release) }}
{{- $pod := .spec.template.spec }}
{{- if and (eq $.Values.image.repository "abad") (not (hasPrefix "abad:" (first $pod.containers).image)) }}
{{- $lost = append $lost "revert to the default image" }}
{{- end }}
{{- range $pod.volumes }}
{{- if and (eq .name "tls") (not $.Values.api.tlsSecret) }}
{{- $lost = append $lost "turn off TLS and close the API" }}
{{- end }}
{{- if and (eq .name "bundle") (ne (first .projected.sources).secret.name (printf "%s-0" (include "abad.secretPrefix" $))) }}
{{- $lost = append $lost "take the keys from other Secrets" }}
{{- end }}
{{- end }}
{{- end }}
{{- if $lost }}
{{- fail (printf "this upgrade would %s. To keep the earlier values, add --reset-then-reuse-values. If this is intended, add --set confirm=%d" (join ", " $lost) (int .Release.Revision)) }}
{{- end }}
{{- end }}
