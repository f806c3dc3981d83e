# docs/operate/kubernetes.md explains how to use this chart.

# Number of members: 1, 3, 5 or 7. Pod 0 is node 1, pod 1 is node 2, and so on.
replicaCount: 3

# The cluster stores its members, so a change of replicaCount also needs
# `member add` or `member remove`. The chart rejects the change and prints these
# commands, until you set this value to the new number.
membersChangedTo: 0

# Build the target `jindou` of the Dockerfile, and push it to your
# registry.
image:
  repository: jindou
  # Empty uses the version of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of the Secrets with which Kubernetes logs in to the registry.
  pullSecrets: []

# The URL at which users reach the service, such as https://chat.example.com. It
# sets node.public-url, which changes the defaults to those for production. Send
# the whole URL to the port client-api of the client Service.
publicUrl: ""

# Any option of `jindou-node --manual`, by section. For example:
#   options:
#     webhook:
#       http-addr: http://back-end:8080/webhook
#     retention:
#       max-age: 90d
options: {}

# Further environment variables, in the format of Kubernetes. Use them to take
# an option from a Secret, such as a webhook URL that contains a password.
extraEnv: []

secrets:
  # Name of a Secret with the keys manager.token, look.secret, operate.secret,
  # moderate.secret and webhook.secret. Empty generates them once.
  # Set it if your tool only runs `helm template`, as Argo CD does.
  existingSecret: ""

peerTls:
  # Name of a Secret with the keys tls.crt, tls.key and ca.crt, for the links
  # between nodes. Empty generates a CA and a certificate once, for ten years.
  # Set it if your tool only runs `helm template`.
  existingSecret: ""

clientTls:
  # Name of a Secret with the keys tls.crt and tls.key. It opens the ports tls
  # and wss for clients. Empty leaves them closed.
  existingSecret: ""

clientApi:
  # If true, or with publicUrl, the client Service gets the port client-api. It uses
  # TLS if clientTls is set. Without publicUrl, allow your web pages in
  # options.client-api.origins. The port also serves /jindou-chat.js.
  enabled: false

jwt:
  # Name of a Secret with the key jwt.secret, which your back end uses to sign
  # tokens. For an identity provider, set options.jwt instead.
  existingSecret: ""

files:
  # Name of a Secret with the keys access-key-id and secret-access-key of your
  # bucket. Name the bucket in options.files.bucket-url.
  existingSecret: ""

backup:
  # Name of a Secret with the keys backup.key, access-key-id and secret-access-key,
  # for the off-site copy. Name its bucket in options.backup.url.
  existingSecret: ""

push:
  # Name of a Secret with the key files for push notifications. The nodes see them
  # in /etc/jindou/push. Name them in options.push, such as web-key-file.
  existingSecret: ""

moderation:
  # Name of a ConfigMap with the key words.txt, for moderation.words-file.
  wordsConfigMap: ""

# The addresses that /route returns to clients. Empty uses the name of the client
# Service, which only works inside the Kubernetes cluster. With publicUrl, ws and wss
# follow from that URL.
route:
  tcp: ""  # im.example.com:5100
  ws: ""   # ws://im.example.com:5200
  wss: ""  # wss://im.example.com

clientService:
  type: ClusterIP
  annotations: {}
  ports: {tcp: 5100, ws: 5200, tls: 5110, wss: 5210, client-api: 5002}
  # Fixed node ports, by the names above.
  nodePorts: {}
  # Further fields of the Service's spec, such as externalTrafficPolicy.
  extraSpec: {}

# The HTTP API has no TLS, so keep it inside the Kubernetes cluster.
apiService:
  type: ClusterIP
  annotations: {}
  ports: {api: 5001}
  nodePorts: {}
  extraSpec: {}

# Kubernetes does not allow an upgrade to change the next two sections.
dataVolume:
  # By default, a node keeps 2.25 GiB of its volume free.
  size: 20Gi
  # Empty uses the default class. Use block storage, not a network file system.
  storageClass: ""

# A second volume for each pod, on which the node makes daily backups.
backupVolume:
  enabled: false
  size: 100Gi
  storageClass: ""

# The longest time that a terminating pod waits for `member can-stop`. Kubernetes
# cannot cancel a termination, so the pod then stops in any case.
stopWaitSeconds: 600

# Time for the node's own shutdown after that. Keep it above node.shutdown-time.
shutdownSeconds: 30

# Time for which a restarted pod must be ready before an update continues.
minReadySeconds: 10

# If true, the pod mounts its volumes but runs no node, so that you can restore
# a backup or shrink the store. It needs replicaCount 1.
maintenance: false

# The node adapts its caches and threads to these limits.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

probes:
  # The ports open after the node has checked its store. This allows an hour.
  startup: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 1800}
  readiness: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}
  # A frozen node cannot answer the stop check, so it gets its own grace period.
  liveness:
    periodSeconds: 10
    timeoutSeconds: 5
    failureThreshold: 6
    terminationGracePeriodSeconds: 10

# "required" never puts two pods on one machine. "preferred" does so if there
# are too few machines, and "none" sets no rule. affinity.podAntiAffinity
# replaces this rule.
antiAffinity: preferred
affinity: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""

# The node reads its secrets and writes its volumes as a member of fsGroup.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 100
  runAsGroup: 101
  fsGroup: 101
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}

podAnnotations: {}
podLabels: {}
extraVolumes: []
extraVolumeMounts: []

# The address on which the ports listen. Use "[::]" if the pods have IPv6.
listenAddress: 0.0.0.0
clusterDomain: cluster.local

# Name of the StatefulSet, and prefix of all other names. Empty derives it from
# the name of the release. It cannot change after the installation.
fullnameOverride: ""
