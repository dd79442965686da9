uploads:
  existingClaim: uploads
ingress:
  host: ledger.apps.test
nodeSelector:
  disk: null
