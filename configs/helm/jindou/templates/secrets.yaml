{{- /*
An upgrade finds the generated Secrets with `lookup`, and keeps their data. A tool
that only runs `helm template` generates other data each time. The Secrets are
immutable, so Kubernetes rejects that data instead of giving a restarted pod
another CA and another token than its peers. Like the volumes, they outlive the
release.
*/ -}}
{{- define "jindou.generatedSecret" -}}
{{- $root := .root -}}
{{- $name := print (include "jindou.name" $root) .suffix -}}
{{- $existing := lookup "v1" "Secret" $root.Release.Namespace $name | default dict -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "jindou.metadata" (list $root .suffix) | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
type: {{ .type }}
immutable: true
data:
  {{- if $existing.data }}
  {{- toYaml $existing.data | nindent 2 }}
  {{- else }}
  {{- include .generator $root | nindent 2 }}
  {{- end }}
{{- end -}}

{{- define "jindou.newSecrets" -}}
manager.token: {{ randAlphaNum 48 | b64enc | quote }}
look.secret: {{ randAlphaNum 48 | b64enc | quote }}
operate.secret: {{ randAlphaNum 48 | b64enc | quote }}
moderate.secret: {{ randAlphaNum 48 | b64enc | quote }}
webhook.secret: {{ randAlphaNum 48 | b64enc | quote }}
{{- end -}}

{{- /*
The nodes check the CA and not the names, so all pods share one certificate. The
key of the CA is not kept, so nobody can issue another one.
*/ -}}
{{- define "jindou.newPeerTls" -}}
{{- $name := include "jindou.name" . -}}
{{- $ca := genCA (print $name "-ca") 3650 -}}
{{- $hosts := list (printf "*.%s-peers.%s" $name (include "jindou.domain" .)) -}}
{{- $pair := genSignedCert $name nil $hosts 3650 $ca -}}
ca.crt: {{ b64enc $ca.Cert | quote }}
tls.crt: {{ b64enc $pair.Cert | quote }}
tls.key: {{ b64enc $pair.Key | quote }}
{{- end -}}

{{- if not .Values.secrets.existingSecret }}
---
{{ include "jindou.generatedSecret" (dict "root" . "suffix" "-secrets" "type" "Opaque" "generator" "jindou.newSecrets") }}
{{- end }}
{{- if not .Values.peerTls.existingSecret }}
---
{{ include "jindou.generatedSecret" (dict "root" . "suffix" "-peer-tls" "type" "kubernetes.io/tls" "generator" "jindou.newPeerTls") }}
{{- end }}
