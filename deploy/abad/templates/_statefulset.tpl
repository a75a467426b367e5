{{/*
A StatefulSet of one pod, for a node or the follower. It takes root, name, service, labels, claimLabels, follower,
port, tls, storage, env, secret and files (the keys of the Secret).
*/}}
{{- define "abad.statefulset" -}}
{{- $values := .root.Values -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .name }}
  labels: {{- .labels | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ .service | quote }}
  # Each StatefulSet would roll by itself, so all nodes would stop at once.
  updateStrategy:
    type: OnDelete
    rollingUpdate: null # removes the default that chart 0.1.0 got
  selector:
    matchLabels: {{- .labels | nindent 6 }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    metadata:
      labels: {{- .labels | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      {{- if and $values.spread (not .follower) }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "abad.labels" .root | nindent 18 }}
      {{- end }}
      {{- with $values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      initContainers:
        - name: adopt
          image: {{ include "abad.image" .root | toYaml }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          args: [adopt, {{ if .follower }}--follower, {{ end }}--from, /bundle, --home, /var/lib/abad/home]
          securityContext: &locked
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: bundle
              mountPath: /bundle
              readOnly: true
            - name: home
              mountPath: /var/lib/abad
          resources: &resources {{- toYaml ($values.resources | default dict) | nindent 12 }}
      containers:
        - name: abad
          image: {{ include "abad.image" .root | toYaml }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          args: [{{ if .follower }}follow{{ else }}start{{ end }}, --home, /var/lib/abad/home]
          env:
            - name: ABAD_HOME
              value: /var/lib/abad/home
            {{- range $name, $value := .env }}
            - name: {{ $name }}
              value: {{ $value | quote }}
            {{- end }}
            {{- if .follower }}
            - name: ABAD_TOKEN
              valueFrom:
                secretKeyRef: {name: {{ .secret | quote }}, key: token}
            {{- end }}
          securityContext: *locked
          {{- if or .tls (not .follower) }}
          ports:
          {{- end }}
            {{- if not .follower }}
            - name: peers
              containerPort: 7400
              protocol: UDP
            {{- end }}
            {{- if .tls }}
            - name: api
              containerPort: {{ .port }}
          # Leaves time to read a long log. It asks whether the node is alive, not whether
          # it is ready: a restart does not bring back missing peers.
          startupProbe:
            httpGet: {path: /healthz, port: api, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /healthz, port: api, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: api, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 5
            {{- else }}
          # The API can only be reached from inside the pod, so the probe runs there.
          startupProbe:
            exec: {command: [/abad, health]}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            exec: {command: [/abad, health]}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec: {command: [/abad, health, --ready]}
            periodSeconds: 10
            timeoutSeconds: 5
            {{- end }}
          volumeMounts:
            - name: home
              mountPath: /var/lib/abad
            {{- if .follower }}
            - name: bundle
              mountPath: /bundle
              readOnly: true
            {{- end }}
            {{- if .tls }}
            - name: tls
              mountPath: /tls
              readOnly: true
            {{- end }}
          resources: *resources
      volumes:
        - name: bundle
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ .secret | quote }}
                  items:
                    {{- range .files }}
                    - {key: {{ . }}, path: {{ . }}}
                    {{- end }}
                    {{- if .tls }}
                    - {key: tokens.toml, path: tokens.toml}
                    {{- end }}
              - configMap:
                  name: {{ .service }}-config
              {{- if not .follower }}
              - configMap:
                  name: {{ .service }}-first-start
                  optional: true
                  items:
                    - {key: new, path: first-start}
              {{- end }}
        {{- with .tls }}
        - name: tls
          secret:
            secretName: {{ toYaml . }}
            defaultMode: 0440
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: home
        labels: {{- .claimLabels | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $values.storage.className }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .storage | quote }}
{{- end }}
