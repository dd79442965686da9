{{- $image := printf "%s:%s" .Values.image.repository .Values.image.tag }}
{{- $claim := required "uploads.existingClaim is required" .Values.uploads.existingClaim }}
{{- $old := lookup "v1" "Secret" .Release.Namespace "ledger" }}
apiVersion: v1
kind: Secret
metadata: { name: ledger }
data:
  password: {{ dig "data" "password" (randAlphaNum 20 | b64enc) $old }}
---
apiVersion: ledger.test/v1
kind: Account
metadata: { name: household }
spec:
  title: Household
  {{- if semverCompare ">=2" .Chart.Version }}
  currency: EUR
  {{- end }}
---
# It declares no replicas, and the web app is not ready without it.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db, version: {{ .Chart.Version }} } }
    spec:
      nodeSelector: {{ toJson .Values.nodeSelector }}
      containers:
        - name: db
          image: {{ $image }}
          env: [{ name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: ledger, key: password } } }]
          readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 2 }
          volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec: { selector: { app: db }, ports: [{ port: 5432 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: client
          image: {{ $image | quote }}
          command: [sh, -c, "trap exit INT TERM; sleep 365d & wait"]
          env:
            - { name: PGHOST, value: db }
            - { name: PGUSER, value: postgres }
            - { name: PGPASSWORD, valueFrom: { secretKeyRef: { name: ledger, key: password } } }
          readinessProbe: { exec: { command: [psql, -c, SELECT 1] }, periodSeconds: 3, timeoutSeconds: 10 }
          volumeMounts: [{ name: uploads, mountPath: /uploads }]
        - name: httpd
          image: busybox:1.37.0
          command:
            - sh
            - -c
            - mkdir /www; cd /www; echo ledger {{ .Chart.Version }} >index.html; echo ledger_accounts 1 >metrics.txt; trap exit TERM; httpd -f -p 8080 & wait
          ports: [{ name: http, containerPort: 8080 }]
      volumes: [{ name: uploads, persistentVolumeClaim: { claimName: {{ $claim }} } }]
---
# It declares no replicas either, and nothing waits for it.
apiVersion: apps/v1
kind: Deployment
metadata: { name: worker }
spec:
  selector: { matchLabels: { app: worker } }
  template:
    metadata: { labels: { app: worker } }
    spec:
      containers:
        - name: worker
          image: busybox:1.37.0
          command: [sh, -c, "trap exit TERM; sleep 365d & wait"]
          {{- if .Values.workerIsBroken }}
          readinessProbe: { tcpSocket: { port: 1 } }
          {{- end }}
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ name: web, port: 80, targetPort: http }] }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: tidy }
spec:
  schedule: "0 0 29 2 *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: tidy
              image: busybox:1.37.0
              command: [sh, -c, "until rm /uploads/go 2>/dev/null; do sleep 1; done; touch /uploads/tidied"]
              volumeMounts: [{ name: uploads, mountPath: /uploads }]
          volumes: [{ name: uploads, persistentVolumeClaim: { claimName: {{ $claim }} } }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: ledger }
spec:
  ingressClassName: {{ .Values.ingress.className }}
  tls: [{ hosts: [{{ .Values.ingress.host }}], secretName: ledger-tls }]
  rules:
    - host: {{ .Values.ingress.host }}
      http: { paths: [{ path: /, pathType: ImplementationSpecific, backend: { service: { name: web, port: { name: web } } } }] }
