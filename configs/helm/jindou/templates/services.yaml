{{- define "jindou.service" -}}
apiVersion: v1
kind: Service
metadata:
  {{- include "jindou.metadata" (list .root .suffix) | nindent 2 }}
  {{- with .values.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .values.type | quote }}
  selector:
    {{- include "jindou.selector" .root | nindent 4 }}
  ports:
    {{- range $port := .ports }}
    - name: {{ $port }}
      port: {{ index $.values.ports $port | int }}
      targetPort: {{ $port }}
      {{- with index $.values.nodePorts $port }}
      nodePort: {{ int . }}
      {{- end }}
    {{- end }}
  {{- with .values.extraSpec }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end -}}

{{- $ports := ternary (list "tcp" "ws") (list "tcp" "ws" "tls" "wss") (empty .Values.clientTls.existingSecret) -}}
{{- if include "jindou.hasClientApi" . -}}
{{- $ports = append $ports "client-api" -}}
{{- $_ := merge .Values.clientService.ports (dict "client-api" 5002) -}}
{{- end -}}
{{ include "jindou.service" (dict "root" . "suffix" "" "values" .Values.clientService "ports" $ports) }}
---
{{ include "jindou.service" (dict "root" . "suffix" "-api" "values" .Values.apiService "ports" (list "api")) }}
---
# Gives each pod its name. A node becomes ready only after it has reached its
# peers, so their names must resolve before that.
apiVersion: v1
kind: Service
metadata:
  {{- include "jindou.metadata" (list . "-peers") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "jindou.selector" . | nindent 4 }}
  ports:
    - {name: peer, port: 5400, targetPort: peer}
    - {name: monitor, port: 5300, targetPort: monitor}
---
# Resolves only while a pod is ready and not terminating. This is how the stop
# check tells a restart from the deletion of all pods.
apiVersion: v1
kind: Service
metadata:
  {{- include "jindou.metadata" (list . "-ready") | nindent 2 }}
spec:
  clusterIP: None
  selector:
    {{- include "jindou.selector" . | nindent 4 }}
  ports:
    - {name: peer, port: 5400, targetPort: peer}
