{{- define "jindou.claim" -}}
- metadata:
    name: {{ first . }}
  spec:
    accessModes: [ReadWriteOnce]
    {{- with (last .).storageClass }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources:
      requests:
        storage: {{ (last .).size | quote }}
{{- end -}}

{{- /* Takes a list of the volume's name, the Secret's name and its keys. */ -}}
{{- define "jindou.secretVolume" -}}
- name: {{ first . }}
  secret:
    secretName: {{ index . 1 | quote }}
    # 0440. The node rejects a secret that every user can read.
    defaultMode: 288
    items:
      {{- range slice . 2 }}
      - {key: {{ . }}, path: {{ . }}}
      {{- end }}
{{- end -}}

{{- define "jindou.antiAffinity" -}}
{{- $pods := dict "matchLabels" (include "jindou.selector" . | fromYaml) -}}
{{- $machine := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $pods -}}
{{- $zone := dict "topologyKey" "topology.kubernetes.io/zone" "labelSelector" $pods -}}
{{- if eq .Values.antiAffinity "required" }}
requiredDuringSchedulingIgnoredDuringExecution:
  - {{ toJson $machine }}
{{- end }}
preferredDuringSchedulingIgnoredDuringExecution:
  - {weight: 100, podAffinityTerm: {{ toJson $machine }}}
  - {weight: 50, podAffinityTerm: {{ toJson $zone }}}
{{- end -}}

{{- include "jindou.checkMembers" . -}}
{{- include "jindou.checkMaintenance" . -}}
{{- $affinity := deepCopy .Values.affinity -}}
{{- if not (or (eq .Values.antiAffinity "none") $affinity.podAntiAffinity) -}}
{{- $_ := set $affinity "podAntiAffinity" (include "jindou.antiAffinity" . | fromYaml) -}}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "jindou.metadata" (list . "") | nindent 2 }}
  annotations:
    # Unlike spec.replicas, `kubectl scale` does not change this number.
    jindou/members: {{ int .Values.replicaCount | quote }}
spec:
  replicas: {{ int .Values.replicaCount }}
  serviceName: {{ print (include "jindou.name" .) "-peers" | quote }}
  # No node becomes ready alone, so the pods must not wait for each other.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: {{ int .Values.minReadySeconds }}
  selector:
    matchLabels:
      {{- include "jindou.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (include "jindou.selector" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      # A Service whose name starts with jindou would add JINDOU_ variables.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # The stop check can run one round of 4 seconds per pod beyond its limit.
      terminationGracePeriodSeconds: {{ add .Values.stopWaitSeconds (mul 4 .Values.replicaCount) .Values.shutdownSeconds }}
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- range $field, $value := set (pick .Values "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName") "affinity" $affinity }}
      {{- if $value }}
      {{- dict $field $value | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      containers:
        - name: jindou
          image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy | quote }}
          workingDir: /var/lib/jindou
          {{- if .Values.maintenance }}
          command: [/bin/sh, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
          {{- else }}
          command:
            - /bin/sh
            - -c
            - |
              {{- .Files.Get "files/start.sh" | trim | nindent 14 }}
          lifecycle:
            preStop:
              exec:
                command:
                  - /bin/sh
                  - -c
                  - |
                    {{- .Files.Get "files/pre-stop.sh" | trim | nindent 20 }}
          {{- range $probe, $path := dict "startup" "/healthz" "liveness" "/healthz" "readiness" "/readyz" }}
          {{ $probe }}Probe:
            httpGet: {path: {{ $path }}, port: monitor}
            {{- index $.Values.probes $probe | toYaml | nindent 12 }}
          {{- end }}
          {{- end }}
          env:
            {{- include "jindou.environment" . | nindent 12 }}
          ports:
            - {name: tcp, containerPort: 5100}
            - {name: ws, containerPort: 5200}
            {{- if .Values.clientTls.existingSecret }}
            - {name: tls, containerPort: 5110}
            - {name: wss, containerPort: 5210}
            {{- end }}
            {{- if include "jindou.hasClientApi" . }}
            - {name: client-api, containerPort: 5002}
            {{- end }}
            - {name: api, containerPort: 5001}
            - {name: monitor, containerPort: 5300}
            - {name: peer, containerPort: 5400}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- toYaml .Values.securityContext | nindent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: data, mountPath: /var/lib/jindou}
            {{- if .Values.backupVolume.enabled }}
            - {name: backups, mountPath: /var/backups/jindou}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /etc/jindou/secrets, readOnly: true}
            - {name: peer-tls, mountPath: /etc/jindou/peer-tls, readOnly: true}
            {{- if .Values.clientTls.existingSecret }}
            - {name: client-tls, mountPath: /etc/jindou/client-tls, readOnly: true}
            {{- end }}
            {{- if (.Values.jwt).existingSecret }}
            - {name: jwt, mountPath: /etc/jindou/jwt, readOnly: true}
            {{- end }}
            {{- if (.Values.backup).existingSecret }}
            - {name: backup-key, mountPath: /etc/jindou/backup, readOnly: true}
            {{- end }}
            {{- if (.Values.push).existingSecret }}
            - {name: push, mountPath: /etc/jindou/push, readOnly: true}
            {{- end }}
            {{- if (.Values.moderation).wordsConfigMap }}
            - {name: words, mountPath: /etc/jindou/words, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- include "jindou.secretVolume" (list "secrets" (include "jindou.secretsName" .) "manager.token" "look.secret" "operate.secret" "moderate.secret" "webhook.secret") | nindent 8 }}
        {{- include "jindou.secretVolume" (list "peer-tls" (include "jindou.peerTlsName" .) "tls.crt" "tls.key" "ca.crt") | nindent 8 }}
        {{- with .Values.clientTls.existingSecret }}
        {{- include "jindou.secretVolume" (list "client-tls" . "tls.crt" "tls.key") | nindent 8 }}
        {{- end }}
        {{- with (.Values.jwt).existingSecret }}
        {{- include "jindou.secretVolume" (list "jwt" . "jwt.secret") | nindent 8 }}
        {{- end }}
        {{- with (.Values.backup).existingSecret }}
        {{- include "jindou.secretVolume" (list "backup-key" . "backup.key") | nindent 8 }}
        {{- end }}
        {{- with (.Values.push).existingSecret }}
        - {name: push, secret: {secretName: {{ quote . }}, defaultMode: 288}}
        {{- end }}
        {{- with (.Values.moderation).wordsConfigMap }}
        - {name: words, configMap: {name: {{ quote . }}}}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    {{- include "jindou.claim" (list "data" .Values.dataVolume) | nindent 4 }}
    {{- if .Values.backupVolume.enabled }}
    {{- include "jindou.claim" (list "backups" .Values.backupVolume) | nindent 4 }}
    {{- end }}
