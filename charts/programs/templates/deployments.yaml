{{- /* A preview may show a digest. With a random part that only the cluster has, it is of no use for guessing passwords. */}}
{{- $salt := dig "metadata" "uid" "" (lookup "v1" "Namespace" "" "kube-system") }}
{{- range $pod, $its := .Values.pods }}
{{- $labels := dict "app.kubernetes.io/instance" $.Release.Name "app.kubernetes.io/name" $pod }}
{{- $texts := "" }}
{{- range .texts }}
{{- $texts = print $texts (include "programs.data" (list (get $.Values.texts .) $.Values.secrets)) }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ quote $pod }}
  labels: {{ toJson $labels }}
spec:
  replicas: {{ .replicas }}
  selector:
    matchLabels: {{ toJson $labels }}
  {{- if .stopsFirst }}
  strategy: { type: Recreate }
  {{- else }}
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  {{- end }}
  template:
    metadata:
      labels:
        {{- toYaml $labels | nindent 8 }}
        {{- range .ownClaims }}
        volume.croft.internal/{{ . }}: writer
        {{- end }}
      {{- if $texts }}
      annotations: { croft.internal/texts: {{ print $salt $texts | sha256sum | quote }} }
      {{- end }}
    spec:
      automountServiceAccountToken: false
      {{- /* These would set DB_PORT to a URL for every program beside one that is called db. */}}
      enableServiceLinks: false
      securityContext:
        seccompProfile: { type: RuntimeDefault }
        {{- with .groups }}
        supplementalGroups: {{ toJson . }}
        {{- end }}
      {{- if .host }}
      nodeSelector: { kubernetes.io/hostname: {{ quote .host }} }
      {{- else if .architecture }}
      nodeSelector: { kubernetes.io/arch: {{ .architecture }} }
      {{- end }}
      {{- range $field, $value := pick . "hostname" "hostnameOverride" }}
      {{ $field }}: {{ quote $value }}
      {{- end }}
      {{- if .private }}
      imagePullSecrets: [{ name: {{ $.Values.pullSecret }} }]
      {{- end }}
      {{- with .tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      {{- if .hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      {{- with .ownClaims }}
      {{- /* Recreate covers only updates. All nodes have one OS, so this also holds back the successor of a pod that is
             evicted, or on a silent node, until that pod is gone. */}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            {{- range . }}
            - topologyKey: kubernetes.io/os
              labelSelector: { matchLabels: { volume.croft.internal/{{ . }}: writer } }
            {{- end }}
      {{- end }}
      {{- with .stopSeconds }}
      terminationGracePeriodSeconds: {{ . }}
      {{- end }}
      {{- if or .mountWait .preparation .sysctls .init }}
      initContainers:
      {{- end }}
      {{- /* First, and without the volumes: containerd would create their folders below the bare mount point. */}}
      {{- with .mountWait }}
        - name: wait--mounts
          command: [chroot, /host, /bin/sh, -c, {{ $.Files.Get "wait-for-mounts.sh" | toJson }}, wait]
          resources: { requests: { memory: 16Mi }, limits: { memory: 64Mi } }
          {{- range $field, $value := . }}
          {{ $field }}: {{ toJson $value }}
          {{- end }}
      {{- end }}
      {{- with .preparation }}
        - name: prepare--volumes
          command: [/bin/sh, -c, {{ $.Files.Get "prepare.sh" | toJson }}, prepare]
          resources: { requests: { memory: 16Mi }, limits: { memory: 64Mi } }
          {{- range $field, $value := . }}
          {{ $field }}: {{ toJson $value }}
          {{- end }}
      {{- end }}
      {{- /* The pod's own `securityContext.sysctls` accepts only those that each kubelet has been told to allow. */}}
      {{- with .sysctls }}
        - name: set--sysctls
          command: [/bin/sh, -c, {{ $.Files.Get "set-sysctls.sh" | toJson }}, set-sysctls]
          resources: { requests: { memory: 16Mi }, limits: { memory: 64Mi } }
          securityContext: { privileged: true }
          {{- range $field, $value := . }}
          {{ $field }}: {{ toJson $value }}
          {{- end }}
      {{- end }}
        {{- range .init }}
        {{- include "programs.container" (list . (get $its.programs .)) | nindent 8 }}
        {{- end }}
      containers:
        {{- range .main | default (list $pod) }}
        {{- include "programs.container" (list . (get $its.programs .)) | nindent 8 }}
        {{- end }}
      {{- with .volumes }}
      volumes:
        {{- range $name, $source := . }}
        - {{ merge (dict "name" $name) $source | toJson }}
        {{- end }}
      {{- end }}
{{- end }}
