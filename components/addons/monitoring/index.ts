/** What commands use of this layer. */
export {
  alertsSchema,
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
export { receiverNotes } from "./health";
