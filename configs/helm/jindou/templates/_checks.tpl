{{/*
Stops an upgrade that changes the number of pods before the cluster has changed
its members. `helm template` cannot see the running release, and skips this.
*/}}
{{- define "jindou.checkMembers" -}}
{{- $name := include "jindou.name" . -}}
{{- $new := int .Values.replicaCount -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | default dict -}}
{{- $old := dig "metadata" "annotations" "jindou/members" $new $running | int -}}
{{- if and (ne $old $new) (ne $new (int .Values.membersChangedTo)) -}}
  {{- $shell := printf "\n  kubectl -n %s exec %s-0 -- jindou-shell -e" .Release.Namespace $name -}}
  {{- $steps := "" -}}
  {{- range $i := untilStep $old $new 1 -}}
    {{- $steps = printf "%s%s \"member add %d %s\"" $steps $shell (add1 $i) (include "jindou.peerAddress" (list $ $i)) -}}
  {{- end -}}
  {{- range $id := untilStep $old $new -1 -}}
    {{- $steps = printf "%s%s \"member remove %d\"" $steps $shell $id -}}
  {{- end -}}
  {{- if lt $new $old -}}
    {{- $steps = printf "%s\nAfter each, wait until `member list` no longer shows the node." $steps -}}
  {{- end -}}
  {{- fail (printf "replicaCount changes from %d to %d, but the cluster stores its members. Run these commands first:%s\nThen repeat the upgrade with membersChangedTo=%d." $old $new $steps $new) -}}
{{- end -}}
{{- end -}}

{{- define "jindou.checkMaintenance" -}}
{{- if and .Values.maintenance (gt (int .Values.replicaCount) 1) -}}
  {{- fail "maintenance would stop every member of the cluster. It needs replicaCount 1." -}}
{{- end -}}
{{- end -}}
