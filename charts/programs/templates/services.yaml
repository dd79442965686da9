{{- range $pod, $its := .Values.pods }}
{{- $labels := dict "app.kubernetes.io/instance" $.Release.Name "app.kubernetes.io/name" $pod }}
{{- range $name, $program := $its.programs }}
{{- /* An init container serves nothing, unless it is a sidecar. */}}
{{- if and (has $name ($its.init | default list)) (not .restartPolicy) }}{{ continue }}{{ end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
spec:
{{- if .ports }}
  type: ClusterIP
  selector: {{ toJson $labels }}
  ports:
    {{- range .ports }}
    - { name: {{ lower .protocol }}-{{ .port }}, port: {{ .port }}, protocol: {{ .protocol }} }
    {{- end }}
{{- else }}
  {{- /* The name leads straight to the pods, at any port. Were it headless itself, it could never get an address. */}}
  type: ExternalName
  externalName: {{ $name }}--pods.{{ $.Release.Namespace }}.svc.cluster.local
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}--pods
spec:
  clusterIP: None
  selector: {{ toJson $labels }}
{{- end }}
{{- end }}
{{- end }}
