{{/*
Adds the options below .value to the dictionary .into, by the names of their
variables. .name is the name so far.
*/}}
{{- define "jindou.flatten" -}}
{{- if kindIs "map" .value -}}
  {{- range $key, $value := .value -}}
    {{- $name := printf "%s_%s" $.name (regexReplaceAll "[.-]" (upper $key) "_") -}}
    {{- include "jindou.flatten" (dict "into" $.into "name" $name "value" $value) -}}
  {{- end -}}
{{- else if kindIs "string" .value -}}
  {{- $_ := set .into .name .value -}}
{{- else if kindIs "slice" .value -}}
  {{- $_ := set .into .name (join "," .value) -}}
{{- else if not (kindIs "invalid" .value) -}}
  {{- /* Helm itself would print a large number as 2.147483648e+09. */ -}}
  {{- $_ := set .into .name (toJson .value) -}}
{{- end -}}
{{- end -}}

{{/* Not empty if node.public-url is set, in publicUrl, options or extraEnv. */}}
{{- define "jindou.isPublic" -}}
{{- $all := dict "JINDOU_NODE_PUBLIC_URL" .Values.publicUrl -}}
{{- include "jindou.flatten" (dict "into" $all "name" "JINDOU" "value" .Values.options) -}}
{{- range .Values.extraEnv -}}
  {{- $_ := set $all .name (or .value .valueFrom) -}}
{{- end -}}
{{- if $all.JINDOU_NODE_PUBLIC_URL }}true{{ end -}}
{{- end -}}

{{/* Not empty if the pods serve the client API. */}}
{{- define "jindou.hasClientApi" -}}
{{- if or (.Values.clientApi).enabled (include "jindou.isPublic" .) }}true{{ end -}}
{{- end -}}

{{/* The options on which the ports, volumes and scripts of the chart depend. */}}
{{- define "jindou.fixedOptions" -}}
{{- $listen := .Values.listenAddress -}}
{{- $members := list -}}
{{- range $i := until (int .Values.replicaCount) -}}
{{- $members = append $members (printf "%d@%s" (add1 $i) (include "jindou.peerAddress" (list $ $i))) -}}
{{- end -}}
JINDOU_NODE_DATA_DIR: /var/lib/jindou
JINDOU_CLUSTER_MEMBERS: {{ join "," $members | quote }}
JINDOU_CLUSTER_LISTEN_ADDR: {{ print $listen ":5400" | quote }}
JINDOU_CLUSTER_TLS_CERT_FILE: /etc/jindou/peer-tls/tls.crt
JINDOU_CLUSTER_TLS_KEY_FILE: /etc/jindou/peer-tls/tls.key
JINDOU_CLUSTER_TLS_CA_FILE: /etc/jindou/peer-tls/ca.crt
JINDOU_GATEWAY_TCP_ADDR: {{ print $listen ":5100" | quote }}
JINDOU_GATEWAY_WS_ADDR: {{ print $listen ":5200" | quote }}
JINDOU_HTTP_ADDR: {{ print $listen ":5001" | quote }}
JINDOU_HTTP_MANAGER_TOKEN_FILE: /etc/jindou/secrets/manager.token
JINDOU_MONITOR_ADDR: {{ print $listen ":5300" | quote }}
JINDOU_INSPECTION_ADDR: 127.0.0.1:5301
JINDOU_INSPECTION_SECRET_DIR: /var/lib/jindou
{{- if .Values.clientTls.existingSecret }}
JINDOU_GATEWAY_TLS_ADDR: {{ print $listen ":5110" | quote }}
JINDOU_GATEWAY_WSS_ADDR: {{ print $listen ":5210" | quote }}
JINDOU_GATEWAY_TLS_CERT_FILE: /etc/jindou/client-tls/tls.crt
JINDOU_GATEWAY_TLS_KEY_FILE: /etc/jindou/client-tls/tls.key
{{- end }}
{{- /* `helm upgrade --reuse-values` leaves out the sections that an older chart lacked. */}}
{{- if (.Values.clientApi).enabled }}
JINDOU_CLIENT_API_ADDR: {{ print $listen ":5002" | quote }}
{{- end }}
{{- if (.Values.jwt).existingSecret }}
JINDOU_JWT_SECRET_FILE: /etc/jindou/jwt/jwt.secret
{{- end }}
{{- if (.Values.moderation).wordsConfigMap }}
JINDOU_MODERATION_WORDS_FILE: /etc/jindou/words/words.txt
{{- end }}
{{- end -}}

