# Tests of the alerts, for `promtool test rules`. The rules lie beside this file as rules.yml; see test/support/alert-rules.ts.
rule_files: [rules.yml]
evaluation_interval: 15s
tests:
  - name: a host that does not answer is told within two minutes, and one that misses a single answer is not
    interval: 15s
    input_series:
      - { series: 'up{job="host", instance="node1"}', values: "1x4 0x20" }
      - { series: 'up{job="host", instance="node2"}', values: "1x4 0 1x20" }
      - { series: 'up{job="balancer", instance="gate"}', values: "0x20" }
    alert_rule_test:
      - { eval_time: 1m, alertname: HostAway }
      - eval_time: 2m30s
        alertname: HostAway
        exp_alerts:
          - exp_labels: { job: host, instance: node1 }
            exp_annotations:
              summary: node1 does not answer

  - name: a page that is silent or broken; not one that wants a login, restarts, or answers through the other balancer
    interval: 1m
    input_series:
      - series: 'probe_http_status_code{instance="silent", through="a"}'
        values: "0x9"
      - series: 'probe_http_status_code{instance="broken", through="a"}'
        values: "503x9"
      - series: 'probe_http_status_code{instance="broken", through="b"}'
        values: "502x9"
      - series: 'probe_http_status_code{instance="login", through="a"}'
        values: "401x9"
      - series: 'probe_http_status_code{instance="restarts", through="a"}'
        values: "200x3 503x3 200"
      - series: 'probe_http_status_code{instance="half", through="a"}'
        values: "0x9"
      - series: 'probe_http_status_code{instance="half", through="b"}'
        values: "302x9"
    alert_rule_test:
      - eval_time: 7m
        alertname: PageDown
        exp_alerts:
          - exp_labels: { instance: broken }
            exp_annotations:
              summary: The page broken does not answer
          - exp_labels: { instance: silent }
            exp_annotations:
              summary: The page silent does not answer

  - name: a pod that is hardly ever ready, and one that restarts every hour, until it is gone; not one that had a bad start
    interval: 1m
    input_series:
      - series: 'croft_pod_failing{namespace="home", pod="crashes"}'
        values: "1x5 0 1x5 0 1x7 stale"
      - series: 'croft_pod_failing{namespace="home", pod="leaks"}'
        values: "0x180 stale"
      - series: 'croft_pod_restarts_total{namespace="home", pod="leaks"}'
        values: "0x39 1x39 2x39 3x39 4x20 stale"
      - series: 'croft_pod_failing{namespace="home", pod="late"}'
        values: "1x5 0x200"
      - series: 'croft_pod_restarts_total{namespace="home", pod="late"}'
        values: "0+1x5 5x200"
    alert_rule_test:
      - { eval_time: 9m, alertname: PodFailing }
      - eval_time: 13m
        alertname: PodFailing
        exp_alerts:
          - exp_labels: { namespace: home, pod: crashes }
            exp_annotations:
              summary: The pod home/crashes keeps failing
              description: "`npx croft kubectl -- -n home describe pod crashes` says why, and `npx croft logs RELEASE` has its last log lines."
      - eval_time: 175m
        alertname: PodFailing
        exp_alerts:
          - exp_labels: { namespace: home, pod: leaks }
            exp_annotations:
              summary: The pod home/leaks keeps failing
              description: "`npx croft kubectl -- -n home describe pod leaks` says why, and `npx croft logs RELEASE` has its last log lines."
      - { eval_time: 182m, alertname: PodFailing }

  - name: a disk that fills within a day, and one that is full; not one with space for days, nor a CD, nor another host's
    interval: 5m
    input_series:
      - { series: 'node_filesystem_avail_bytes{instance="a", mountpoint="/"}', values: "300-1x130" }
      - { series: 'node_filesystem_size_bytes{instance="a", mountpoint="/"}', values: "1000x130" }
      - { series: 'node_filesystem_readonly{instance="a", mountpoint="/"}', values: "0x130" }
      - {
          series: 'node_filesystem_avail_bytes{instance="b", mountpoint="/"}',
          values: "240-0.1x130",
        }
      - { series: 'node_filesystem_size_bytes{instance="b", mountpoint="/"}', values: "1000x130" }
      - { series: 'node_filesystem_readonly{instance="b", mountpoint="/"}', values: "0x130" }
      - { series: 'node_filesystem_avail_bytes{instance="c", mountpoint="/srv"}', values: "20x130" }
      - {
          series: 'node_filesystem_size_bytes{instance="c", mountpoint="/srv"}',
          values: "1000x130",
        }
      - { series: 'node_filesystem_readonly{instance="c", mountpoint="/srv"}', values: "0x130" }
      - { series: 'node_filesystem_avail_bytes{instance="c", mountpoint="/cd"}', values: "0x130" }
      - { series: 'node_filesystem_size_bytes{instance="c", mountpoint="/cd"}', values: "1000x130" }
      - { series: 'node_filesystem_readonly{instance="c", mountpoint="/cd"}', values: "1x130" }
      - { series: 'node_filesystem_avail_bytes{instance="d", fstype="nfs4"}', values: "20x130" }
      - { series: 'node_filesystem_size_bytes{instance="d", fstype="nfs4"}', values: "1000x130" }
      - { series: 'node_filesystem_readonly{instance="d", fstype="nfs4"}', values: "0x130" }
    alert_rule_test:
      - eval_time: 10h
        alertname: DiskFull
        exp_alerts:
          - exp_labels: { instance: a, mountpoint: / }
            exp_annotations:
              summary: / of a is full within a day
              description: "`du -xhd2 / | sort -h | tail` shows there what takes the space."
          - exp_labels: { instance: c, mountpoint: /srv }
            exp_annotations:
              summary: /srv of c is full within a day
              description: "`du -xhd2 /srv | sort -h | tail` shows there what takes the space."

  - name: disks that say of themselves that they fail; not one without SMART
    interval: 5m
    input_series:
      - { series: 'smartmon_device_smart_healthy{instance="a", disk="/dev/sda"}', values: "0x9" }
      - { series: 'smartmon_device_smart_enabled{instance="a", disk="/dev/sda"}', values: "1x9" }
      - { series: 'smartmon_device_smart_healthy{instance="a", disk="/dev/sdb"}', values: "1x9" }
      - { series: 'smartmon_device_smart_enabled{instance="a", disk="/dev/sdb"}', values: "1x9" }
      - { series: 'smartmon_device_smart_healthy{instance="a", disk="/dev/sdc"}', values: "0x9" }
      - { series: 'smartmon_device_smart_enabled{instance="a", disk="/dev/sdc"}', values: "0x9" }
      - {
          series: 'smartmon_device_smart_healthy{instance="a", disk="/dev/nvme0", type="nvme"}',
          values: "0x9",
        }
      - {
          series: 'smartmon_device_smart_enabled{instance="a", disk="/dev/nvme0", type="nvme"}',
          values: "0x9",
        }
      - {
          series: 'smartmon_device_smart_healthy{instance="a", disk="/dev/nvme1", type="nvme"}',
          values: "1x9",
        }
      - {
          series: 'smartmon_device_smart_enabled{instance="a", disk="/dev/nvme1", type="nvme"}',
          values: "0x9",
        }
    alert_rule_test:
      - eval_time: 30m
        alertname: DiskFailing
        exp_alerts:
          - exp_labels: { instance: a, disk: /dev/sda }
            exp_annotations:
              summary: /dev/sda of a says that it fails
          - exp_labels: { instance: a, disk: /dev/nvme0, type: nvme }
            exp_annotations:
              summary: /dev/nvme0 of a says that it fails

  - name: one of three members of etcd is away
    interval: 1m
    input_series:
      - { series: 'up{job="etcd", instance="a"}', values: "1x5 0x20" }
      - { series: 'up{job="etcd", instance="b"}', values: "1x25" }
      - { series: 'up{job="etcd", instance="c"}', values: "1x25" }
    alert_rule_test:
      - { eval_time: 5m, alertname: EtcdWithoutSpare }
      - eval_time: 15m
        alertname: EtcdWithoutSpare
        exp_alerts:
          - exp_annotations:
              summary: If one more control plane fails, the cluster's API stands still

  - name: one of five members of etcd is away, and another one may fail
    interval: 1m
    input_series:
      - { series: 'up{job="etcd", instance="a"}', values: "0x20" }
      - { series: 'up{job="etcd", instance="b"}', values: "1x20" }
      - { series: 'up{job="etcd", instance="c"}', values: "1x20" }
      - { series: 'up{job="etcd", instance="d"}', values: "1x20" }
      - { series: 'up{job="etcd", instance="e"}', values: "1x20" }
    alert_rule_test: [{ eval_time: 15m, alertname: EtcdWithoutSpare }]

  - name: Ceph that warns for an hour; not of old keys, what is muted, or for a moment
    interval: 5m
    input_series:
      - { series: 'ceph_health_status{job="ceph", instance="a"}', values: "1x40 0x30" }
      - {
          series: 'ceph_health_detail{job="ceph", instance="a", name="AUTH_INSECURE_KEYS_ALLOWED"}',
          values: "1x70",
        }
      - {
          series: 'ceph_health_detail{job="ceph", instance="a", name="OSD_DOWN"}',
          values: "0x4 1x4 0x10 1x50",
        }
    alert_rule_test:
      - { eval_time: 90m, alertname: CephUnhealthy }
      - eval_time: 3h
        alertname: CephUnhealthy
        exp_alerts:
          - exp_annotations:
              summary: Ceph has not been healthy for an hour
      - { eval_time: 4h, alertname: CephUnhealthy }

  - name: Ceph without a manager, which would tell its health
    interval: 5m
    input_series:
      - { series: 'up{job="ceph", instance="a"}', values: "0x70" }
      - { series: 'up{job="ceph", instance="b"}', values: "1x20 0x50" }
    alert_rule_test:
      - { eval_time: 2h, alertname: CephUnhealthy }
      - eval_time: 3h
        alertname: CephUnhealthy
        exp_alerts:
          - exp_annotations:
              summary: Ceph has not been healthy for an hour

  - name: a single member of etcd has never had a spare
    interval: 1m
    input_series: [{ series: 'up{job="etcd", instance="a"}', values: "1x20" }]
    alert_rule_test: [{ eval_time: 15m, alertname: EtcdWithoutSpare }]

  - name: a host without a backup for two days
    interval: 1m
    input_series:
      - { series: 'croft_backup_seconds{job="host", instance="a"}', values: "-172900+0x20" }
      - { series: 'croft_backup_seconds{job="host", instance="b"}', values: "-172000+0x20" }
    alert_rule_test:
      - eval_time: 10m
        alertname: BackupOld
        exp_alerts:
          - exp_labels: { job: host, instance: a }
            exp_annotations:
              summary: The last backup of a is 2d 0h 11m 40s old

  - name: a certificate that ends within 14 days
    interval: 5m
    input_series:
      - {
          series: 'probe_ssl_earliest_cert_expiry{job="certificate", instance="a", through="gate"}',
          values: "1000000x30",
        }
      - {
          series: 'probe_ssl_earliest_cert_expiry{job="certificate", instance="b"}',
          values: "2000000x30",
        }
    alert_rule_test:
      - eval_time: 2h
        alertname: CertificateEnds
        exp_alerts:
          - exp_labels: { job: certificate, instance: a }
            exp_annotations:
              summary: The certificate of a ends in 11d 11h 46m 40s

  - name: the hottest part of a host counts, once it stays hot
    interval: 1m
    input_series:
      - { series: 'node_hwmon_temp_celsius{instance="a", sensor="temp1"}', values: "60x30" }
      - { series: 'node_hwmon_temp_celsius{instance="a", sensor="temp2"}', values: "84x30" }
      - { series: 'node_thermal_zone_temp{instance="b", type="cpu-thermal"}', values: "84x5 70x25" }
    alert_rule_test:
      - { eval_time: 5m, alertname: TooHot }
      - eval_time: 15m
        alertname: TooHot
        exp_alerts:
          - exp_labels: { instance: a }
            exp_annotations:
              summary: a has 84 °C
