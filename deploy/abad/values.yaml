# To change a value later and keep the others: helm upgrade --reset-then-reuse-values --set ...
# That does not restart any pod. See docs/kubernetes.md for the next steps.

# The number of nodes, as given to abad init. Of n nodes, (n-1)/3 may be faulty. It
# cannot change later.
nodes: 4

# True for a new cluster: helm install --set firstStart=true. It applies until the first
# helm upgrade, so run one when all nodes are ready. Until then, a node that loses its
# volume assumes that it is new, and could contradict its earlier votes.
firstStart: false

image:
  repository: abad
  tag: "" # default: the chart's appVersion
  pullPolicy: IfNotPresent

# Prefix of the Secrets with the nodes' keys. Default: the release name, so RELEASE-0,
# RELEASE-1 and so on. helm install prints how to create them.
secretPrefix: ""

storage:
  size: 20Gi
  className: "" # default: the cluster's default class

api:
  # A kubernetes.io/tls Secret, for the names RELEASE-0-0.RELEASE and so on, and localhost.
  # With it, other pods can use the API, over HTTPS and with a
  # token. Without it, the API works only inside the pod:
  # kubectl exec abad-0-0 -- /abad submit hello
  tlsSecret: ""
  # Who may reach the API: "from" in a NetworkPolicy. Default: all pods of the namespace.
  from:
    - podSelector: {}

log:
  level: info
  format: json

# Number of recent blocks whose values are retained. 0: all.
retain: 0
# The same for their headers: at least 20000, and only with retain. 0: all.
retainHeaders: 0

peers:
  # Disable the duplicate packets that lossy peer connections send outside congestion control.
  noDuplicates: false
  # Slow down for every lost packet, as standard QUIC does, and not only for congestion.
  noWindowFloor: false

# A read-only follower, in the pod RELEASE-follower-0. It needs api.tlsSecret, and the Secret
# RELEASE-follower. Image, log, resources and placement are the same as for the nodes.
follower:
  enabled: false
  # As under api, for its own API on port 7700. Default of from: api.from.
  tlsSecret: ""
  from: []
  retain: 0
  retainHeaders: 0
  storageSize: "" # default: storage.size
  # To publish a transparency log under /tlog/: its name if the follower signs alone, or the
  # text of its policy (--set-file follower.policy=FILE).
  origin: ""
  policy: ""
  # Seconds between requests to a public witness: one day divided by its daily quota. 0: abad's default.
  witnessIntervalSeconds: 0

# An upgrade that would remove nodes, TLS or the follower, revert to the default image or switch to
# other Secrets is refused unless this is set to the upgrade's revision number.
confirm: 0

resources:
  requests:
    cpu: 500m
    memory: 512Mi
  limits:
    memory: 2Gi

# At most one node on each machine, because nodes on one machine fail together.
spread: true

nodeSelector: {}
tolerations: []
