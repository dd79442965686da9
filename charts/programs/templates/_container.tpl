{{/* One entry of a pod's containers. Takes a list of its name and its values. */}}
{{- define "programs.container" }}
{{- $its := index . 1 }}
{{- /* Without a request, the whole limit would be reserved, and few containers would fit on a small host. */}}
{{- $resources := dict "requests" (dict "memory" ($its.memoryRequest | default "16Mi")) }}
{{- with pick $its "memory" "cpu" }}{{ $_ := set $resources "limits" . }}{{ end }}
{{- if $its.cpu }}{{ $_ := set $resources.requests "cpu" "10m" }}{{ end -}}
- name: {{ quote (index . 0) }}
  resources: {{ toJson $resources }}
  {{- with $its.environment }}
  env:
    {{- range $variable, $value := . }}
    - { name: {{ toJson $variable }}{{ with $value }}, value: {{ toJson . }}{{ end }} }
    {{- end }}
  {{- end }}
  {{- range $field, $value := omit $its "memory" "memoryRequest" "cpu" "environment" "ports" }}
  {{ $field }}: {{ toJson $value }}
  {{- end }}
{{- end }}
