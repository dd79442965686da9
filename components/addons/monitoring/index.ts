/** What commands use of this layer. */
export {
  alertsSchema,
  exampleWebhook,
  heartbeatAlert,
  type Receivers,
  receiverSettings,
  secretUrl,
} from "./alerts-schema";
export { configuration } from "./daemons";
export {
  alertmanagerName,
  proxiedReceivers,
  type ReceiverName,
  receiverNames,
  renderAlertmanager,
  secretKindOf,
  secretReceivers,
} from "./receivers";
