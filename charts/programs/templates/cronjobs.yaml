{{- /* Only releases with jobs have this file in their chart's digest, so it must render nothing for the others. */}}
{{- range $job, $its := .Values.jobs }}
{{- /* Its pod is the one that a Deployment would have. */}}
{{- $values := set (omit $.Values "pods") "pods" (dict $job $its) }}
{{- $context := set (omit $ "Values") "Values" $values }}
{{- $deployment := include (print $.Template.BasePath "/deployments.yaml") $context | fromYaml }}
{{- /* Backups and restores find a release's jobs, their runs and their pods by this label. */}}
{{- $labels := set $deployment.metadata.labels "croft.internal/job-of" $.Release.Name }}
{{- $pod := $deployment.spec.template }}
{{- $_ := set $pod.metadata "labels" (merge $pod.metadata.labels $labels) }}
{{- $_ := set $pod.spec "restartPolicy" "Never" }}
{{- /* The concurrency policy does not cover a run that is started by hand. All nodes have one OS. */}}
{{- $alone := dict "topologyKey" "kubernetes.io/os" "labelSelector" $deployment.spec.selector }}
{{- $affinity := dict "podAntiAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution" (list $alone)) }}
{{- with .beside }}
{{- $other := dict "app.kubernetes.io/instance" $.Release.Name "app.kubernetes.io/name" . }}
{{- $near := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $other) }}
{{- $_ := set $affinity "podAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution" (list $near)) }}
{{- end }}
{{- $_ := set $pod.spec "affinity" $affinity }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ quote $job }}
  labels: {{ toJson $labels }}
spec:
  schedule: {{ toJson .schedule }}
  timeZone: Etc/UTC
  {{- /* Also when false, so that a preview shows a job that has been left suspended. */}}
  suspend: {{ eq (int .replicas) 0 }}
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels: {{ toJson $labels }}
    spec:
      {{- /* As with cron, a failed run is not repeated: nothing says that this is safe. */}}
      backoffLimit: 0
      template: {{ toJson $pod }}
{{- end }}
