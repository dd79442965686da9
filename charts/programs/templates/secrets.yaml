{{- range $name, $texts := .Values.texts }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ quote $name }}
data: {{ include "programs.data" (list $texts $.Values.secrets) }}
{{- end }}
{{- with .Values.logins }}
{{- $auths := dict }}
{{- range $host, $login := . }}
{{- $_ := set $auths $host (dict "auth" (printf "%s:%s" $login.username $login.password | b64enc)) }}
{{- end }}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/dockerconfigjson
metadata:
  name: {{ quote $.Values.pullSecret }}
data: { .dockerconfigjson: {{ dict "auths" $auths | toJson | b64enc | quote }} }
{{- end }}
