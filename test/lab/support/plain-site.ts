/**
 * The site that `init` writes, with a chart and two releases from images, and two more charts to
 * add to it.
 */
import { chartYaml, writeFolder } from "../../support/charts";
import { counter, labImage } from "./images";
import { declareInitSite } from "./init-site";

export const chart = ".croft/plain";

/** It has what most charts have: a generated password, a claim, an Ingress. */
const templates = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: {{ .Release.Name }} }
spec:
  selector: { matchLabels: { app: {{ .Release.Name }} } }
  template:
    metadata: { labels: { app: {{ .Release.Name }} } }
    spec:
      containers:
        - name: app
          image: {{ .Values.image }}
          env:
            - { name: GREETING, value: {{ .Values.greeting }} }
            - { name: NODE_NAME, value: a chart }
            - { name: VISITS_DIRECTORY, value: /data }
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
        - name: data
          {{- if .Values.storage }}
          persistentVolumeClaim: { claimName: data }
          {{- else }}
          emptyDir: {}
          {{- end }}
---
apiVersion: v1
kind: Service
metadata: { name: {{ .Release.Name }} }
spec:
  type: {{ .Values.service.type }}
  selector: { app: {{ .Release.Name }} }
  ports: [{ port: 8080 }]
{{- with .Values.storage }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: {{ .size }} } } }
---
apiVersion: v1
kind: Secret
metadata: { name: password }
data: { password: {{ randAlphaNum 20 | b64enc }} }
{{- end }}
{{- with .Values.ingress }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: {{ $.Release.Name }} }
spec:
  rules:
    - host: {{ .host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: {{ $.Release.Name }}, port: { number: 8080 } } }
{{- end }}
`;

export const twoCharts = (stack: string) => ({
  "releases.db": {
    chart,
    namespace: "db",
    values: { greeting: "first value", storage: { size: "17Gi" } },
  },
  "releases.shop": {
    chart,
    namespace: "shop",
    values: { greeting: "second value", ingress: { host: `shop.${stack}.internal` } },
  },
});

/** @param edits as for `declareInitSite` */
export function declarePlainSite(stack: string, edits: object = {}): void {
  writeFolder(chart, {
    ...chartYaml("plain"),
    "values.yaml": { image: labImage("visits"), service: { type: "ClusterIP" } },
    "templates/all.yaml": templates,
  });
  declareInitSite(stack, {
    edits: {
      "mesh.endpoint": "home.example.org",
      "web.forwardAuth": { url: "http://portal.portal.svc:8080/" },
      "releases.hello": { chart, namespace: "hello", values: { greeting: "hello one" } },
      "releases.wiki": { ...counter, page: { name: "wiki", port: 8080, login: {} } },
      "releases.notes": { ...counter, page: { name: "notes", port: 8080 } },
      ...edits,
    },
  });
}
