# Tests of the alerts of a site with a UPS, for `promtool test rules`. The rules lie beside this file as rules.yml.
rule_files: [rules.yml]
evaluation_interval: 15s
tests:
  - name: an outage is reported, and a flicker is not
    interval: 15s
    input_series:
      - { series: croft_ups_on_battery, values: "0 1 1 0 0 1x8" }
    alert_rule_test:
      - { eval_time: 30s, alertname: UpsOnBattery }
      - eval_time: 1m45s
        alertname: UpsOnBattery
        exp_alerts:
          - exp_annotations:
              summary: Mains power has failed, and the site runs on battery
              description: If the outage lasts, the hosts shut down by themselves, and start again when it ends.

  - name: a UPS that does not answer, and later a watcher that has stopped
    interval: 1m
    input_series:
      - { series: croft_ups_up, values: "1x9 0x9 1x9 stale" }
    alert_rule_test:
      - { eval_time: 9m, alertname: UpsUnreachable }
      - eval_time: 16m
        alertname: UpsUnreachable
        exp_alerts: &unreachable
          - exp_annotations:
              summary: The UPS does not answer, so a power outage would go unnoticed
              description: Check its cable and its NUT server. `npx croft status` shows the error.
      - { eval_time: 25m, alertname: UpsUnreachable }
      - { eval_time: 36m, alertname: UpsUnreachable, exp_alerts: *unreachable }

  - name: a battery that stays weak, but not one that is still charging
    interval: 1m
    input_series:
      - { series: croft_ups_runtime_seconds, values: "200x400" }
      - { series: croft_ups_needed_seconds, values: "400x400" }
      - { series: croft_ups_replace_battery, values: "0x60 1x60" }
    alert_rule_test:
      - { eval_time: 5h, alertname: UpsRuntimeShort }
      - eval_time: 6h5m
        alertname: UpsRuntimeShort
        exp_alerts:
          - exp_annotations:
              summary: The UPS would last for 3m 20s, which is less than a shutdown needs
              description: Shut down sooner, take load off the UPS, or replace its battery.
      - { eval_time: 1h, alertname: UpsBatteryWorn }
      - eval_time: 1h15m
        alertname: UpsBatteryWorn
        exp_alerts:
          - exp_annotations:
              summary: The UPS reports that its battery is worn out
              description: Replace the battery.
