{{- /* A single node has no majority to protect, and must not block a drain. */ -}}
{{- if gt (int .Values.replicaCount) 1 -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "jindou.metadata" (list . "") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "jindou.selector" . | nindent 6 }}
{{- end }}
