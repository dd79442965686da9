apiVersion: apps/v1
kind: Deployment
metadata:
  name: cloud
spec:
  selector:
    matchLabels: { app: cloud }
  template:
    metadata:
      labels: { app: cloud }
    spec:
      containers:
        - name: cloud
          image: {{ .Values.image | quote }}
          env:
            - { name: VISITS_DIRECTORY, value: /data }
            - { name: NODE_NAME, value: cloud }
          volumeMounts:
            - { name: data, mountPath: /data }
      volumes:
        - { name: data, emptyDir: {} }
---
apiVersion: v1
kind: Service
metadata:
  name: cloud
spec:
  selector: { app: cloud }
  ports:
    - port: 8080
{{- range $index, $route := .Values.ingresses }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: cloud-{{ $index }}
  {{- with $route.priority }}
  annotations:
    traefik.ingress.kubernetes.io/router.priority: {{ . | quote }}
  {{- end }}
spec:
  ingressClassName: croft-web
  rules:
    - host: {{ $route.host | quote }}
      http:
        paths:
          - path: {{ $route.path }}
            pathType: Prefix
            backend:
              service: { name: cloud, port: { number: 8080 } }
{{- end }}
