apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens:
  - ttl: 1m0s
localAPIEndpoint:
  advertiseAddress: 10.9.8.21
  bindPort: 6443
nodeRegistration:
  name: node1
  criSocket: unix:///run/containerd/containerd.sock
  taints: []
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: small
kubernetesVersion: v1.36.2
controlPlaneEndpoint: api.small.internal:6443
encryptionAlgorithm: ECDSA-P256
certificateValidityPeriod: 19680h
networking:
  dnsDomain: cluster.local
  podSubnet: 10.40.0.0/16
  serviceSubnet: 10.41.0.0/16
apiServer:
  certSANs:
    - 10.9.8.11
    - 10.9.8.12
    - 192.0.2.11
    - 192.0.2.12
    - api.small.internal
  extraArgs:
    - name: encryption-provider-config
      value: /etc/kubernetes/pki/encrypting.conf
    - name: audit-log-path
      value: /var/log/kubernetes/audit/audit.log
    - name: audit-log-maxage
      value: "30"
    - name: audit-log-maxbackup
      value: "10"
    - name: audit-log-maxsize
      value: "100"
    - name: audit-log-compress
      value: "true"
    - name: audit-policy-file
      value: /etc/kubernetes/pki/audit-policy.yaml
    - name: profiling
      value: "false"
    - name: service-account-extend-token-expiration
      value: "false"
  extraVolumes:
    - name: audit-log
      hostPath: /var/log/kubernetes/audit
      mountPath: /var/log/kubernetes/audit
      pathType: DirectoryOrCreate
controllerManager:
  extraArgs:
    - name: profiling
      value: "false"
scheduler:
  extraArgs:
    - name: profiling
      value: "false"
etcd:
  local:
    extraArgs:
      - name: heartbeat-interval
        value: "500"
      - name: election-timeout
        value: "5000"
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
failCgroupV1: false
evictionHard:
  imagefs.available: 4Gi
  memory.available: 100Mi
  nodefs.available: 4Gi
  nodefs.inodesFree: 5%
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clusterCIDR: 10.40.0.0/16
conntrack:
  maxPerCore: 0
