image:
  repository: postgres
  tag: "17"
uploads:
  existingClaim:
ingress:
  className: nginx
  host: chart-example.local
nodeSelector:
  disk: ssd
workerIsBroken: false