{{/* The options that `options` and `extraEnv` can replace. */}}
{{- define "jindou.defaultOptions" -}}
{{- $host := printf "%s.%s" (include "jindou.name" .) (include "jindou.domain" .) -}}
{{- $ports := .Values.clientService.ports -}}
{{- $tcp := printf "%s:%d" $host (int $ports.tcp) -}}
{{- $ws := printf "ws://%s:%d" $host (int $ports.ws) -}}
{{- $wss := ternary "" (printf "wss://%s:%d" $host (int $ports.wss)) (empty .Values.clientTls.existingSecret) -}}
{{- if include "jindou.isPublic" . -}}
{{- /* The node derives these addresses. */ -}}
{{- $ws = "" -}}
{{- $wss = "" -}}
{{- if not (.Values.clientApi).enabled }}
JINDOU_CLIENT_API_ADDR: {{ print .Values.listenAddress ":5002" | quote }}
{{- end }}
{{- end }}
{{- with .Values.publicUrl }}
JINDOU_NODE_PUBLIC_URL: {{ quote . }}
{{- end }}
JINDOU_CLUSTER_ID: {{ include "jindou.name" . | quote }}
JINDOU_WEBHOOK_SECRET_FILE: /etc/jindou/secrets/webhook.secret
JINDOU_GATEWAY_INTRANET_TCP_ADDR: {{ quote $tcp }}
JINDOU_GATEWAY_EXTERNAL_TCP_ADDR: {{ .Values.route.tcp | default $tcp | quote }}
{{- with .Values.route.ws | default $ws }}
JINDOU_GATEWAY_EXTERNAL_WS_ADDR: {{ quote . }}
{{- end }}
{{- with .Values.route.wss | default $wss }}
JINDOU_GATEWAY_EXTERNAL_WSS_ADDR: {{ quote . }}
{{- end }}
{{- if and (include "jindou.hasClientApi" .) .Values.clientTls.existingSecret }}
JINDOU_CLIENT_API_TLS_ON: "true"
{{- end }}
{{- if .Values.backupVolume.enabled }}
JINDOU_BACKUP_DIR: /var/backups/jindou
{{- end }}
{{- if (.Values.backup).existingSecret }}
JINDOU_BACKUP_KEY_FILE: /etc/jindou/backup/backup.key
{{- end }}
{{- end -}}

{{/* The variables that the scripts in files/ read, apart from POD_NAME. */}}
{{- define "jindou.scriptVariables" -}}
SECRETS_DIR: /etc/jindou/secrets
REPLICA_COUNT: {{ int .Values.replicaCount | quote }}
STOP_WAIT_SECONDS: {{ int .Values.stopWaitSeconds | quote }}
READY_PODS_NAME: {{ printf "%s-ready.%s." (include "jindou.name" .) (include "jindou.domain" .) | quote }}
KUBERNETES_NAME: {{ printf "kubernetes.default.svc.%s." .Values.clusterDomain | quote }}
{{- end -}}

{{/* The access keys of buckets, each with its Secret and its key there. */}}
{{- define "jindou.bucketKeys" -}}
{{- range $section := list "files" "backup" }}
{{- with (index $.Values $section | default dict).existingSecret }}
JINDOU_{{ upper $section }}_ACCESS_KEY_ID: {name: {{ quote . }}, key: access-key-id}
JINDOU_{{ upper $section }}_SECRET_ACCESS_KEY: {name: {{ quote . }}, key: secret-access-key}
{{- end }}
{{- end }}
{{- end -}}

{{/* The list `env` of the container. Each name occurs once. */}}
{{- define "jindou.environment" -}}
{{- $fixed := merge (include "jindou.fixedOptions" . | fromYaml) (include "jindou.scriptVariables" . | fromYaml) -}}
{{- $all := include "jindou.defaultOptions" . | fromYaml -}}
{{- include "jindou.flatten" (dict "into" $all "name" "JINDOU" "value" .Values.options) -}}
{{- $bucketKeys := include "jindou.bucketKeys" . | fromYaml -}}
{{- $names := keys $all -}}
{{- range .Values.extraEnv -}}
  {{- $names = append $names .name -}}
  {{- $_ := unset $all .name -}}
{{- end -}}
{{- range $names -}}
  {{- if or (hasKey $fixed .) (hasKey $bucketKeys .) (has . (list "JINDOU_NODE_ID" "POD_NAME")) -}}
    {{- fail (printf "The chart sets %s itself. Remove it from options and extraEnv." .) -}}
  {{- end -}}
{{- end -}}
{{- if has "JINDOU_GATEWAY_EXTERNAL_IP" $names -}}
  {{- fail "gateway.external-ip has no effect with this chart. Set route.tcp and route.ws instead." -}}
{{- end -}}
- name: POD_NAME
  valueFrom:
    fieldRef: {fieldPath: metadata.name}
{{- range $name, $value := merge $all $fixed }}
- name: {{ quote $name }}
  {{- /* Kubernetes would expand $(NAME), and it turns $$ into $. */}}
  value: {{ replace "$" "$$" $value | quote }}
{{- end }}
{{- range $name, $source := $bucketKeys }}
- name: {{ $name }}
  valueFrom:
    secretKeyRef: {{ toJson $source }}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end -}}
