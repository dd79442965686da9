import type { Alert } from "./alerts-schema";
import type { Dashboard } from "./dashboards";

/** For sites with a UPS. components/addons/ups/watch.sh writes the metrics. */
export const upsAlerts: Readonly<Record<string, Alert>> = {
  UpsOnBattery: {
    expr: "croft_ups_on_battery == 1",
    // Longer than a flicker, and sent before the default `shutdownAfter` is over.
    for: "30s",
    summary: "Mains power has failed, and the site runs on battery",
    description:
      "If the outage lasts, the hosts shut down by themselves, and start again when it ends.",
  },
  UpsUnreachable: {
    expr: "absent(croft_ups_up == 1)",
    for: "5m",
    summary: "The UPS does not answer, so a power outage would go unnoticed",
    description: "Check its cable and its NUT server. `npx croft status` shows the error.",
  },
  UpsRuntimeShort: {
    expr: "croft_ups_runtime_seconds < croft_ups_needed_seconds",
    // After an outage, the battery takes hours to charge.
    for: "6h",
    summary:
      "The UPS would last for {{ humanizeDuration $value }}, which is less than a shutdown needs",
    description: "Shut down sooner, take load off the UPS, or replace its battery.",
  },
  UpsBatteryWorn: {
    expr: "croft_ups_replace_battery == 1",
    for: "10m",
    summary: "The UPS reports that its battery is worn out",
    description: "Replace the battery.",
  },
};

export const upsDashboard: Dashboard = {
  name: "croft-ups",
  title: "UPS",
  panels: [
    { title: "Charge", unit: "percentunit", queries: { charge: "max(croft_ups_charge_ratio)" } },
    {
      title: "Runtime",
      unit: "s",
      queries: { left: "max(croft_ups_runtime_seconds)", needed: "max(croft_ups_needed_seconds)" },
    },
    { title: "Load", unit: "percentunit", queries: { load: "max(croft_ups_load_ratio)" } },
    { title: "On battery", unit: "short", queries: { outage: "max(croft_ups_on_battery)" } },
  ],
};
