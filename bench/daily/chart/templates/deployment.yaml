apiVersion: apps/v1
kind: Deployment
metadata:
  name: greeter
spec:
  selector:
    matchLabels: { app: greeter }
  template:
    metadata:
      labels: { app: greeter }
    spec:
      containers:
        - name: greeter
          image: {{ .Values.image | quote }}
          env:
            - { name: GREETING, value: {{ .Values.greeting | quote }} }
            - { name: NODE_NAME, value: a chart }
            - { name: VISITS_DIRECTORY, value: / }
          resources:
            limits: { memory: 64Mi }
