{{- $tls := genSelfSignedCert "vault" nil (list "vault.vault.svc") 1 }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: vault
spec:
  selector:
    matchLabels: { app: vault }
  template:
    metadata:
      labels: { app: vault }
      annotations: { checksum/tls: {{ sha256sum $tls.Cert | quote }} }
    spec:
      nodeSelector: { kubernetes.io/hostname: guest }
      terminationGracePeriodSeconds: 1
      containers:
        - name: vault
          image: {{ .Values.perl | quote }}
          command: [perl, -e, {{ .Values.server | quote }}, "8080"]
        - name: webhook
          image: {{ .Values.python | quote }}
          command:
            - python3
            - -c
            - |
              import http.server as h, json, ssl
              class Review(h.BaseHTTPRequestHandler):
                  def do_POST(self):
                      review = json.loads(self.rfile.read(int(self.headers["content-length"])))
                      review["response"] = dict(uid=review["request"]["uid"], allowed=True, warnings=["seen by the webhook"])
                      self.send_response(200); self.send_header("content-type", "application/json"); self.end_headers()
                      self.wfile.write(json.dumps(review).encode())
              server, context = h.HTTPServer(("", 8443), Review), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
              context.load_cert_chain("/tls/pem")
              server.socket = context.wrap_socket(server.socket, server_side=True)
              server.serve_forever()
          volumeMounts:
            - { name: tls, mountPath: /tls }
            - { name: logs, mountPath: /logs, readOnly: true }
      volumes:
        - { name: tls, secret: { secretName: tls } }
        - { name: logs, hostPath: { path: /var/log } }
---
apiVersion: v1
kind: Secret
metadata:
  name: tls
stringData:
  pem: {{ print $tls.Cert $tls.Key | quote }}
---
apiVersion: v1
kind: Service
metadata:
  name: vault
spec:
  selector: { app: vault }
  ports:
    - { name: web, port: 8080 }
    - { name: webhook, port: 443, targetPort: 8443 }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: vault
webhooks:
  - name: vault.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig:
      caBundle: {{ b64enc $tls.Cert }}
      service: { name: vault, namespace: vault }
    rules:
      - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [resourcequotas] }
{{- range $index, $host := .Values.hosts }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: vault-{{ $index }}
spec:
  ingressClassName: nginx
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: vault, port: { name: web } } } }
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: vault-default
spec:
  defaultBackend: { service: { name: vault, port: { number: 8080 } } }
