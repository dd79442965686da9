apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: accounts.ledger.test }
spec:
  group: ledger.test
  scope: Namespaced
  names: { kind: Account, plural: accounts }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                title: { type: string }
