{{/*
The name of the StatefulSet. It must be a DNS label that starts with a letter,
and Kubernetes appends 11 characters to it in a label of 63.
*/}}
{{- define "jindou.name" -}}
{{- $name := .Release.Name | replace "." "-" -}}
{{- if not (contains "jindou" $name) -}}
{{- $name = printf "%s-jindou" $name -}}
{{- end -}}
{{- if not (regexMatch "^[a-z]" $name) -}}
{{- $name = printf "jindou-%s" $name -}}
{{- end -}}
{{- .Values.fullnameOverride | default (regexReplaceAll "-+$" (trunc 52 $name) "") -}}
{{- end -}}

{{/* What follows the name of a Service in its DNS name. */}}
{{- define "jindou.domain" -}}
{{- printf "%s.svc.%s" .Release.Namespace .Values.clusterDomain -}}
{{- end -}}

{{/* The peer address of a pod. Takes a list of the root and the ordinal. */}}
{{- define "jindou.peerAddress" -}}
{{- $name := include "jindou.name" (first .) -}}
{{- printf "%s-%d.%s-peers.%s:5400" $name (last .) $name (include "jindou.domain" (first .)) -}}
{{- end -}}

{{- define "jindou.secretsName" -}}
{{- .Values.secrets.existingSecret | default (printf "%s-secrets" (include "jindou.name" .)) -}}
{{- end -}}

{{- define "jindou.peerTlsName" -}}
{{- .Values.peerTls.existingSecret | default (printf "%s-peer-tls" (include "jindou.name" .)) -}}
{{- end -}}

{{- define "jindou.selector" -}}
app.kubernetes.io/name: jindou
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* The name, namespace and labels. Takes a list of the root and a suffix. */}}
{{- define "jindou.metadata" -}}
{{- $root := first . -}}
name: {{ print (include "jindou.name" $root) (last .) | quote }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  {{- include "jindou.selector" $root | nindent 2 }}
  app.kubernetes.io/version: {{ $root.Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ $root.Release.Service | quote }}
{{- end -}}
